package dev.confab.sealing;

/** A value is encrypted, and this process cannot decrypt it: it lacks the private key, or the value is damaged. The message says which. */
public final class SealedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String namespace;
    private final String key;

    /** @param problem why, and what to do */
    public SealedException(String namespace, String key, String problem) {
        super("cannot decrypt " + key + " in " + namespace + ": " + problem);
        this.namespace = namespace;
        this.key = key;
    }

    /** The namespace that holds the value. */
    public String namespace() {
        return namespace;
    }

    /** The key of the value in its namespace. */
    public String key() {
        return key;
    }
}
