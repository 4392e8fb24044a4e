package dev.confab.internal.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class UndoTest {

    private final Undo undo = new Undo();

    @Test
    void shouldSayThatItRestoresAWholeNamespace() {
        for (int i = 0; i < ShellCommand.KEYS_MAX; i++) {
            undo.add("app", "key" + i);
        }
        assertThat(undo.note()).isNull();

        undo.add("app", "more");

        assertThat(undo.commands(7)).containsExactly("confab rollback app --to 7");
        assertThat(undo.note()).contains("the whole namespace (app)");
    }

    @Test
    void shouldSayThatNamespacesAreLeftOut() {
        "gfedcbag".chars().forEach(name -> undo.add(Character.toString(name), "key"));

        assertThat(undo.commands(7)).hasSize(5).startsWith("confab rollback a key --to 7");
        assertThat(undo.note()).contains("More namespaces");
    }

    @Test
    void shouldKeepKeysThatShellsOrParsersTreatSpecially() {
        undo.add("app", "@oncall");
        undo.add("app", "=ls");
        undo.add("app", "-y");

        assertThat(undo.commands(7)).containsExactly("confab rollback --to 7 -- app '@oncall' '=ls' -y");
        assertThat(undo.note()).contains("before the two dashes");
    }
}
