package io.binnacle.cloud.s3;

import io.binnacle.cloud.bucket.CloudSettings;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.bucket.Environment;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Completes credentials as Amazon's tools do: from their variables, and then from a profile. */
public final class AwsSettings {

    /** A host without a domain, or with a port. It is unlikely to have DNS names for buckets, so it gets path style. */
    private static final Pattern PLAIN_SERVER = Pattern.compile("(https?://)?([^./:]+|[^/]+:\\d+)(/.*)?");

    private static final Map<String, String> LOGIN = Map.of(
            "accessKeyID", "aws_access_key_id",
            "secretAccessKey", "aws_secret_access_key",
            "sessionToken", "aws_session_token",
            "roleARN", "role_arn",
            "tokenPath", "web_identity_token_file",
            "sessionName", "role_session_name");
    private static final List<String> OTHER_LOGINS =
            List.of("source_profile", "credential_source", "credential_process", "sso_session", "sso_start_url");

    private final CloudSettings settings;
    private final Environment environment;
    private final boolean ignoresEndpoints;

    /** Reads no file yet. */
    public AwsSettings(CloudSettings settings) {
        this.settings = settings;
        this.environment = settings.environment();
        this.ignoresEndpoints = environment
                .sharedVariable("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS")
                .equalsIgnoreCase("true");
    }

    /** Fills in missing values. The default profile is read only if the login or the region is still missing. */
    public Credentials complete(Credentials given) throws IOException {
        Credentials found = given.withDefault("region", environment.variable("AWS_REGION", "AWS_DEFAULT_REGION"))
                .withDefault("s3ForcePathStyle", environment.variable("AWS_S3_FORCE_PATH_STYLE"))
                .withDefault("sessionName", environment.variable("AWS_ROLE_SESSION_NAME"))
                .withDefault("caBundle", environment.variable("AWS_CA_BUNDLE"))
                .withDefault("endpoint", endpointVariable("S3"))
                .withDefault("stsEndpoint", endpointVariable("STS"));
        boolean hasLogin = settings.machineLogin() || hasLogin(found);
        boolean named = !environment
                .variable("AWS_PROFILE", "AWS_DEFAULT_PROFILE", "AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE")
                .isEmpty();
        if (named || (environment.role().isEmpty() && !(hasLogin && found.has("region")))) {
            found = found.withDefaults(profile(hasLogin));
        }
        String endpoint = settings.endpoint().isEmpty() ? found.get("endpoint", "") : settings.endpoint();
        return PLAIN_SERVER.matcher(endpoint).matches() ? found.withDefault("s3ForcePathStyle", "true") : found;
    }

    /** Whether there is at least a part of a login. */
    public static boolean hasLogin(Credentials credentials) {
        return List.of("accessKeyID", "secretAccessKey", "roleARN").stream().anyMatch(credentials::has);
    }

    private String endpointVariable(String service) {
        return ignoresEndpoints ? "" : environment.sharedVariable("AWS_ENDPOINT_URL_" + service, "AWS_ENDPOINT_URL");
    }

    private Credentials profile(boolean hasLogin) throws IOException {
        String named = environment.variable("AWS_PROFILE", "AWS_DEFAULT_PROFILE");
        String name = named.isEmpty() ? "default" : named;
        AwsFile config = file("AWS_CONFIG_FILE", ".aws/config");
        AwsFile keys = file("AWS_SHARED_CREDENTIALS_FILE", ".aws/credentials");
        Optional<Map<String, String>> configured = config.section("profile " + name);
        if (configured.isEmpty() && name.equals("default")) configured = config.section(name);
        if (configured.isEmpty() && keys.section(name).isEmpty() && !named.isEmpty() && !hasLogin) {
            throw new IOException("the AWS profile " + name + " is in neither the config nor the credentials file");
        }
        Map<String, String> properties = new HashMap<>(configured.orElse(Map.of()));
        keys.section(name).ifPresent(properties::putAll);
        Map<String, String> values = new HashMap<>();
        if (!hasLogin) {
            boolean hasKeys =
                    properties.containsKey("aws_access_key_id") && properties.containsKey("aws_secret_access_key");
            boolean hasRole = properties.containsKey("role_arn");
            if ((hasRole || !hasKeys) && OTHER_LOGINS.stream().anyMatch(properties::containsKey)) {
                throw new IOException("the AWS profile " + name + " has neither keys nor a web identity of its own: set"
                        + " the variables that \"aws configure export-credentials --format env\" prints");
            }
            if (!hasKeys && !hasRole) {
                keys.requireUnderstood();
                config.requireUnderstood();
            }
            LOGIN.forEach((value, property) -> values.put(value, properties.getOrDefault(property, "")));
        }
        values.put("region", properties.getOrDefault("region", ""));
        values.put("caBundle", properties.getOrDefault("ca_bundle", ""));
        String style = properties.getOrDefault("s3.addressing_style", "auto");
        if (!style.equals("auto")) values.put("s3ForcePathStyle", Boolean.toString(style.equals("path")));
        if (!ignoresEndpoints && !"true".equalsIgnoreCase(properties.get("ignore_configured_endpoint_urls"))) {
            Map<String, String> services = config.section("services " + properties.getOrDefault("services", ""))
                    .orElse(Map.of());
            String common = properties.getOrDefault("endpoint_url", "");
            values.put("endpoint", services.getOrDefault("s3.endpoint_url", common));
            values.put("stsEndpoint", services.getOrDefault("sts.endpoint_url", common));
        }
        return new Credentials("the AWS profile " + name, values);
    }

    private AwsFile file(String variable, String usual) throws IOException {
        String named = environment.sharedVariable(variable);
        return new AwsFile(environment.directory().resolve(named.isEmpty() ? environment.inHome(usual) : named));
    }
}
