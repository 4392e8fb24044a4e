package dev.confab.internal.http;

/** Says what is missing before a class that needs Netty's HTTP codec is loaded. */
public final class CodecDependency {
    private CodecDependency() {}

    /** Throws an {@link IllegalStateException} that names the option if {@code netty-codec-http} cannot be loaded. */
    public static void require(String option) {
        try {
            Class.forName("io.netty.handler.codec.http.HttpServerCodec");
        } catch (ClassNotFoundException | LinkageError e) {
            throw new IllegalStateException(
                    option
                            + " needs io.netty:netty-codec-http, which cannot be loaded; add that jar, in the version of the other Netty jars",
                    e);
        }
    }
}
