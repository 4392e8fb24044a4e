package dev.confab.cli;

import dev.confab.internal.json.Json;
import dev.confab.internal.json.Members;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** A mixin of options that only give a setting its value. The help lists them in the order in which they are added. Used once. */
@Command
public final class SettingFlags {
    private final ScopeType scope;
    private final Map<String, OptionSpec> bySetting = new LinkedHashMap<>();

    public SettingFlags() {
        this(ScopeType.LOCAL);
    }

    SettingFlags(ScopeType scope) {
        this.scope = scope;
    }

    /**
     * Returns the name of a setting's option: {@code --tls-key} for {@code tls.key}, {@code --to} for {@code agent.files.to},
     * {@code --ofrep} for {@code agent.ofrep.listen}.
     */
    public static String nameOf(String setting) {
        return "--"
                + setting.replaceFirst("^agent\\.(files\\.)?", "")
                        .replace("ofrep.listen", "ofrep")
                        .replace('.', '-');
    }

    /** Adds an option that takes a text. */
    public SettingFlags text(String setting, String label, String description) {
        return add(
                setting, OptionSpec.builder(nameOf(setting)).type(String.class).paramLabel(label), description);
    }

    /** Adds an option that turns the setting on. With {@code =false} it counts as not given. */
    public SettingFlags toggle(String setting, String description) {
        return add(
                setting, OptionSpec.builder(nameOf(setting)).type(boolean.class).initialValue(false), description);
    }

    /** As {@link #toggle}, but {@code =false} turns the setting off. */
    public SettingFlags bool(String setting, String description) {
        return add(setting, OptionSpec.builder(nameOf(setting)).type(Boolean.class), description);
    }

    /** Adds an option with a name or a type of its own. */
    public SettingFlags add(String setting, OptionSpec.Builder option, String description) {
        bySetting.put(setting, option.description(description).scopeType(scope).build());
        return this;
    }

    /** What the command line says, for {@link ConnectionSettings#with}. A repeated option has its values with commas between them. */
    public Members said() {
        Members said = Json.object();
        bySetting.forEach((setting, option) -> {
            Object value = option.getValue();
            if (value instanceof List<?>) {
                said.put(setting, String.join(",", option.<List<String>>getValue()));
            } else if (!Objects.equals(value, option.initialValue())) {
                said.put(setting, value);
            }
        });
        return said;
    }

    @Spec
    void addTo(CommandSpec mixin) {
        bySetting.values().forEach(mixin::addOption);
    }
}
