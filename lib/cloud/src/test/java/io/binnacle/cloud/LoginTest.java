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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logins against imitations of the providers' services. Every metadata address is set to one that records requests. */
final class LoginTest {
    private static final String AWS_METADATA_PROPERTY = "aws.ec2MetadataServiceEndpoint";
    private static final String AWS_DEFAULTS_PROPERTY = "aws.defaultsMode";

    private StoreSetup setup;
    private Gateway server;
    private Gateway metadata;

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
        setup.variables.put("GCE_METADATA_HOST", "127.0.0.1:" + metadata.port());
        setup.variables.put("AZURE_POD_IDENTITY_AUTHORITY_HOST", metadata.url());
        setup.variables.put("AWS_REGION", "eu-test-1");
        setup.variables.put("AZURE_STORAGE_ACCOUNT", "account");
        System.setProperty(AWS_METADATA_PROPERTY, metadata.url());
        System.setProperty(AWS_DEFAULTS_PROPERTY, "auto"); // would make the SDK ask the machine for its region
    }

    @AfterEach
    void onlyTheMachineLoginAskedTheMetadataService() throws IOException {
        System.clearProperty(AWS_DEFAULTS_PROPERTY);
        System.clearProperty(AWS_METADATA_PROPERTY);
        setup.close();
        assertThat(!metadata.requests.isEmpty()).isEqualTo(setup.machineLogin);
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
        assertThatThrownBy(() -> open(provider))
                .isInstanceOf(IOException.class)
                .message()
                .containsAnyOf("credentials", "missing environment variable");
        assertThat(server.requests).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"S3", "GCS", "ABS"})
    void theMachineLogsInWhenItIsNamed(Provider provider) throws IOException {
        setup.machineLogin = true;
        Gateway proxy = setup.gateway((request, client) -> Gateway.reply(403, ""));
        setup.variables.put("HTTP_PROXY", proxy.url());
        assertThat(authorization(open(provider))).contains("machine");
        assertThat(proxy.requests).isEmpty();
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

    private void assertExchangesEachToken(Provider provider, Gateway service, String file) throws IOException {
        setup.write(file, "first-identity");
        ObjectStore store = open(provider);
        assertThat(List.of(authorization(store), authorization(store))).allMatch(sent -> sent.contains("granted1"));
        setup.write(file, "second-identity");
        setup.now.set(Instant.now().plusSeconds(3000));
        assertThat(authorization(store)).contains("granted2");
        assertThat(service.requests.getFirst().body().toUtf8()).contains("=first-identity");
        assertThat(service.requests.getLast().body().toUtf8()).contains("=second-identity");
    }

    @Test
    void amazonTakesAWebIdentity() throws IOException {
        var count = new AtomicInteger();
        Gateway sts = setup.gateway((request, client) -> Gateway.reply(
                200, """
                    <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                    <AccessKeyId>granted%d</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>
                    <Expiration>%s</Expiration>
                    </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                    """.formatted(count.incrementAndGet(), setup.now.get().plusSeconds(3600))));
        setup.variables.put("AWS_ENDPOINT_URL_STS", sts.url());
        setup.credentials("AWS", "roleARN=arn:aws:iam::1:role/backup", "region=eu-test-1");
        assertExchangesEachToken(Provider.S3, sts, "AWS/token");
    }

    @Test
    void azureTakesAWorkloadIdentity() throws IOException {
        Gateway service = setup.gateway(StoreSetup.grants());
        setup.variables.putAll(Map.of("AZURE_AUTHORITY_HOST", service.url(), "AZURE_FEDERATED_TOKEN_FILE", "token"));
        setup.variables.putAll(Map.of("AZURE_CLIENT_ID", "client", "AZURE_TENANT_ID", "tenant"));
        assertExchangesEachToken(Provider.ABS, service, "token");
        assertThat(service.requests.getFirst().target()).isEqualTo("/tenant/oauth2/v2.0/token");
    }

    @Test
    void googleTakesAWorkloadIdentityOnlyFromAFile() throws Exception {
        Gateway service = setup.secureGateway(StoreSetup.grants());
        setup.externalAccount(service, "{\"file\":\"" + setup.folder.resolve("token") + "\"}");
        assertExchangesEachToken(Provider.GCS, service, "token");
        setup.externalAccount(service, "{\"url\":\"" + metadata.url() + "\"}");
        assertThatThrownBy(() -> open(Provider.GCS)).hasMessageContaining("credential_source must name a file");
    }

    @Test
    void azureTakesAClientSecretOrASignature() throws IOException {
        Gateway service = setup.gateway(StoreSetup.grants());
        setup.variables.putAll(Map.of("AZURE_AUTHORITY_HOST", service.url(), "AZURE_CLIENT_SECRET", "a&b"));
        setup.variables.putAll(Map.of("AZURE_CLIENT_ID", "client", "AZURE_TENANT_ID", "tenant"));
        assertThat(authorization(open(Provider.ABS))).isEqualTo("Bearer granted1");
        assertThat(service.requests.getFirst().body().toUtf8()).endsWith("&client_secret=a%26b");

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
        assertThat(service.requests.getFirst().body().toUtf8()).endsWith("&refresh_token=1%2F%2Fr");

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
                .hasMessage("cannot read gcs://bucket/p/a: the login was refused: HTTP 404 unknown [31maccount");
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
