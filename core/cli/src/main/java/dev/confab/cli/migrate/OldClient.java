package dev.confab.cli.migrate;

import dev.confab.internal.state.KeyGroups;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How the client of Spring Cloud Config differs from the one request that {@code migrate} makes for an application. */
final class OldClient {

    static final String DEFAULT_PROFILE = "default";

    static final String LABELS_WARNING =
            "--label sends the whole list, as a client with spring.cloud.config.send-all-labels=true does, and the server may merge them."
                    + " Any other client takes only the first label that exists; then give that one";

    static final String TOKEN_WARNING =
            "--from-token-file is sent as a bearer token. If it is the clients' spring.cloud.config.token, which is for Vault,"
                    + " give it with --from-vault-token-file";

    /** The client adds {@code config.client.version} and {@code .state} itself. */
    private static final Pattern REFERENCE =
            Pattern.compile("(?i)\\$\\{(spring[._]cloud[._]config[._]|config\\.client\\.(version|state)[:}])");

    private static final Pattern ACTIVATION = Pattern.compile("spring\\.profiles\\.(active|include)(\\.\\d+)?");

    private OldClient() {}

    static boolean isOption(String key) {
        return KeyGroups.uniform(key).startsWith("spring.cloud.config.");
    }

    static boolean isReferredToBy(String value) {
        return REFERENCE.matcher(value).find();
    }

    /** Says if the client may get other sources than that answer has. */
    static Stream<String> warnings(Answer answer) {
        Stream.Builder<String> warnings = Stream.builder();
        if (answer.names().get(0).startsWith("application-")) {
            warnings.add("a client with bootstrap.yml loads nothing for the name "
                    + answer.names().get(0)
                    + ", since it begins with application-; check which values the application has");
        }
        if (answer.profiles().indexOf(DEFAULT_PROFILE) == 0 && activatesProfiles(answer)) {
            warnings.add(
                    "the files of " + answer.application()
                            + " activate profiles. The server may ignore that for the profile default, whereas a client with"
                            + " spring.config.import asks again; give --profiles with those that the application logs as active");
        }
        return warnings.build();
    }

    /** What a move cannot see. */
    static List<String> advice(List<Answer> answers) {
        List<String> ownFiles = List.of(
                "Confab beats all files of an application, but the old server may have lost to some: to application-PROFILE.yml",
                "in the jar, and to files outside the jar. Neither this report nor --check sees those files. Start each",
                "application once with Confab and the old client: its log names the keys whose value Confab changes.");
        List<String> names = List.of(
                "",
                "Each name was moved as an application of its own. For one with spring.cloud.config.name=a,b,",
                "move again with --config-name b=a,b instead.");
        boolean mayBeOne = answers.size() > 1
                && answers.stream().allMatch(answer -> answer.names().size() == 1);
        return mayBeOne ? Stream.concat(ownFiles.stream(), names.stream()).toList() : ownFiles;
    }

    private static boolean activatesProfiles(Answer answer) {
        return answer.entries().map(Map.Entry::getKey).map(KeyGroups::uniform).anyMatch(ACTIVATION.asMatchPredicate());
    }
}
