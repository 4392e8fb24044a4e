package dev.confab.internal.backup;

import dev.confab.internal.proxy.ProxySettings;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.http.SdkHttpClient;

/** Chooses where the credentials for a bucket come from. */
final class BucketCredentials {

    private BucketCredentials() {}

    /** Returns the SDK's default chain. That takes no HTTP client for STS, so behind a proxy the same chain is built here. */
    static AwsCredentialsProvider chain(ProxySettings proxies, SdkHttpClient toSts) {
        if (proxies.isEmpty() || !hasSdkClass("services.sts.StsClient")) {
            return DefaultCredentialsProvider.builder().build();
        }
        var chain = AwsCredentialsProviderChain.builder()
                .addCredentialsProvider(SystemPropertyCredentialsProvider.create())
                .addCredentialsProvider(EnvironmentVariableCredentialsProvider.create());
        boolean usesApache = usesApache();
        if (SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE.getStringValue().isPresent()) {
            chain.addCredentialsProvider(ProxiedRole.ofPod(toSts));
            if (usesApache) {
                chain.addCredentialsProvider(WebIdentityTokenFileCredentialsProvider.create());
            }
        }
        chain.addCredentialsProvider(new ProxiedProfile(toSts));
        if (usesApache) {
            chain.addCredentialsProvider(ProfileCredentialsProvider.create());
        }
        return chain.addCredentialsProvider(
                        ContainerCredentialsProvider.builder().build())
                .addCredentialsProvider(InstanceProfileCredentialsProvider.create())
                .build();
    }

    /** Whether the SDK calls STS with Apache's client, which can send the proxy a login that the JDK forbids. The JDK's sends it to STS. */
    private static boolean usesApache() {
        return SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL
                .getStringValue()
                .map(name -> name.startsWith("software.amazon.awssdk.http.apache"))
                .orElseGet(() ->
                        hasSdkClass("http.apache5.Apache5HttpClient") || hasSdkClass("http.apache.ApacheHttpClient"));
    }

    private static boolean hasSdkClass(String name) {
        try {
            Class.forName("software.amazon.awssdk." + name, false, BucketCredentials.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
