package dev.confab.internal.source;

import dev.confab.internal.access.ApiAccess;
import dev.confab.source.FileSource;
import dev.confab.source.FileSourceOptions;

/** Starts each {@link FileSource}. */
public interface FileSourceAccess {

    ApiAccess<FileSourceAccess> SOURCE = ApiAccess.to(FileSource.class);

    /** Does not block. */
    FileSource start(FileSourceOptions options, PublicationTarget target);
}
