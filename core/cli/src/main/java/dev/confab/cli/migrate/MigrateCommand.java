package dev.confab.cli.migrate;

import dev.confab.LayeredMap;
import dev.confab.cli.ProgramCommand;
import dev.confab.cli.Report;
import dev.confab.cli.sealing.KeyFiles;
import dev.confab.cli.write.ForceOption;
import dev.confab.internal.findings.Code;
import dev.confab.internal.findings.Force;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.ShellLine;
import dev.confab.sealing.PublicSealKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Moves applications from Spring Cloud Config into a directory for plan and apply.",
        footer = {
            "  confab migrate http://config:8888 --applications orders,billing --profiles prod --to prod --out config/",
            "  confab migrate orders.json billing.json --to prod --out config/ --public-key prod.pub --shared-layers",
            "  confab migrate http://config:8888 --config-name orders=kafka,orders --profiles prod --to prod --out config/",
            "  confab migrate http://config:8888 --applications orders,billing --profiles prod --to prod --check"
        })
public final class MigrateCommand extends ProgramCommand {

    private static final int APPLICATIONS_MAX = 5_000;
    private static final int APPLICATIONS_PER_PROGRESS_LINE = 20;

    @Parameters(
            arity = "1..*",
            paramLabel = "FROM",
            description = "The old server's address, or files with its answers.")
    private List<String> from = new ArrayList<>();

    @Option(names = "--applications", paramLabel = "NAME", split = ",", description = "Their names on that server.")
    private List<String> applications = new ArrayList<>();

    @Option(
            names = "--config-name",
            paramLabel = "NAME=NAMES",
            description = "An application with several names in spring.cloud.config.name; may be repeated.")
    private List<String> configNames = new ArrayList<>();

    @Option(
            names = "--profiles",
            paramLabel = "PROFILE",
            split = ",",
            description = "Their active profiles, the strongest last.")
    private List<String> profiles = new ArrayList<>();

    @Option(names = "--label", paramLabel = "LABEL", description = "A branch or tag; by default the server chooses.")
    private @Nullable String label;

    @Option(
            names = "--to",
            required = true,
            paramLabel = "PATH",
            description = "The shared namespace, such as prod. Each application gets PATH/NAME.")
    private String prefix = "";

    @Option(
            names = "--shared-layers",
            description = "Write shared secrets and --config-name's other names once, below PATH/shared.")
    private boolean hasSharedLayers;

    @Option(names = "--out", paramLabel = "DIRECTORY", description = "Where to add the files. Needs no cluster.")
    private @Nullable Path out;

    @Option(names = "--check", description = "Compare with the cluster instead; exit code 1 if it differs.")
    private boolean isCheck;

    @Option(
            names = "--public-key",
            paramLabel = "PEM",
            description = "Seal secrets to this key, into PATH/NAME/secrets.")
    private @Nullable Path publicKey;

    @Option(names = "--plain-secrets", description = "Write secrets in the clear.")
    private boolean hasPlainSecrets;

    @Option(
            names = "--secret",
            paramLabel = "KEY",
            split = ",",
            description = "More keys that are secrets; * stands for any text.")
    private List<String> secrets = new ArrayList<>();

    @Option(
            names = "--not-secret",
            paramLabel = "KEY",
            split = ",",
            description = "Keys that only look like secrets; * stands for any text.")
    private List<String> notSecrets = new ArrayList<>();

    @Option(
            names = "--keep-order",
            paramLabel = "MAP",
            split = ",",
            description = "Maps whose order matters, beside those with paths or brackets as keys.")
    private List<String> ordered = new ArrayList<>();

    @Option(
            names = "--force",
            arity = "0..1",
            paramLabel = "CODES",
            preprocessor = ForceOption.AttachedCodes.class,
            description =
                    "Move passwords with a placeholder beside other text (placeholder), values that may have been encrypted (plaintext), or both.")
    private Force force = Force.NONE;

    @Mixin
    private ServerLogin login = new ServerLogin();

    @Override
    public Integer call() {
        if (isCheck == (out != null)) {
            throw new IllegalArgumentException(
                    "give either --out DIRECTORY to write files, or --check to compare with the cluster");
        } else if (("/" + prefix + "/").contains("//") || prefix.startsWith(".") || prefix.equals(LayeredMap.GLOBAL)) {
            throw new IllegalArgumentException(
                    "--to must be a namespace such as prod or prod/acme, was " + Escapes.json(prefix));
        }
        Layout layout = new Layout(prefix, hasSharedLayers);
        return finish(out == null ? check(layout) : move(layout, out));
    }

