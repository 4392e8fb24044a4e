package dev.confab.internal.backup;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that the optional AWS SDK is there, before any class that names it is loaded. */
public final class AwsSdk {

    private static final String LIBRARY = "software.amazon.awssdk:s3, sts and url-connection-client, version 2.61.7";

    /** Without sts, the SDK would skip a pod's web identity in silence, and use the role of its machine. */
    private static final List<String> CLASSES =
            List.of("services.s3.S3Client", "services.sts.StsClient", "http.urlconnection.UrlConnectionHttpClient");

    private AwsSdk() {}

    /** Throws an {@link IllegalStateException} that names what to add, if that is a bucket and the SDK is missing. */
    public static void requireFor(@Nullable BackupLocation location) {
        if (!(location instanceof BackupLocation.Bucket)) {
            return;
        }
        try {
            for (String name : CLASSES) {
                load(name);
            }
            load("core.checksums.RequestChecksumCalculation"); // since 2.30
        } catch (ClassNotFoundException | LinkageError e) {
            throw new IllegalStateException(
                    "backups in " + location + " need " + LIBRARY + ", but " + e.getMessage()
                            + " is missing; add those dependencies"
                            + (AwsSdk.class.getModule().isNamed()
                                    ? ", and 'requires software.amazon.awssdk.services.s3' to your module"
                                    : ""),
                    e);
        }
    }

    private static void load(String name) throws ClassNotFoundException {
        Class<?> found = Class.forName("software.amazon.awssdk." + name, false, AwsSdk.class.getClassLoader());
        AwsSdk.class.getModule().addReads(found.getModule()); // it may be on the class path, and Confab a module
    }
}
