package dev.confab.internal.backup;

import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileSystemSetting;
import software.amazon.awssdk.profiles.ProfileProperty;
import software.amazon.awssdk.utils.Lazy;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * The credentials of the AWS profile, with a {@link ProxiedRole} for each role. It reads a profile as the SDK's {@code
 * ProfileCredentialsUtils} does, and leaves all that needs no STS to the SDK. Thread-safe.
 */
final class ProxiedProfile implements AwsCredentialsProvider, SdkAutoCloseable {

    private static final Set<String> SSO =
            Set.of("sso_session", "sso_role_name", "sso_account_id", "sso_region", "sso_start_url");

    private final SdkHttpClient http;
    private final Lazy<AwsCredentialsProvider> provider;

    ProxiedProfile(SdkHttpClient http) {
        this.http = http;
        this.provider = new Lazy<>(() -> ofProfile(
                ProfileFile.defaultProfileFile(),
                ProfileFileSystemSetting.AWS_PROFILE.getStringValueOrThrow(),
                new HashSet<>()));
    }

    /** {@code visited} has the profiles that take their source credentials from this one. */
    private AwsCredentialsProvider ofProfile(ProfileFile file, String name, Set<String> visited) {
        Profile profile = file.profile(name).orElseThrow(() -> invalid(name, "does not exist"));
        Map<String, String> properties = profile.properties();
        if (!visited.add(name)) {
            throw invalid(name, "is its own source_profile");
        }
        if (properties.containsKey(ProfileProperty.ROLE_ARN)) {
            if (properties.containsKey(ProfileProperty.WEB_IDENTITY_TOKEN_FILE)) {
                return ProxiedRole.ofToken(http, profile);
            }
            String sourceProfile = properties.get(ProfileProperty.SOURCE_PROFILE);
            String source = properties.get(ProfileProperty.CREDENTIAL_SOURCE);
            boolean isSso = SSO.stream().anyMatch(properties::containsKey);
            if (!isSso && sourceProfile != null && source == null) {
                return ProxiedRole.ofSource(http, profile, ofProfile(file, sourceProfile, visited));
            }
            if (!isSso && source != null && sourceProfile == null) {
                return ProxiedRole.ofSource(http, profile, ofCredentialSource(file, name, source));
            }
        }
        return ProfileCredentialsProvider.builder()
                .profileFile(file)
                .profileName(name)
                .build(); // which refuses a role with both sources
    }

    private static AwsCredentialsProvider ofCredentialSource(ProfileFile file, String name, String source) {
        return switch (source.toLowerCase(Locale.ROOT)) {
            case "environment" ->
                AwsCredentialsProviderChain.of(
                        SystemPropertyCredentialsProvider.create(), EnvironmentVariableCredentialsProvider.create());
            case "ecscontainer" -> ContainerCredentialsProvider.builder().build();
            case "ec2instancemetadata" ->
                InstanceProfileCredentialsProvider.builder()
                        .profileFile(file)
                        .profileName(name)
                        .build();
            default ->
                throw invalid(name, "needs Environment, EcsContainer or Ec2InstanceMetadata as its credential_source");
        };
    }

    private static SdkClientException invalid(String name, String fault) {
        return SdkClientException.create("the AWS profile " + name + " " + fault);
    }

    @Override
    public AwsCredentials resolveCredentials() {
        return provider.getValue().resolveCredentials();
    }

    @Override
    public void close() {
        if (provider.hasValue()) {
            provider.close();
        }
    }
}
