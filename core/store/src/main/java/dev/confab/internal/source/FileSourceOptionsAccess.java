package dev.confab.internal.source;

import dev.confab.internal.access.ApiAccess;
import dev.confab.source.FileSourceOptions;

/** What a source needs of its {@link FileSourceOptions}. */
public interface FileSourceOptionsAccess {

    ApiAccess<FileSourceOptionsAccess> OPTIONS = ApiAccess.to(FileSourceOptions.class);

    SourceOptions values(FileSourceOptions options);
}
