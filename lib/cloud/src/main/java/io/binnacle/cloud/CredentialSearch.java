package io.binnacle.cloud;

import static java.util.Map.entry;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.base.Bytes;
import io.binnacle.base.FileFault;
import io.binnacle.base.TextFile;
import io.binnacle.cloud.bucket.CloudSettings;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.bucket.Environment;
import io.binnacle.cloud.s3.AwsSettings;
import io.binnacle.tls.PemFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a provider's credentials: in the file or directory that a variable names, or else where the provider's own
 * tools look. It asks no service.
 */
final class CredentialSearch {
    private static final int CUSTOMER_KEY_BYTES = 32;
    private static final Pattern ALIBABA_REGION = Pattern.compile("oss-([a-z0-9-]+?)(?:-internal)?\\.");
    private static final Pattern AZURE_ACCOUNT = Pattern.compile("https://([a-z0-9]+)\\.blob\\.");
    private static final String OR_VARIABLES = ", or the provider's usual variables";
    private static final String OR_MACHINE = OR_VARIABLES + ", or give --store-login machine";

    /** Files that have no variable. */
    private static final Set<String> OPTION_FILES = Set.of(
            "trustedCaCert",
            "insecureSkipVerify",
            "disableSSL",
            "sseCustomerKey",
            "sseCustomerAlgorithm",
            "domain",
            "apiVersion");

    // Each table maps the name of a file, or of a JSON field, to the variables with the same meaning.
    private static final Map<String, String> AWS = Map.of(
            "accessKeyID", "AWS_ACCESS_KEY_ID AWS_ACCESS_KEY",
            "secretAccessKey", "AWS_SECRET_ACCESS_KEY AWS_SECRET_KEY",
            "sessionToken", "AWS_SESSION_TOKEN",
            "roleARN", "AWS_ROLE_ARN",
            "tokenPath", "AWS_WEB_IDENTITY_TOKEN_FILE");
    private static final Set<String> AWS_FILES = Stream.concat(
                    AWS.keySet().stream(), Stream.of("region", "endpoint", "s3ForcePathStyle"))
            .collect(Collectors.toUnmodifiableSet());
    private static final Map<String, String> ECS = Map.of(
            "endpoint", "ECS_ENDPOINT",
            "accessKeyID", "ECS_ACCESS_KEY_ID",
            "secretAccessKey", "ECS_SECRET_ACCESS_KEY",
            "disableSSL", "ECS_DISABLE_SSL",
            "insecureSkipVerify", "ECS_INSECURE_SKIP_VERIFY");
    private static final Map<String, String> ALICLOUD = Map.of(
            "storageEndpoint", "ALICLOUD_ENDPOINT",
            "accessKeyID", "ALICLOUD_ACCESS_KEY_ID",
            "accessKeySecret", "ALICLOUD_ACCESS_KEY_SECRET");
    private static final Map<String, String> AZURE = Map.of(
            "storageAccount", "AZURE_STORAGE_ACCOUNT AZURE_STORAGE_ACCOUNT_NAME",
            "storageKey", "AZURE_STORAGE_KEY AZURE_STORAGE_ACCOUNT_KEY AZURE_STORAGE_ACCESS_KEY",
            "sasToken", "AZURE_STORAGE_SAS_TOKEN",
            "clientSecret", "AZURE_CLIENT_SECRET",
            "clientID", "AZURE_CLIENT_ID",
            "tenantID", "AZURE_TENANT_ID",
            "tokenPath", "AZURE_FEDERATED_TOKEN_FILE");
    private static final Map<String, String> OPENSTACK = Map.ofEntries(
            entry("authURL", "OS_AUTH_URL"),
            entry("region", "OS_REGION_NAME"),
            entry("domainName", "OS_DOMAIN_NAME"),
            entry("userDomainName", "OS_USER_DOMAIN_NAME"),
            entry("projectDomainName", "OS_PROJECT_DOMAIN_NAME"),
            entry("userDomainID", "OS_USER_DOMAIN_ID"),
            entry("projectDomainID", "OS_PROJECT_DOMAIN_ID"),
            entry("userID", "OS_USER_ID"),
            entry("tenantName", "OS_PROJECT_NAME"),
            entry("tenantID", "OS_PROJECT_ID"),
            entry("username", "OS_USERNAME"),
            entry("password", "OS_PASSWORD"),
            entry("applicationCredentialID", "OS_APPLICATION_CREDENTIAL_ID"),
            entry("applicationCredentialName", "OS_APPLICATION_CREDENTIAL_NAME"),
            entry("applicationCredentialSecret", "OS_APPLICATION_CREDENTIAL_SECRET"));

