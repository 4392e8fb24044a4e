package dev.confab.examples.kubernetes;

import io.fabric8.certmanager.api.model.v1.Certificate;
import io.fabric8.certmanager.api.model.v1.Issuer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;

/** The objects of a manifest, read strictly into the types that are generated from the schemas of Kubernetes and cert-manager. Immutable. */
record Manifest(List<HasMetadata> objects) {

    private static final List<Class<? extends HasMetadata>> KINDS = List.of(
            Certificate.class,
            ConfigMap.class,
            Deployment.class,
            Issuer.class,
            NetworkPolicy.class,
            PersistentVolumeClaim.class,
            PodDisruptionBudget.class,
            Service.class,
            ServiceAccount.class,
            StatefulSet.class);

    private static final JsonMapper STRICT = JsonMapper.builder()
            .annotationIntrospector(new WithoutAnySetters())
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(
                    LogicalType.Textual,
                    text -> text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .build();

    /** The types would otherwise collect unknown fields in a map. */
    private static final class WithoutAnySetters extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        @Override
        public Boolean hasAnySetter(MapperConfig<?> config, Annotated member) {
            return false;
        }
    }

    static String text(String file) {
        try {
            return Files.readString(Path.of("kubernetes", file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads that file and the certificates that are applied with it. */
    static Manifest read(String file) {
        return parse(String.join("---\n", text("certificates.yaml"), text("cluster/backups.yaml"), text(file)));
    }

    /** Throws for an unknown kind or field, and for a value of the wrong type. */
    static Manifest parse(String yaml) {
        List<HasMetadata> objects = new ArrayList<>();
        for (Object document : new Load(LoadSettings.builder().build()).loadAllFromString(yaml)) {
            JsonNode written = STRICT.valueToTree(document);
            objects.add(STRICT.treeToValue(written, typeOf(written)));
        }
        return new Manifest(List.copyOf(objects));
    }

    private static Class<? extends HasMetadata> typeOf(JsonNode object) {
        String kind =
                object.path("apiVersion").asString() + " " + object.path("kind").asString();
        return KINDS.stream()
                .filter(type -> kind.equals(HasMetadata.getApiVersion(type) + " " + HasMetadata.getKind(type)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown kind: " + kind));
    }

    <T> Stream<T> all(Class<T> kind) {
        return objects.stream().filter(kind::isInstance).map(kind::cast);
    }

    <T> T first(Class<T> kind) {
        return all(kind).findFirst().orElseThrow();
    }

    PodTemplateSpec pod() {
        return all(Deployment.class)
                .map(deployment -> deployment.getSpec().getTemplate())
                .findFirst()
                .orElseGet(() -> first(StatefulSet.class).getSpec().getTemplate());
    }

    /** The application's properties by their full names: its variables, over the ConfigMap or else the example's active profile. */
    Map<String, String> properties() {
        String yaml = all(ConfigMap.class)
                .map(map -> map.getData().get("application.yml"))
                .findFirst()
                .orElseGet(() -> text(
                        "../spring/src/main/resources/application-" + variable("SPRING_PROFILES_ACTIVE") + ".yml"));
        Map<String, String> properties = new TreeMap<>();
        flatten("", new Load(LoadSettings.builder().build()).loadFromString(yaml), properties);
        pod().getSpec().getContainers().get(0).getEnv().stream()
                .filter(variable -> variable.getName().startsWith("CONFAB_"))
                .forEach(variable -> properties.put(propertyOf(variable.getName()), variable.getValue()));
        return properties;
    }

    private static String propertyOf(String variable) {
        return variable.toLowerCase(Locale.ROOT)
                .replaceAll("(confab|tls|labels|history|client)_", "$1.")
                .replace('_', '-');
    }

    private String variable(String name) {
        return pod().getSpec().getContainers().get(0).getEnv().stream()
                .filter(variable -> variable.getName().equals(name))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    private static void flatten(String name, Object value, Map<String, String> properties) {
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, inner) -> flatten((name.isEmpty() ? "" : name + ".") + key, inner, properties));
        } else {
            properties.put(name, value.toString());
        }
    }
}
