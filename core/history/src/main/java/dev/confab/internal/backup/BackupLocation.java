package dev.confab.internal.backup;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The value of the option {@code backups}. Its {@code toString} can be {@linkplain #parse parsed} again. Immutable. */
public sealed interface BackupLocation {

    /** Reads a path or {@code s3://bucket/prefix?options}; throws {@link IllegalArgumentException} for any other URL. */
    static BackupLocation parse(String text) {
        Matcher bucket = Bucket.URL.matcher(text.strip());
        if (bucket.matches()) {
            return new Bucket(
                    bucket.group(1),
                    (bucket.group(2) + "/").replaceAll("/+", "/").substring(1),
                    bucket.group(3));
        }
        // Neither message quotes the text, since it may have credentials.
        if (Bucket.URL.matcher(text.strip().replaceFirst("(?s)\\?.*", "")).matches()) {
            throw new IllegalArgumentException(
                    "an option after s3://BUCKET/PREFIX? is unknown, repeated or malformed; join with & any of endpoint=https://HOST:PORT (or http://),"
                            + " region=REGION, and sse=AES256, sse=aws:kms or sse=aws:kms&kms-key=KEY, and give credentials only to the AWS SDK");
        }
        if (text.strip().matches("(?s)\\w{2,}://.*")) {
            throw new IllegalArgumentException(
                    "backups must be a directory or s3://BUCKET/PREFIX, was another URL; give credentials to the AWS SDK instead");
        }
        return new Directory(Path.of(text));
    }

    /** The full name of a file there, for messages. */
    String file(String name);

    /** As a user types it: with a bucket's options. */
    default String withOptions() {
        return this + (this instanceof Bucket bucket ? bucket.query() : "");
    }

    /** With the word "directory" or "bucket" in front. */
    default String describe() {
        return (this instanceof Bucket ? "bucket " : "directory ") + this;
    }

    record Directory(Path path) implements BackupLocation {

        public Directory {
            if (path.toString().startsWith("s3:")) {
                throw new IllegalArgumentException(
                        "a bucket must be given as the string s3://BUCKET/PREFIX, was a path");
            }
            path = path.toAbsolutePath();
        }

        @Override
        public String file(String name) {
            return path + path.getFileSystem().getSeparator() + name;
        }

        @Override
        public String toString() {
            return path.toString();
        }
    }

    /** The prefix is empty or ends with a slash. {@code toString} omits the query, since all releases compare it. */
    record Bucket(String name, String prefix, String query) implements BackupLocation {

        public static final String SCHEME = "s3://";

        private static final String OPTION = "(?:endpoint=https?://[\\w.:/\\[\\]-]+(?!.*&endpoint=)"
                + "|region=[\\w-]+(?!.*&region=)|sse=(?:AES256|aws:kms(?:&kms-key=[\\w:/-]+)?)(?!.*&sse=))";
        private static final Pattern URL = Pattern.compile(
                "[sS]3://([\\w.-]{3,255})(|/[^?@\\p{Cntrl}]{0,800})(|\\?" + OPTION + "(?:&" + OPTION + ")*)");

        Optional<String> option(String option) {
            Matcher value = Pattern.compile("[?&]" + option + "=([^&]+)").matcher(query);
            return value.find() ? Optional.of(value.group(1)) : Optional.empty();
        }

        @Override
        public String file(String file) {
            return this + file;
        }

        @Override
        public String toString() {
            return SCHEME + name + "/" + prefix;
        }
    }
}