    private final CloudSettings settings;
    private final Environment environment;

    CredentialSearch(CloudSettings settings) {
        this.settings = settings;
        this.environment = settings.environment();
    }

    /** The result also holds the settings' CA file, so that a change to it is noticed too. */
    Credentials find(Provider provider) throws IOException {
        Credentials found = switch (provider) {
            case S3 -> amazon();
            case ECS -> dell();
            case OCS -> selfHosted(inFiles("OPENSHIFT", AWS_FILES).orElseThrow(() -> none("OPENSHIFT", "")));
            case OSS -> alibaba();
            case GCS -> google();
            case ABS -> azure();
            case SWIFT -> openStack();
        };
        if (found.has("caBundle")) found = withAuthorities(found, found.get("caBundle"), "trustedCaCert");
        if (found.has("trustedCaCert") && !hasCertificate(found.get("trustedCaCert"))) {
            throw found.invalid("trustedCaCert holds no PEM certificate");
        }
        Path authorities = settings.authorities();
        return authorities == null ? found : withAuthorities(found, authorities.toString(), "authorities");
    }

    private Credentials withAuthorities(Credentials found, String file, String name) throws IOException {
        String pem = environment.text(file);
        if (!hasCertificate(pem)) throw new IOException(file + " holds no PEM certificate");
        return found.withDefault(name, pem);
    }

    private static boolean hasCertificate(String pem) {
        return PemFile.labels(Bytes.utf8(pem)).contains("CERTIFICATE");
    }

    private Credentials amazon() throws IOException {
        Optional<Credentials> files = inFiles("AWS", AWS_FILES);
        Credentials found = new AwsSettings(settings).complete(files.orElseGet(() -> inVariables(AWS)));
        if (files.isPresent()) return found;
        if (!AwsSettings.hasLogin(found) && !settings.machineLogin()) throw none("AWS", OR_MACHINE);
        return settings.endpointOr(found.get("endpoint", "")).isEmpty()
                ? found
                : found.withDefault("region", "us-east-1");
    }

    private Credentials azure() throws IOException {
        Optional<Credentials> files = inFiles("AZURE", AZURE.keySet());
        Credentials found = files.orElseGet(this::azureVariables);
        if (found.values().isEmpty() && !settings.machineLogin()) throw none("AZURE", OR_MACHINE);
        boolean hasIdentity = found.has("clientID") || found.has("tokenPath") || found.has("clientSecret");
        if (settings.machineLogin()) {
            found = withAzurePod(found);
        } else if (files.isEmpty() && environment.role().isEmpty() && !hasIdentity) {
            found = found.withDefault("session", "az login");
        }
        found = found.withDefault("authority", environment.variable("AZURE_AUTHORITY_HOST"))
                .withDefault("apiVersion", environment.variable("AZURE_STORAGE_API_VERSION"))
                .withDefault("serviceEndpoint", environment.variable("AZURE_STORAGE_SERVICE_ENDPOINT"));
        Matcher account = AZURE_ACCOUNT.matcher(settings.endpointOr(found.get("serviceEndpoint", "")));
        return account.lookingAt() ? found.withDefault("storageAccount", account.group(1)) : found;
    }

    /** The pod's workload identity, which is the same for all of its stores. */
    private Credentials withAzurePod(Credentials found) {
        String token = environment.sharedVariable("AZURE_FEDERATED_TOKEN_FILE");
        if (token.isEmpty()) return found;
        return found.withDefault("tokenPath", token)
                .withDefault("clientID", environment.sharedVariable("AZURE_CLIENT_ID"))
                .withDefault("tenantID", environment.sharedVariable("AZURE_TENANT_ID"))
                .withDefault("authority", environment.sharedVariable("AZURE_AUTHORITY_HOST"));
    }