    private Report check(Layout layout) {
        OldValues old = read(layout);
        return program()
                .use(
                        program().settings().url(),
                        /* isWriting= */ false,
                        /* isDecrypting= */ false,
                        cluster -> new MoveCheck(cluster, layout, new MapOrder(ordered)).run(old))
                .withWarnings(old.warnings());
    }

    private Report move(Layout layout, Path path) {
        TargetDirectory directory = new TargetDirectory(path, profiles);
        SecretPolicy policy = policy();
        KeyFiles keys = hasSharedLayers ? program().keyFiles() : new KeyFiles(Map.of());
        if (login.hasOnlyBearerToken()) {
            program().warn(OldClient.TOKEN_WARNING);
        }
        OldValues old = read(layout);
        if (!force.covers(Code.PLACEHOLDER)) {
            Move.refuseChangedPasswords(old, layout);
        }
        MovedSecrets moved = new MovedSecrets(
                policy, force.covers(Code.PLAINTEXT), new KeyPatterns(secrets), new KeyPatterns(notSecrets), old);
        return new Move(directory, layout, moved, new MapOrder(ordered))
                .run(
                        old,
                        keys,
                        done -> progress("converted", done, old.answers().size()))
                .withWarnings(old.warnings());
    }

    private OldValues read(Layout layout) {
        ConfigNames names = ConfigNames.parse(configNames);
        OldValues old = from.stream().anyMatch(one -> one.contains("://")) ? askServer(names) : readFiles(names);
        old.answers().forEach(layout::requireRoomFor);
        return old;
    }

    private void progress(String verb, int done, int all) {
        if (done % APPLICATIONS_PER_PROGRESS_LINE == 0) {
            program().complain(verb + " " + done + " of " + all + " applications");
        }
    }

    private SecretPolicy policy() {
        if (publicKey == null) {
            return hasPlainSecrets ? new SecretPolicy.Plain() : new SecretPolicy.Refuse();
        } else if (hasPlainSecrets) {
            throw new IllegalArgumentException("give --public-key or --plain-secrets, not both");
        }
        return new SecretPolicy.Seal(publicKey, PublicSealKey.pem(publicKey));
    }

    private OldValues askServer(ConfigNames several) {
        List<String> names = Stream.concat(stripped(applications).stream(), several.applications())
                .distinct()
                .toList();
        if (from.size() > 1 || names.isEmpty()) {
            throw new IllegalArgumentException("give one address, with --applications");
        } else if (names.size() > APPLICATIONS_MAX) {
            throw new IllegalArgumentException("expected at most " + APPLICATIONS_MAX + " applications, found "
                    + names.size() + "; move them in several runs");
        }
        if (stripped(profiles).isEmpty()) {
            program().warn("without --profiles, the old server gives the values of the profile default");
        }
        if (label != null && label.contains(",")) {
            program().warn(OldClient.LABELS_WARNING);
        }
        List<String> active = stripped(profiles).isEmpty() ? List.of(OldClient.DEFAULT_PROFILE) : stripped(profiles);
        ConfigServer server = login.connect(from.get(0), program().timeout());
        List<Answer> answers = new ArrayList<>();
        for (String name : names) {
            answers.add(several.named(server.ask(several.of(name), active, label)));
            progress("read", answers.size(), names.size());
        }
        return OldValues.of(
                answers,
                name -> server.askIfServed(name, active, label),
                (answer, source) -> server.files(answer, source, active, label));
    }

    private OldValues readFiles(ConfigNames several) {
        List<Answer> answers = from.stream()
                .map(Path::of)
                .map(Answer::read)
                .map(several::named)
                .map(this::withOneName)
                .toList();
        if (!applications.isEmpty() || !profiles.isEmpty() || label != null) {
            throw new IllegalArgumentException(
                    "a saved answer has its application, profiles and label; leave out these options");
        }
        several.requireAllAmong(answers);
        return OldValues.of(answers, name -> Optional.empty(), (answer, source) -> Stream.empty());
    }

    /** A list of layers cannot have a name with a comma. Without shared layers, scripts may rely on the namespace {@code PATH/a,b}. */
    private Answer withOneName(Answer answer) {
        List<String> names = Answer.split(answer.application());
        if (names.size() < 2) {
            return answer;
        }
        String last = names.get(names.size() - 1);
        Answer taken = hasSharedLayers ? answer.as(last) : answer;
        program()
                .warn("the answer for " + answer.application() + " has several names, and is taken as the application "
                        + taken.application() + "; choose its name as in "
                        + ShellLine.of("--config-name", last + "=" + String.join(",", names)));
        return taken;
    }

    private static List<String> stripped(List<String> names) {
        return names.stream()
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }
}
