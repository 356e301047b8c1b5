package io.binnacle.cloud.s3;

import io.binnacle.base.Check;
import io.binnacle.cloud.bucket.CloudSettings;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.bucket.Environment;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Completes credentials as Amazon's tools do: from their variables, and then from a profile. */
public final class AwsSettings {
    /** Precedes the names of the values with which a profile's role is assumed. */
    static final String SOURCE = "source.";

    /** The value that holds a profile for the SDK. It may name a program, so no Secret may supply it. */
    public static final String PROFILE_TEXT = "profileText";

    private static final int PROFILES_MAX = 8;

    /** A host without a domain, or with a port. It is unlikely to have DNS names for buckets, so it gets path style. */
    private static final Pattern PLAIN_SERVER = Pattern.compile("(https?://)?([^./:]+|[^/]+:\\d+)(/.*)?");

    private static final Map<String, String> KEYS = Map.of(
            "accessKeyID", "aws_access_key_id",
            "secretAccessKey", "aws_secret_access_key",
            "sessionToken", "aws_session_token");
    private static final Map<String, String> ROLE = Map.of(
            "roleARN", "role_arn",
            "tokenPath", "web_identity_token_file",
            "sessionName", "role_session_name",
            "externalID", "external_id",
            "sourceProfile", "source_profile");

    private final CloudSettings settings;
    private final Environment environment;
    private final boolean ignoresEndpoints;

    /** Reads no file yet. */
    public AwsSettings(CloudSettings settings) {
        this.settings = settings;
        this.environment = settings.environment();
        this.ignoresEndpoints = Boolean.parseBoolean(environment.sharedVariable("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS"));
    }

    /** Fills in missing values. The default profile is read only if the login or the region is still missing. */
    public Credentials complete(Credentials given) throws IOException {
        Credentials found = given.withDefault("region", environment.variable("AWS_REGION", "AWS_DEFAULT_REGION"))
                .withDefault("s3ForcePathStyle", environment.variable("AWS_S3_FORCE_PATH_STYLE"))
                .withDefault("sessionName", environment.variable("AWS_ROLE_SESSION_NAME"))
                .withDefault("caBundle", environment.variable("AWS_CA_BUNDLE"))
                .withDefault("endpoint", endpointVariable("S3"))
                .withDefault("stsEndpoint", endpointVariable("STS"));
        if (settings.machineLogin()) { // the pod is the same for all of its stores
            found = found.withDefault("roleARN", environment.sharedVariable("AWS_ROLE_ARN"))
                    .withDefault("tokenPath", environment.sharedVariable("AWS_WEB_IDENTITY_TOKEN_FILE"));
        }
        boolean hasLogin = settings.machineLogin() || hasLogin(found);
        boolean named = !environment
                .variable("AWS_PROFILE", "AWS_DEFAULT_PROFILE", "AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE")
                .isEmpty();
        if (named || (environment.role().isEmpty() && !(hasLogin && found.has("region")))) {
            found = found.withDefaults(profile(hasLogin));
        }
        String endpoint = settings.endpointOr(found.get("endpoint", ""));
        return PLAIN_SERVER.matcher(endpoint).matches() ? found.withDefault("s3ForcePathStyle", "true") : found;
    }

    /** Whether there is at least a part of a login. */
    public static boolean hasLogin(Credentials credentials) {
        return List.of("accessKeyID", "secretAccessKey", "roleARN", PROFILE_TEXT).stream()
                .anyMatch(credentials::has);
    }

    private String endpointVariable(String service) {
        return ignoresEndpoints ? "" : environment.sharedVariable("AWS_ENDPOINT_URL_" + service, "AWS_ENDPOINT_URL");
    }

