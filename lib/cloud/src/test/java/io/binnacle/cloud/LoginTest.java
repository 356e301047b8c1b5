package io.binnacle.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Check;
import io.binnacle.base.json.Json;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoreContract;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Logins against imitations of the providers' services. Amazon's metadata address is set to one that records requests,
 * and so is the proxy for every other host. The libraries of Google and Azure take their metadata address from the
 * process, so their machine logins are left to the cases.
 */
@Tag("slow")
final class LoginTest {
    private static final String AWS_METADATA_PROPERTY = "aws.ec2MetadataServiceEndpoint";
    private static final String AWS_CONFIG_PROPERTY = "aws.configFile";

    private StoreSetup setup;
    private Gateway server;
    private Gateway metadata;
    private Gateway outside;
    private boolean asksMachine;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        setup = new StoreSetup(folder);
        server = setup.secureGateway((request, client) -> Gateway.reply(200, "<content/>", Gateway.FROM_AZURE));
        metadata = setup.gateway((request, unused) ->
                Gateway.reply(200, request.target().matches(".*(api/token|credentials/)") ? "role" : """
                    {"access_token":"machine","expires_in":"3600",
                     "AccessKeyId":"machine","SecretAccessKey":"s","Token":"t","Expiration":"2999-01-01T00:00:00Z"}
                    """));
        setup.variables.put("AWS_EC2_METADATA_SERVICE_ENDPOINT", metadata.url());
        outside = setup.gateway((request, client) -> Gateway.reply(403, ""));
        setup.variables.putAll(
                Map.of("HTTP_PROXY", outside.url(), "HTTPS_PROXY", outside.url(), "NO_PROXY", "127.0.0.1"));
        setup.variables.put("AWS_REGION", "eu-test-1");
        setup.variables.put("AZURE_STORAGE_ACCOUNT", "account");
        System.setProperty(AWS_METADATA_PROPERTY, metadata.url());
        // This mode would make the SDK ask the machine for its region.
        System.setProperty(
                AWS_CONFIG_PROPERTY,
                setup.write("usual-config", "[default]\ndefaults_mode = auto").toString());
    }

    @AfterEach
    void onlyTheMachineLoginAskedTheMetadataService() throws IOException {
        System.clearProperty(AWS_CONFIG_PROPERTY);
        System.clearProperty(AWS_METADATA_PROPERTY);
        setup.close();
        assertThat(!metadata.requests.isEmpty()).isEqualTo(asksMachine);
        assertThat(outside.requests).isEmpty();
    }

    private ObjectStore open(Provider provider) throws IOException {
        return setup.open(provider, server.url() + "/account", "p");
    }

    private String authorization(ObjectStore store) throws IOException {
        assertThat(StoreContract.text(store, "a")).isEqualTo("<content/>");
        return server.requests.getLast().header("Authorization");
    }

    @ParameterizedTest
    @EnumSource
    void withoutCredentialsNothingIsAsked(Provider provider) {
        setup.variables.remove("AZURE_STORAGE_ACCOUNT");
        assertThatThrownBy(() -> open(provider))
                .isInstanceOf(IOException.class)
                .message()
                .containsAnyOf("credentials", "missing environment variable");
        assertThat(server.requests).isEmpty();
    }

    @Test
    void amazonsMachineLogsInWhenItIsNamed() throws IOException {
        setup.machineLogin = asksMachine = true;
        assertThat(authorization(open(Provider.S3))).contains("machine");
    }

    @Test
    void filesComeBeforeVariablesAndAreReadAgain() throws IOException {
        setup.variables.putAll(Map.of("AWS_ACCESS_KEY_ID", "variable", "AWS_SECRET_ACCESS_KEY", "s"));
        assertThat(authorization(open(Provider.S3))).contains("Credential=variable/");
        setup.credentials("AWS", "accessKeyID=\uFEFFold\r\n", "secretAccessKey=s", "region=eu-test-1\n");
        ObjectStore store = open(Provider.S3);
        assertThat(authorization(store)).contains("Credential=old/");
        setup.credentials("AWS", "accessKeyID=new");
        assertThat(authorization(store)).contains("Credential=new/");
    }

    @Test
    void theCredentialsCanNameAnAuthorityOrTurnTheCheckOff() throws IOException {
        String authority = Files.readString(Check.present(setup.authorities));
        setup.authorities = null;
        setup.credentials("AWS", "accessKeyID=a", "secretAccessKey=s", "region=r");
        ObjectStore store = open(Provider.S3);
        assertThatThrownBy(() -> authorization(store)).hasMessageContaining("is not trusted");
        setup.credentials("AWS", "trustedCaCert=" + authority);
        authorization(store);
        setup.credentials("AWS", "trustedCaCert=", "insecureSkipVerify=true");
        authorization(store);
        assertThat(setup.warnings).singleElement().asString().contains("certificate is not checked");
    }

    /** The service's tokens end within seconds, which the libraries take for a reason to renew them. */
    private void assertExchangesEachToken(Provider provider, Gateway service, String file) throws IOException {
        setup.write(file, "first-identity");
        ObjectStore store = open(provider);
        assertThat(authorization(store)).contains("granted");
        setup.write(file, "second-identity");
        long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (!service.requests.getLast().body().toUtf8().contains("=second-identity")) {
            assertThat(authorization(store)).contains("granted");
            assertThat(System.nanoTime()).isLessThan(endNanos);
        }
        assertThat(service.requests.getFirst().body().toUtf8()).contains("=first-identity");
    }

    /** Sets up an STS that first gives these errors, and then numbered credentials that last so long. */
    private Gateway sts(int seconds, String... errors) throws IOException {
        var count = new AtomicInteger(-errors.length);
        Gateway sts = setup.gateway((request, client) -> {
            int number = count.incrementAndGet();
            if (number <= 0) {
                return Gateway.reply(
                        400, "<ErrorResponse><Error><Code>" + errors[-number] + "</Code></Error></ErrorResponse>");
            }
            return Gateway.reply(200, """
                <%1$sResponse><%1$sResult><Credentials>
                <AccessKeyId>granted%2$d</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>
                <Expiration>%3$s</Expiration></Credentials></%1$sResult></%1$sResponse>
                """.formatted(
                            request.body().toUtf8().split("[=&]", -1)[1],
                            number,
                            Instant.now().plusSeconds(seconds)));
        });
        setup.variables.put("AWS_ENDPOINT_URL_STS", sts.url());
        return sts;
    }

    private void podRole() throws IOException {
        setup.credentials("AWS", "roleARN=arn:aws:iam::1:role/backup", "region=eu-test-1", "token=identity");
    }

    @Test
    void amazonTakesAWebIdentity() throws IOException {
        podRole();
        assertExchangesEachToken(Provider.S3, sts(2), "AWS/token");
    }

    @Test
    void thePodsRoleComesBeforeTheMachinesAndOutlastsPassingErrors() throws IOException {
        setup.machineLogin = true;
        podRole();
        Gateway sts = sts(3600, "IDPCommunicationError", "Throttling");
        ObjectStore store = open(Provider.S3);
        assertThat(List.of(authorization(store), authorization(store))).allMatch(sent -> sent.contains("granted1"));
        assertThat(sts.requests).hasSize(3);
    }

    @Test
    void aTokenServesWhileItsRenewalFails() throws IOException {
        podRole();
        Gateway sts = sts(30);
        ObjectStore store = open(Provider.S3);
        assertThat(authorization(store)).contains("granted");
        sts.close();
        assertThat(authorization(store)).contains("granted");
    }

    @Test
    void aRefusalOfStsIsNotOneOfTheStore() throws IOException {
        podRole();
        sts(3600, "AccessDenied");
        assertThatThrownBy(() -> authorization(open(Provider.S3)))
                .hasMessageContaining("the login failed: HTTP 400 AccessDenied");
        assertThat(setup.warnings).isEmpty();
    }

    @Test
    void aProfileAssumesItsRoleWithWhatAProgramPrints() throws IOException {
        Gateway sts = sts(3600);
        Path keys = setup.write("keys", "{\"Version\":1,\"AccessKeyId\":\"printed\",\"SecretAccessKey\":\"s\"}");
        setup.write("config", """
            [default]
            role_arn = arn:aws:iam::1:role/backup
            external_id = ours
            source_profile = program
            [profile program]
            credential_process = "cat" "%s"
            """.formatted(keys));
        setup.variables.put("AWS_CONFIG_FILE", "config");
        assertThat(authorization(open(Provider.S3))).contains("Credential=granted1/");
        assertThat(sts.requests.getFirst().header("Authorization")).contains("Credential=printed/");
        assertThat(sts.requests.getFirst().body().toUtf8()).contains("ExternalId=ours");

        setup.write("keys", "{\"SecretAccessKey\": hush}");
        assertThatThrownBy(() -> authorization(open(Provider.S3)))
                .hasMessageContaining("the login failed")
                .hasMessageNotContaining("hush");
    }

    @Test
    void singleSignOnDoesNotAskTheMachineForItsRegion() throws IOException {
        setup.write("config", """
            [default]
            sso_start_url = https://never-signed-in.invalid
            sso_region = eu-test-1
            sso_account_id = 1
            sso_role_name = backup
            """);
        setup.variables.put("AWS_CONFIG_FILE", "config");
        // The SDK has built its client by the time it misses the session's token.
        assertThatThrownBy(() -> authorization(open(Provider.S3)))
                .hasMessageContainingAll("the login failed", "SSO session");
        assertThat(metadata.requests).isEmpty();
    }

    @Test
    void aProgramThatHangsFailsTheLoginAndIsNotStartedAgain() throws IOException {
        Path hold = setup.write("hold", "");
        Path starts = setup.write("starts", "");
        Path program =
                setup.write("program", "echo >>'%s'; while [ -e '%s' ]; do sleep 1; done".formatted(starts, hold));
        setup.write("config", "[default]\ncredential_process = sh " + program);
        setup.variables.put("AWS_CONFIG_FILE", "config");
        setup.timeout = Duration.ofMillis(300);
        ObjectStore store = open(Provider.S3);
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> authorization(store)).hasMessageContaining("has not ended after 300ms");
        }
        assertThat(Files.size(starts)).isLessThan(2);
        Files.delete(hold);
    }

    private Gateway entra(Gateway.Handler handler, String variable, String value) throws Exception {
        Gateway service = setup.secureGateway(handler);
        setup.variables.putAll(Map.of("AZURE_AUTHORITY_HOST", service.url(), variable, value));
        setup.variables.putAll(Map.of("AZURE_CLIENT_ID", "client", "AZURE_TENANT_ID", "tenant"));
        return service;
    }

    @Test
    void azureTakesAWorkloadIdentity() throws Exception {
        Gateway service = entra(StoreSetup.grants(2), "AZURE_FEDERATED_TOKEN_FILE", "token");
        assertExchangesEachToken(Provider.ABS, service, "token");
        assertThat(service.requests.getFirst().target()).isEqualTo("/tenant/oauth2/v2.0/token");
    }

    @ParameterizedTest
    @EnumSource(names = {"GCS", "ABS"})
    void aRejectedTokenIsReplacedAndALoginOutlastsAPassingError(Provider provider) throws Exception {
        Gateway.Handler grants = StoreSetup.grants();
        var failed = new AtomicBoolean();
        Gateway service = entra(
                (request, client) -> failed.getAndSet(true) ? grants.respond(request, client) : Gateway.reply(503, ""),
                "AZURE_CLIENT_SECRET",
                "s");
        setup.serviceAccount(service);
        server = setup.secureGateway((request, client) -> Gateway.reply(
                request.header("Authorization").endsWith("granted1") ? 401 : 200, "<content/>", Gateway.FROM_AZURE));
        assertThat(authorization(open(provider))).isEqualTo("Bearer granted2");
    }

    @Test
    void anAccountOfAnotherUniverseSignsItsOwnTokenAndUsesItsHost() throws Exception {
        Gateway service = setup.gateway(StoreSetup.grants());
        setup.serviceAccount(service);
        String account = Files.readString(setup.folder.resolve("google.json"));
        setup.write("google.json", account.replace("{", "{\"universe_domain\":\"other.invalid\","));
        assertThat(authorization(open(Provider.GCS))).matches("Bearer [^.]+\\.[^.]+\\.[^.]+");
        assertThat(service.requests).isEmpty();
        assertThatThrownBy(() -> setup.open(Provider.GCS, "", "p").list("", "")).isInstanceOf(IOException.class);
        assertThat(outside.requests.getFirst().target()).isEqualTo("storage.other.invalid:443");
        outside.requests.clear();
    }

    @Test
    void googleTakesAWorkloadIdentityButFromAnAddressOnlyWithTheFlag() throws Exception {
        Gateway service = setup.secureGateway(StoreSetup.grants(2));
        setup.externalAccount(service, "{\"file\":\"" + setup.folder.resolve("token") + "\"}");
        assertExchangesEachToken(Provider.GCS, service, "token");
        setup.externalAccount(service, "{\"url\":\"" + metadata.url() + "\"}");
        assertThatThrownBy(() -> open(Provider.GCS)).hasMessageContaining("give --store-login machine");
    }

    @Test
    void azureTakesAClientSecretOrASignature() throws Exception {
        Gateway service = entra(StoreSetup.grants(), "AZURE_CLIENT_SECRET", "a&b");
        assertThat(authorization(open(Provider.ABS))).isEqualTo("Bearer granted1");
        assertThat(service.requests.getFirst().body().toUtf8()).contains("client_secret=a%26b");

        setup.variables.put("AZURE_STORAGE_SAS_TOKEN", "?sp=r&sig=a%2Bb");
        assertThat(authorization(open(Provider.ABS))).isEmpty();
        assertThat(server.requests.getLast().target()).endsWith("?sp=r&sig=a%2Bb");
    }

    @Test
    void googleTakesTheLoginOrTheTokenOfGcloud() throws IOException {
        Gateway service = setup.gateway(StoreSetup.grants());
        setup.variables.put("HOME", "home");
        setup.write("home/.config/gcloud/application_default_credentials.json", """
            {"type":"authorized_user","client_id":"i","client_secret":"s","refresh_token":"1//r","token_uri":"%s"}
            """.formatted(service.url()));
        assertThat(authorization(open(Provider.GCS))).isEqualTo("Bearer granted1");
        assertThat(service.requests.getFirst().body().toUtf8()).contains("refresh_token=1%2F%2Fr");

        setup.variables.put("CLOUDSDK_AUTH_ACCESS_TOKEN", "printed");
        assertThat(authorization(open(Provider.GCS))).isEqualTo("Bearer printed");
    }

    @Test
    void keystoneTakesADomainByItsId() throws IOException {
        Gateway keystone = setup.keystone(server.url());
        setup.credentials("OPENSTACK", "userDomainID=4711");
        authorization(setup.open(Provider.SWIFT, "", "p"));
        assertThat(keystone.requests.getLast().body().toUtf8())
                .contains("\"user\",\"domain\":{\"id\":\"4711\"}", "\"project\",\"domain\":{\"name\":\"domain\"}");
    }

    @Test
    void aRefusedLoginIsNotAMissingObject() throws Exception {
        setup.serviceAccount(setup.gateway((request, client) -> Gateway.reply(404, "unknown \u001b[31maccount")));
        ObjectStore store = open(Provider.GCS);
        assertThatThrownBy(() -> authorization(store))
                .isInstanceOf(AccessDeniedException.class)
                .hasMessageStartingWith("cannot read gcs://bucket/p/a: the login failed: ")
                .hasMessageContainingAll("404", "unknown [31maccount");
        setup.serviceAccount(setup.gateway(StoreSetup.grants()));
        assertThat(authorization(store)).isEqualTo("Bearer granted1");
    }

    @Test
    void keystoneNamesTheStoreAndReplacesARevokedToken() throws IOException {
        Gateway swift = setup.gateway((request, unused) ->
                Gateway.reply(request.header("X-Auth-Token").equals("granted1") ? 401 : 200, "x"));
        Gateway keystone = setup.keystone(swift.url() + "/v1/AUTH_project");
        ObjectStore store = setup.open(Provider.SWIFT, "", "p");
        assertThat(StoreContract.text(store, "a")).isEqualTo("x");
        assertThat(swift.requests.getLast().target()).isEqualTo("/v1/AUTH_project/bucket/p/a");
        assertThat(keystone.requests)
                .hasSize(2)
                .allMatch(request -> request.target().equals("/v3/auth/tokens"));
        assertThat(identity(keystone)
                        .get("password")
                        .get("user")
                        .get("password")
                        .text())
                .isEqualTo("pass\"word");

        setup.credentials("OPENSTACK", "applicationCredentialName=backup", "applicationCredentialSecret=secret");
        assertThat(StoreContract.text(store, "a")).isEqualTo("x");
        assertThat(identity(keystone).get("application_credential").fields())
                .containsOnlyKeys("name", "user", "secret");
    }

    private static Json identity(Gateway keystone) throws IOException {
        return Json.parse(keystone.requests.getLast().body()).get("auth").get("identity");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "c.json={\"secretAccessKey\": hush}",
                "region=hush/hush",
                "sseCustomerKey=hush",
                "trustedCaCert=hush",
                "s3ForcePathStyle=hush",
                "sessionToken=hush\u0001hush"
            })
    void aDamagedFileIsReportedWithoutItsContent(String file) throws IOException {
        setup.credentials("AWS", "accessKeyID=a", "secretAccessKey=s", "region=r", file);
        assertThatThrownBy(() -> authorization(open(Provider.S3)))
                .isInstanceOf(IOException.class)
                .hasMessageNotContaining("hush");
    }
}