    /** A connection string is never mixed with the variables of another account. */
    private Credentials azureVariables() {
        Credentials found = inVariables(AZURE);
        Credentials connection = fromConnectionString(environment.variable("AZURE_STORAGE_CONNECTION_STRING"));
        String account = found.get("storageAccount", "");
        boolean fits = account.isEmpty() || account.equals(connection.get("storageAccount", account));
        return fits ? found.withDefaults(connection) : found;
    }

    private Credentials openStack() throws IOException {
        Credentials found = anywhere("OPENSTACK", OPENSTACK);
        // An id goes before a name, so a leftover variable would lead away from the project that a file names.
        boolean named =
                found.has("tenantName") && !found.get("tenantName").equals(environment.variable("OS_PROJECT_NAME"));
        return (named ? found : found.withDefault("tenantID", environment.variable("OS_TENANT_ID")))
                .withDefault("tenantName", environment.variable("OS_TENANT_NAME"))
                .withDefault("caBundle", environment.variable("OS_CACERT"));
    }

    private Credentials dell() throws IOException {
        Credentials found = inVariables(ECS).withDefault("endpoint", settings.endpoint());
        for (String name : List.of("endpoint", "accessKeyID", "secretAccessKey")) {
            if (!found.has(name)) {
                throw new IOException("missing environment variable " + environment.role() + ECS.get(name));
            }
        }
        return selfHosted(found.withDefault("region", "US-Standard"));
    }

    /** Without an endpoint, the client would take these credentials to Amazon. */
    private Credentials selfHosted(Credentials found) throws IOException {
        if (!found.has("endpoint") && settings.endpoint().isEmpty()) throw found.invalid("endpoint is missing");
        return found.withDefault("s3ForcePathStyle", "true");
    }

    private Credentials alibaba() throws IOException {
        Credentials found = anywhere("ALICLOUD", ALICLOUD).withDefault("storageEndpoint", settings.endpoint());
        String endpoint = found.get("storageEndpoint");
        Matcher region = ALIBABA_REGION.matcher(endpoint);
        return found.withDefault("endpoint", endpoint)
                .withDefault("secretAccessKey", found.get("accessKeySecret"))
                .withDefault("region", region.find() ? region.group(1) : "us-east-1");
    }

    private Credentials google() throws IOException {
        String file = environment.variable("GOOGLE_APPLICATION_CREDENTIALS", "CLOUDSDK_AUTH_CREDENTIAL_FILE_OVERRIDE");
        String endpoint = settings.endpoint().isEmpty() ? googleEndpoint(file) : settings.endpoint();
        Credentials found = inVariables(Map.of("universe_domain", "GOOGLE_CLOUD_UNIVERSE_DOMAIN"))
                .withDefault("serviceEndpoint", endpoint);
        if (endpoint.startsWith("http:")) return found;
        if (settings.machineLogin()) { // only a workload identity comes before the machine's
            Credentials named = file.isEmpty() ? found : inJson(file).withDefaults(found);
            return named.get("type", "").equals("external_account") ? named : found;
        }
        String token = environment.variable("CLOUDSDK_AUTH_ACCESS_TOKEN", "GOOGLE_OAUTH_ACCESS_TOKEN");
        if (file.isEmpty() && !token.isEmpty()) return found.withDefault("accessToken", token);
        if (file.isEmpty() && environment.role().isEmpty()) {
            String folder = environment.variable("CLOUDSDK_CONFIG");
            String name = "/application_default_credentials.json";
            file = folder.isEmpty() ? environment.inHome(".config/gcloud" + name) : folder + name;
        }
        if (file.isEmpty()) throw none("GOOGLE", OR_MACHINE);
        return inJson(file).withDefaults(found);
    }

    private String googleEndpoint(String credentialsFile) throws IOException {
        Path beside = environment.directory().resolve(credentialsFile).resolveSibling("storageAPIEndpoint");
        if (!credentialsFile.isEmpty() && Files.isRegularFile(beside)) return environment.text(beside.toString());
        String emulator = environment.variable("STORAGE_EMULATOR_HOST");
        if (emulator.isEmpty()) return environment.variable("CLOUDSDK_API_ENDPOINT_OVERRIDES_STORAGE");
        return emulator.contains("://") ? emulator : "http://" + emulator;
    }

