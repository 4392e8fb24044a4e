package dev.confab.internal.backup;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileProperty;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleRequest;
import software.amazon.awssdk.utils.Lazy;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** Gets the credentials of a role from STS, by the same routes as requests to the bucket. Thread-safe. */
final class ProxiedRole implements AwsCredentialsProvider, SdkAutoCloseable {

    private final AwsCredentialsProvider source;
    private final Lazy<StsClient> sts;
    private final Lazy<AwsCredentialsProvider> provider;

    private ProxiedRole(
            SdkHttpClient http,
            AwsCredentialsProvider source,
            Optional<Region> region,
            Function<StsClient, AwsCredentialsProvider> role) {
        this.source = source;
        this.sts = new Lazy<>(() -> StsClient.builder()
                .httpClient(http)
                .region(region.orElseGet(ProxiedRole::defaultRegion))
                .credentialsProvider(source)
                .build());
        this.provider = new Lazy<>(() -> role.apply(sts.getValue()));
    }

    /** The role and the token that the environment names. */
    static ProxiedRole ofPod(SdkHttpClient http) {
        return ofToken(http, StsWebIdentityTokenFileCredentialsProvider.builder());
    }

    /** The role of a profile that has a {@code web_identity_token_file}. */
    static ProxiedRole ofToken(SdkHttpClient http, Profile profile) {
        return ofToken(
                http,
                StsWebIdentityTokenFileCredentialsProvider.builder()
                        .roleArn(profile.property(ProfileProperty.ROLE_ARN).orElseThrow())
                        .roleSessionName(sessionName(profile))
                        .webIdentityTokenFile(Path.of(profile.property(ProfileProperty.WEB_IDENTITY_TOKEN_FILE)
                                .orElseThrow())));
    }

    private static ProxiedRole ofToken(SdkHttpClient http, StsWebIdentityTokenFileCredentialsProvider.Builder role) {
        return new ProxiedRole(
                http,
                AnonymousCredentialsProvider.create(),
                Optional.empty(),
                client -> role.stsClient(client).build());
    }

    /** The role of a profile, assumed with those credentials. They are closed with the result. */
    static ProxiedRole ofSource(SdkHttpClient http, Profile profile, AwsCredentialsProvider source) {
        AssumeRoleRequest request = AssumeRoleRequest.builder()
                .roleArn(profile.property(ProfileProperty.ROLE_ARN).orElseThrow())
                .roleSessionName(sessionName(profile))
                .externalId(profile.property(ProfileProperty.EXTERNAL_ID).orElse(null))
                .build();
        return new ProxiedRole(
                http,
                source,
                profile.property(ProfileProperty.REGION).map(Region::of),
                client -> StsAssumeRoleCredentialsProvider.builder()
                        .stsClient(client)
                        .refreshRequest(request)
                        .build());
    }

    /** The default is the SDK's, which a trust policy may demand. */
    private static String sessionName(Profile profile) {
        return profile.property(ProfileProperty.ROLE_SESSION_NAME)
                .orElseGet(() -> "aws-sdk-java-" + System.currentTimeMillis());
    }

    private static Region defaultRegion() {
        try {
            return new DefaultAwsRegionProviderChain().getRegion();
        } catch (SdkClientException none) {
            return Region.AWS_GLOBAL;
        }
    }

    @Override
    public AwsCredentials resolveCredentials() {
        return provider.getValue().resolveCredentials();
    }

    /** Closing an unused {@link Lazy} would create its value. */
    @Override
    public void close() {
        if (provider.hasValue()) {
            provider.close();
            sts.close();
        }
        if (source instanceof SdkAutoCloseable closeable) {
            closeable.close();
        }
    }
}
