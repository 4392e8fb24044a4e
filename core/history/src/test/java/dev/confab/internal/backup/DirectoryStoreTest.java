package dev.confab.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.internal.history.BackupFile;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class DirectoryStoreTest extends BackupStoreContract {

    @Override
    protected String newLocation(Path home) {
        return home.toString();
    }

    @Test
    void shouldSayThatAMountHasNoExclusiveCreate() {
        BackupStore fuse = (BackupStore) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {BackupStore.class},
                (proxy, method, arguments) ->
                        method.getName().equals("create") ? true : method.invoke(store, arguments));

        assertThatThrownBy(
                        new BackupDirectory(location, fuse, "shop", new Random(1), BackupFile.TEMPORARY)
                                ::requireWritable)
                .hasMessageContaining(location + " has no exclusive create");
        assertThat(Path.of(location.toString())).isEmptyDirectory();
    }
}