    private Credentials anywhere(String family, Map<String, String> variables) throws IOException {
        Credentials found = inFiles(family, variables.keySet()).orElseGet(() -> inVariables(variables));
        if (found.values().isEmpty()) throw none(family, OR_VARIABLES);
        return found;
    }

    private IOException none(String family, String alternative) {
        return new IOException("unable to get credentials: set " + environment.role() + family
                + "_APPLICATION_CREDENTIALS" + alternative);
    }

    private Credentials inVariables(Map<String, String> variables) {
        Map<String, String> values = new HashMap<>();
        variables.forEach((name, variable) -> values.put(name, environment.variable(variable.split(" "))));
        return new Credentials("the environment", values);
    }

    private Optional<Credentials> inFiles(String family, Set<String> names) throws IOException {
        String json = environment.variable(family + "_APPLICATION_CREDENTIALS_JSON");
        if (!json.isEmpty()) return Optional.of(inJson(json));
        String directory = environment.variable(family + "_APPLICATION_CREDENTIALS");
        return directory.isEmpty() ? Optional.empty() : Optional.of(inDirectory(directory, names));
    }

    private Credentials inDirectory(String directory, Set<String> names) throws IOException {
        List<Path> files;
        try (Stream<Path> entries = Files.list(environment.directory().resolve(directory))) {
            files = entries.filter(Files::isRegularFile).sorted().toList();
        } catch (FileSystemException e) {
            throw new IOException("cannot list the credentials in " + directory + ": " + FileFault.reason(e), e);
        }
        Map<String, String> values = new HashMap<>();
        for (Path file : files) {
            String name = file.getFileName().toString();
            if (name.endsWith(".json")) return inJson(file.toString());
            if (name.equals("token")) {
                values.put("tokenPath", file.toString());
            } else if (name.equals("sseCustomerKey") && Files.size(file) == CUSTOMER_KEY_BYTES) {
                values.put(name, Base64.getEncoder().encodeToString(Files.readAllBytes(file))); // it may not be text
            } else if (names.contains(name) || OPTION_FILES.contains(name)) {
                values.put(name, environment.text(file.toString()));
            }
        }
        if (values.isEmpty()) throw new IOException(directory + " holds no credential files");
        return new Credentials(directory, values);
    }

    /** The whole text is kept as {@code document}, for a client that parses it itself. */
    private Credentials inJson(String file) throws IOException {
        if (file.startsWith("{")) throw new IOException("a credentials variable must name a file, not hold its JSON");
        String document =
                TextFile.indented(environment.directory().resolve(file)).stripTrailing();
        Map<String, String> values = new HashMap<>();
        try {
            var parser = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
            parser.readValue(document, JsonNode.class)
                    .forEachEntry((name, value) -> values.put(name, value.asText("")));
        } catch (JacksonException e) { // its message may quote a secret
            String place =
                    e.getLocation() == null ? "" : " at line " + e.getLocation().getLineNr();
            throw new IOException(file + " is not valid JSON" + place);
        }
        values.keySet()
                .removeIf(Pattern.compile("(?iu)" + AwsSettings.PROFILE_TEXT).asPredicate());
        values.put("document", document);
        return new Credentials(file, values);
    }

    /** Reads Azure's connection string, {@code Name=value;Name=value}, without the settings of other services. */
    private static Credentials fromConnectionString(String text) {
        Map<String, String> values = new HashMap<>();
        for (String setting : text.split(";", -1)) {
            String[] pair = setting.strip().split("=", 2);
            if (pair.length < 2) continue;
            switch (pair[0].toLowerCase(Locale.ROOT)) {
                case "accountname" -> values.put("storageAccount", pair[1]);
                case "accountkey" -> values.put("storageKey", pair[1]);
                case "sharedaccesssignature" -> values.put("sasToken", pair[1]);
                case "blobendpoint" -> values.put("serviceEndpoint", pair[1]);
                case "endpointsuffix" -> values.put("domain", "blob." + pair[1]);
                default -> {}
            }
        }
        return new Credentials("the connection string", values);
    }
}
