package dev.confab.cli.migrate;

import java.util.EnumSet;

/** What a report can say of a key, the most urgent first. None quotes a value, since any value may be a secret. */
enum Finding {
    NOT_DECRYPTED(
            "The old server has not decrypted these. Give it their key, and leave spring.cloud.config.server.encrypt.enabled on; or correct or remove them there"),
    UNPROTECTED(
            "These are secrets or look like it, and the directory is meant for Git. Seal them with --public-key, or give --plain-secrets. Add others with --secret. If one is not a secret, name it with --not-secret"),
    UNKNOWN_ORIGIN(
            "These may have been encrypted on the old server, but no file that it gave has them. Give the server's address instead of a saved answer, with --label if its files are in subdirectories. Otherwise name the secrets with --secret, and the rest with --force=plaintext, or one by one with --not-secret"),
    CHANGED_PASSWORD(
            "These passwords have a ${ beside other text, which applications take for a placeholder. If it is text, write $${ on the old server. If it is a placeholder, give --force=placeholder here, and to confab plan and confab apply"),
    OTHER_VALUE("These have another value in Confab"),
    MISSING("The old server has these, and Confab does not"),
    ADDED(
            "Confab gives these, and the old server does not. If they do harm, move them from the shared layer to the applications that need them"),
    LOST_ORDER(
            "These maps have another order. Put all of each into the application's highest layer, in the old order; --secret 'NAME*' does so for a map with a secret"),
    CIPHERTEXT(
            "The application gets these as ciphertext, because their namespace is not sealed; run confab sealing set on it"),
    NOT_OPENED("No key of --key-file opens these; give the key that they are sealed to"),
    NOT_READABLE(
            "You may not read all layers of these, so nothing of them was compared. The check needs READ on each layer, and on global"),
    NOT_COMPARED("These are sealed, so their values were not compared; give --key-file"),
    REWRITTEN("These were not compared: their old texts have a #{...}, $${ or \\${, and had to be rewritten"),
    PENDING("These values are temporary or have a scheduled change, and only their present value was compared"),
    CLIENT_DEPENDENT(
            "A client with spring.config.import may have another value for these and for what refers to them, from a document with on-profile that the server ranks lower. Compare them with /actuator/env of a running instance"),
    NEW_SECRET(
            "These applications can read these secrets of a shared layer, which the old server did not give them. If they must not, delete their new files, and move them without --shared-layers"),
    ASSUMED(
            "These are in a sealed shared file of an earlier move, and may have another value there. To compare them, move again with --key-file, or give it to --check"),
    SEALED("These are sealed"),
    PLAIN("These look like secrets, and are in the files in the clear"),
    READABLE_HOST(
            "A secret refers to these, but they are only the scheme or host of a URL, so they stay readable. If one is a secret, move again with --secret KEY"),
    NOT_SECRET(
            "These look like secrets, so plan and apply may need --force=plaintext. They stay readable because of --not-secret"),
    OLD_CLIENT_OPTION(
            "These are options of the old client, which Confab ignores. With allow-override, override-none or override-system-properties, an application's own files or variables may have won over the old server; Confab always beats files and loses to variables"),
    OLD_CLIENT_REFERENCE(
            "These refer to options of the old client, which go away with it. If one is the address of a file on the old server, serve that file elsewhere; Confab serves none"),
    TOO_LATE(
            "Spring Boot reads these before Confab starts. Set them in the application's own files or its environment. For logging.file.name and logging.file.path you can set confab.configure-logging=true there instead, which lets their writers choose the log's path"),
    DIRECTIVE(
            "Confab activates no profiles and imports no files. The values that these select are moved; if beans need the profiles, activate them in the application"),
    EXPRESSION(
            "These have a #{...}, which @Value no longer runs. Store its result, or move the expression into the code"),
    DOLLARS(
            "These have a $${, which now means the text ${. For a dollar before a placeholder, write ${dollar:$}${...}"),
    BACKSLASH("These have a \\${, which now is a backslash and a placeholder. For the text ${, write $${"),
    RESPELLED(
            "Another spelling replaces these, or a key that they refer to. A map had both spellings and now has one; a placeholder needs the one that is left"),
    COPIED(
            "These are in the application's own file, to keep their value or order. A change of the shared layer does not reach them"),
    OTHER_ORDER(
            "The keys with these prefixes have another order. If one is a map whose order matters, move the application again with --keep-order PREFIX"),
    CLIENT_ORDER(
            "A client with spring.config.import may have the keys with these prefixes in another order than the server. If one is a map whose order matters, check it");

    private final String text;

    Finding(String text) {
        this.text = text;
    }

    String text() {
        return text;
    }

    /** Whether it fails a check. */
    boolean isDifference() {
        return EnumSet.of(OTHER_VALUE, MISSING, ADDED, LOST_ORDER, CIPHERTEXT, NOT_OPENED, NOT_READABLE)
                .contains(this);
    }
}