    private Credentials profile(boolean hasLogin) throws IOException {
        String named = environment.variable("AWS_PROFILE", "AWS_DEFAULT_PROFILE");
        String name = named.isEmpty() ? "default" : named;
        AwsFile config = file("AWS_CONFIG_FILE", ".aws/config");
        AwsFile keys = file("AWS_SHARED_CREDENTIALS_FILE", ".aws/credentials");
        Map<String, String> properties = properties(config, keys, name);
        Map<String, String> values = new HashMap<>();
        if (!hasLogin && (!named.isEmpty() || !properties.isEmpty())) addLogin(config, keys, name, "", values);
        if (!hasLogin && !hasLogin(new Credentials(name, values))) {
            keys.requireUnderstood();
            config.requireUnderstood();
        }
        values.put("region", properties.getOrDefault("region", ""));
        values.put("caBundle", properties.getOrDefault("ca_bundle", ""));
        String style = properties.getOrDefault("s3.addressing_style", "auto");
        if (!style.equals("auto")) values.put("s3ForcePathStyle", Boolean.toString(style.equals("path")));
        if (!ignoresEndpoints && !Boolean.parseBoolean(properties.get("ignore_configured_endpoint_urls"))) {
            Map<String, String> services = config.section("services " + properties.getOrDefault("services", ""));
            String common = properties.getOrDefault("endpoint_url", "");
            values.put("endpoint", services.getOrDefault("s3.endpoint_url", common));
            values.put("stsEndpoint", services.getOrDefault("sts.endpoint_url", common));
        }
        return new Credentials("the AWS profile " + name, values);
    }

    private static Map<String, String> properties(AwsFile config, AwsFile keys, String name) {
        boolean bare =
                name.equals("default") && config.section("profile default").isEmpty();
        Map<String, String> properties = new HashMap<>(config.section(bare ? name : "profile " + name));
        properties.putAll(keys.section(name));
        return properties;
    }

    private static void addLogin(AwsFile config, AwsFile keys, String name, String at, Map<String, String> values)
            throws IOException {
        Map<String, String> properties = properties(config, keys, name);
        String flaw = "the AWS profile " + name;
        if (properties.isEmpty()) throw new IOException(flaw + " is in neither the config nor the credentials file");
        if (at.length() == PROFILES_MAX * SOURCE.length()) throw new IOException(flaw + " is among its own sources");
        boolean hasKeys = properties.containsKey("aws_access_key_id");
        boolean hasRole = properties.containsKey("role_arn");
        if (hasRole && properties.containsKey("credential_source")) {
            throw new IOException(flaw + " has a credential_source, which is not supported; give it a source_profile");
        }
        // A source is taken for its keys, so a profile with keys can be its own.
        boolean assumes = hasRole && properties.containsKey("source_profile") && (at.isEmpty() || !hasKeys);
        ROLE.forEach((value, property) -> values.put(at + value, properties.getOrDefault(property, "")));
        if (assumes) {
            addLogin(config, keys, Check.present(properties.get("source_profile")), at + SOURCE, values);
            return;
        }
        values.remove(at + "sourceProfile");
        KEYS.forEach((value, property) -> values.put(at + value, properties.getOrDefault(property, "")));
        String own = text(properties);
        String session = properties.getOrDefault("sso_session", "");
        String shared = text(config.section("sso-session " + session));
        if (own.isEmpty()) return;
        values.put(at + PROFILE_TEXT, "[default]\n" + own + "[sso-session " + session + "]\n" + shared);
    }

    /** The settings of single sign-on or of a program, in the form that the SDK reads. */
    private static String text(Map<String, String> properties) {
        return properties.keySet().stream()
                .filter(name -> name.startsWith("sso_") || name.equals("credential_process"))
                .sorted()
                .map(name -> name + " = " + properties.get(name) + "\n")
                .collect(Collectors.joining());
    }

    private AwsFile file(String variable, String usual) throws IOException {
        String named = environment.sharedVariable(variable);
        return new AwsFile(environment.directory().resolve(named.isEmpty() ? environment.inHome(usual) : named));
    }
}
