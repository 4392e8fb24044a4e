package dev.confab.cli.agent;

import dev.confab.Confab;
import dev.confab.cli.ConnectionSettings;
import dev.confab.cli.ExitCode;
import dev.confab.cli.NotJoinedException;
import dev.confab.cli.ProgramCommand;
import dev.confab.cli.node.NodeRunner;
import dev.confab.internal.json.Json;
import dev.confab.internal.node.NodeAccess;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Keeps files up to date for programs that are not Java, until SIGTERM or Ctrl-C.",
        footer = {
            "",
            "Examples:",
            "  confab agent prod/acme/mailer --to /config/app.yaml",
            "  confab agent prod/acme/edge --key nginx.conf --to /etc/nginx/nginx.conf \\",
            "    --check 'nginx -t -c \"$CONFAB_FILE\"' --reload 'test ! -s /run/nginx.pid || nginx -s reload'",
            "",
            "Several files go into the options file: confab.agent.files[0].to, confab.agent.files[0].key, ...",
            "Whoever may write a file such as nginx.conf can run code as the user of the agent."
        })
public final class AgentCommand extends ProgramCommand {

    @Parameters(arity = "0..1", paramLabel = "NAMESPACE", description = "It is read over its lower layers.")
    private @Nullable String namespace;

    @Option(names = "--to", paramLabel = "FILE", description = "Gets all values, as .json, .yaml or .properties.")
    private @Nullable String to;

    @Option(names = "--key", paramLabel = "KEY", description = "Write only this key's text, as it is.")
    private @Nullable String key;

    @Option(names = "--resolve", description = "Resolve the placeholders in that text.")
    private @Nullable Boolean resolve;

    @Option(names = "--quote", description = "Write numbers and booleans as text.")
    private @Nullable Boolean quote;

    @Option(names = "--check", paramLabel = "COMMAND", description = "Must accept the new file, $CONFAB_FILE.")
    private @Nullable String check;

    @Option(names = "--reload", paramLabel = "COMMAND", description = "Runs after the file has changed.")
    private @Nullable String reload;

    @Option(names = "--command-timeout", paramLabel = "TIME", description = "Ends either command; 30s by default.")
    private @Nullable String commandTimeout;

    @Option(names = "--mode", paramLabel = "OCTAL", description = "Of a new file; 600 by default.")
    private @Nullable String mode;

    @Option(names = "--unseal", paramLabel = "PREFIX", description = "Decrypt that prefix with --key-file.")
    private @Nullable String unseal;

    @Option(names = "--expose-secrets", description = "Write sealed values even if all users can read the file.")
    private @Nullable Boolean exposeSecrets;

    @Option(names = "--once", description = "Write the files and exit; takes no part in rollouts.")
    private boolean isOnce;

    @Option(names = "--node", paramLabel = "NAME", description = "Its name; by default made of file and host.")
    private @Nullable String node;

    @Option(names = "--data-directory", paramLabel = "DIRECTORY", description = "For a start without the cluster.")
    private @Nullable String dataDirectory;

    @Option(names = "--status-page", paramLabel = "HOST:PORT", description = "Serve the status page and the probes.")
    private @Nullable String statusPage;

    @Option(names = "--label", paramLabel = "NAME=VALUE", description = "Such as zone=eu-1a; may be repeated.")
    private Map<String, String> labels = new LinkedHashMap<>();

    @Override
    public Integer call() {
        return NodeRunner.untilSignal(isOnce ? ExitCode.REFUSED : ExitCode.DONE, () -> {
            AgentSettings settings = new AgentSettings(settingsWithFlags(), labels, isOnce);
            settings.ignored().forEach(name -> program().warn("confab agent does not use " + name));
            if (unseal == null && !program().keyFiles().keys().isEmpty()) {
                program().warn("an agent uses --key-file only with --unseal PREFIX");
            }
            try (Confab confab = (Confab) NodeAccess.CONFAB.get().startForBeans(settings.options());
                    Agent agent = new Agent(confab, settings.namespace(), settings.files())) {
                awaitValues(confab);
                if (isOnce) {
                    agent.update(false);
                    return agent.isAnyRejected() ? ExitCode.REFUSED : ExitCode.DONE;
                }
                agent.follow();
                return NodeRunner.serve(confab, program(), status -> {});
            }
        });
    }

    private ConnectionSettings settingsWithFlags() {
        String file = AgentSettings.FILES + ".";
        List<String> keyFiles = unseal == null
                ? List.of()
                : program().keyFiles().keys().keySet().stream()
                        .map(String::valueOf)
                        .toList();
        return program()
                .settings()
                .with(Json.object()
                        .with("namespace", namespace)
                        .with(file + "to", to)
                        .with(file + "key", key)
                        .with(file + "resolve", resolve)
                        .with(file + "quote", quote)
                        .with(file + "check", check)
                        .with(file + "reload", reload)
                        .with(file + "command-timeout", commandTimeout)
                        .with(file + "mode", mode)
                        .with(file + "expose-secrets", exposeSecrets)
                        .with("unseal.prefix", unseal)
                        .with("unseal.keys", keyFiles.isEmpty() ? null : String.join(",", keyFiles))
                        .with("node", node)
                        .with("data-directory", dataDirectory)
                        .with("status-page", statusPage));
    }

    /** Without {@code --once}, waits for the cluster indefinitely and logs why. */
    private void awaitValues(Confab confab) throws InterruptedException {
        while (true) {
            try {
                confab.awaitReady(program().timeout());
                return;
            } catch (IllegalStateException e) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                } else if (isOnce || !(e.getCause() instanceof TimeoutException)) {
                    throw new NotJoinedException(String.valueOf(e.getMessage()), e);
                }
                program().warn(String.valueOf(e.getMessage()));
            }
        }
    }
}
