package dev.confab.spring;

/** Something of the application that takes properties when they change. Its updates are called one at a time, on a thread of their own. */
interface Updatable {

    boolean isTouchedBy(ChangedProperties changed);

    /**
     * Takes the present values, all of one revision. May run code of the application that blocks.
     *
     * @return false if it keeps some old values because the new ones are bad
     * @throws RuntimeException if it keeps all its old values
     */
    boolean update(ChangedProperties changed);

    /** What it is, for logs and as the name of its thread. Two of one name are one and the same. */
    @Override
    String toString();
}
