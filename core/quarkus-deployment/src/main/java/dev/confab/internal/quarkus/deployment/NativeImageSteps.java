package dev.confab.internal.quarkus.deployment;

import dev.confab.internal.frontend.FrontEnds;
import io.quarkus.bootstrap.classloading.QuarkusClassLoader;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.nativeimage.ExcludeConfigBuildItem;
import io.quarkus.deployment.builditem.nativeimage.NativeImageAllowIncompleteClasspathBuildItem;
import io.quarkus.deployment.builditem.nativeimage.ServiceProviderBuildItem;

/** The build steps for a native image. This extension's {@code native-image.properties} says when classes are initialized. */
public final class NativeImageSteps {

    /** Quarkus turns off GraalVM's own search for services. */
    @BuildStep
    ServiceProviderBuildItem addHttpServers() {
        return ServiceProviderBuildItem.allProvidersFromClassPath(FrontEnds.class.getName());
    }

    /** Confab's classes name optional libraries. Quarkus has deprecated this item to discourage it, and has no replacement. */
    @BuildStep
    @SuppressWarnings("deprecation")
    NativeImageAllowIncompleteClasspathBuildItem allowMissingLibraries() {
        return new NativeImageAllowIncompleteClasspathBuildItem("confab");
    }

    /** Quarkus' extension for Netty initializes most of it at build time, which our arguments would forbid. */
    @BuildStep
    void leaveNettyToQuarkus(BuildProducer<ExcludeConfigBuildItem> excluded) {
        if (QuarkusClassLoader.isClassPresentAtRuntime("io.quarkus.netty.runtime.NettyRecorder")) {
            excluded.produce(new ExcludeConfigBuildItem(
                    "dev\\.confab\\.confab-core",
                    "/META-INF/native-image/dev\\.confab/confab-core/native-image\\.properties"));
        }
    }
}
