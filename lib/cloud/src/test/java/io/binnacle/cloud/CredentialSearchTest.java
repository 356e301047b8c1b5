package io.binnacle.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cloud.bucket.CloudSettings;
import io.binnacle.cloud.bucket.Credentials;
import io.binnacle.cloud.bucket.Environment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which values win. No client is built, so nothing is sent. */
final class CredentialSearchTest {
    private final StoreSetup files;

    CredentialSearchTest(@TempDir Path folder) throws IOException {
        files = new StoreSetup(folder);
        files.write("secret/accessKeyID", "mounted");
        files.write("google/key.json", "{}");
        files.write("google/storageAPIEndpoint", "https://beside\n");
        files.write("home/.aws/credentials", """
            [default]
            aws_access_key_id = usual
            aws_session_token = usual
            [other]
            aws_access_key_id = other
            """);
        files.write("home/.aws/config", """
            [default]
            region = usual
            endpoint_url = https://usual.example
            [profile other]
            endpoint_url = https://common.example
            services = own
            s3 =
              addressing_style = path
            [services own]
            s3 =
              endpoint_url = https://own.example
            [profile assumed]
            role_arn = arn
            source_profile = default
            [profile circle]
            role_arn = arn
            source_profile = circle
            [profile machine]
            role_arn = arn
            credential_source = Ec2InstanceMetadata
            """);
    }

    private Credentials find(Provider provider, String role, String assignments) throws IOException {
        Map<String, String> variables = new HashMap<>();
        for (String assignment : assignments.split(" +", -1)) {
            String[] pair = assignment.split("=", 2);
            variables.put(pair[0], pair[1]);
        }
        var environment = new Environment(variables, role, files.folder, files.warnings::add);
        return new CredentialSearch(new CloudSettings("b", "", "", null, false, Duration.ZERO, 0, false, environment))
                .find(provider);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        AWS_ACCESS_KEY_ID=k AWS_ENDPOINT_URL=all AWS_ENDPOINT_URL_S3=s3        | endpoint         | s3
        AWS_ACCESS_KEY_ID=k AWS_ENDPOINT_URL=all AWS_ENDPOINT_URL_S3=s3        | stsEndpoint      | all
        AWS_APPLICATION_CREDENTIALS=secret AWS_ENDPOINT_URL=all                | endpoint         | all
        AWS_APPLICATION_CREDENTIALS=secret AWS_REGION=r                        | region           | r
        HOME=home AWS_ENDPOINT_URL=a AWS_IGNORE_CONFIGURED_ENDPOINT_URLS=true  | endpoint         | none
        AWS_ACCESS_KEY_ID=k AWS_ENDPOINT_URL=http://minio.svc:9000             | s3ForcePathStyle | true
        AWS_ACCESS_KEY_ID=k AWS_ENDPOINT_URL=https://s3.example.com            | s3ForcePathStyle | none
        AWS_ACCESS_KEY_ID=k AWS_ENDPOINT_URL=https://s3.example.com            | region           | us-east-1
        AWS_ACCESS_KEY_ID=k                                                    | region           | none
        HOME=home                                                              | accessKeyID      | usual
        HOME=home AWS_ACCESS_KEY_ID=k                                          | region           | usual
        HOME=home AWS_ACCESS_KEY_ID=k                                          | sessionToken     | none
        HOME=home AWS_ACCESS_KEY_ID=k AWS_REGION=r                             | endpoint         | none
        HOME=home AWS_PROFILE=other                                            | endpoint         | https://own.example
        HOME=home AWS_PROFILE=other                                            | s3ForcePathStyle | true
        AWS_SHARED_CREDENTIALS_FILE=home/.aws/credentials AWS_PROFILE=other    | accessKeyID      | other
        HOME=home AWS_PROFILE=assumed                                          | source.accessKeyID | usual
        AWS_ACCESS_KEY=v                                                       | accessKeyID      | v
        AWS_ACCESS_KEY=old AWS_ACCESS_KEY_ID=v                                 | accessKeyID      | v
        AWS_ACCESS_KEY=k AWS_SECRET_KEY=v                                      | secretAccessKey  | v
        """)
    void amazonsSettingsAreObeyed(String variables, String name, String value) throws IOException {
        assertThat(find(Provider.S3, "", variables).get(name, "none")).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GCS | STORAGE_EMULATOR_HOST=host:1                                        | serviceEndpoint | http://host:1
        GCS | CLOUDSDK_API_ENDPOINT_OVERRIDES_STORAGE=http://host                 | serviceEndpoint | http://host
        GCS | GOOGLE_APPLICATION_CREDENTIALS=google/key.json                      | serviceEndpoint | https://beside
        ABS | AZURE_STORAGE_CONNECTION_STRING=AccountName=a;AccountKey=k==;       | storageKey      | k==
        ABS | AZURE_STORAGE_CONNECTION_STRING=AccountName=a;EndpointSuffix=cn     | domain          | blob.cn
        ABS | AZURE_STORAGE_CONNECTION_STRING=BlobEndpoint=https://a.blob.x       | storageAccount  | a
        ABS | AZURE_STORAGE_ACCOUNT=b AZURE_STORAGE_CONNECTION_STRING=AccountName=a;AccountKey=k | storageKey | none
        ABS | AZURE_STORAGE_ACCOUNT_NAME=a AZURE_STORAGE_ACCOUNT_KEY=k            | storageKey      | k
        ABS | AZURE_STORAGE_KEY=k AZURE_STORAGE_SERVICE_ENDPOINT=http://host/a    | serviceEndpoint | http://host/a
        SWIFT | OS_AUTH_URL=u OS_PROJECT_NAME=p OS_TENANT_ID=v                    | tenantID        | v
        """)
    void theOtherProvidersSettingsAreObeyed(Provider provider, String variables, String name, String value)
            throws IOException {
        assertThat(find(provider, "", variables).get(name, "none")).isEqualTo(value);
    }

    @Test
    void aSecondStoreHasAProfileOnlyByName() throws IOException {
        assertThatThrownBy(() -> find(Provider.S3, "SECONDARY_", "HOME=home AWS_PROFILE=other"))
                .hasMessageContaining("set SECONDARY_AWS_APPLICATION_CREDENTIALS");
        assertThat(find(Provider.S3, "SECONDARY_", "HOME=home SECONDARY_AWS_PROFILE=other")
                        .get("accessKeyID"))
                .isEqualTo("other");
    }

    @ParameterizedTest
    @CsvSource({"typo, is in neither", "circle, among its own sources", "machine, has a credential_source"})
    void aProfileThatCannotLogInIsRefused(String profile, String error) {
        assertThatThrownBy(() -> find(Provider.S3, "", "HOME=home AWS_PROFILE=" + profile))
                .hasMessageContaining(error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        AWS_APPLICATION_CREDENTIALS_JSON | /{/"a": hush,/"b": 1/} | line 3
        AWS_APPLICATION_CREDENTIALS_JSON | {/"a": "hush"/         | line 2
        AWS_APPLICATION_CREDENTIALS_JSON | {/}//hush/hush         | line 4
        AWS_SHARED_CREDENTIALS_FILE      | [default]/hush/a = b   | line 2
        AWS_SHARED_CREDENTIALS_FILE      | [default]/role_arn = a/[hush | line 3
        AWS_SHARED_CREDENTIALS_FILE      | aws_access_key_id = hush | line 1
        """)
    void aBrokenFileIsNamedWithItsLineButNotQuoted(String variable, String lines, String place) throws IOException {
        files.write("broken", lines.replace('/', '\n'));
        assertThatThrownBy(() -> find(Provider.S3, "", variable + "=broken"))
                .hasMessageEndingWith(place)
                .hasMessageNotContaining("hush");
    }

    @Test
    void aSecretCannotNameAProgram() throws IOException {
        files.write("typed", "{\"PROFILETEXT\": \"[default]\", \"region\": \"r\"}");
        assertThat(find(Provider.S3, "", "AWS_APPLICATION_CREDENTIALS_JSON=typed")
                        .has("profileText"))
                .isFalse();
    }

    @Test
    void aLeftoverTenantIdDoesNotOverrideTheProjectOfAFile() throws IOException {
        files.write("swift", "{\"authURL\": \"u\", \"tenantName\": \"mine\"}");
        assertThat(find(Provider.SWIFT, "", "OPENSTACK_APPLICATION_CREDENTIALS_JSON=swift OS_TENANT_ID=other")
                        .has("tenantID"))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[default]\nAWS_ACCESS_KEY_ID=k\nAws_Secret_Access_Key=%s",
                "\uFEFF[default]\r\naws_access_key_id = k \r\naws_secret_access_key = %s\r\n",
                "[default]\naws_access_key_id:\u00A0k\naws_secret_access_key:%s",
                "[default]\naws_access_key_id = \"k\" # mine\naws_secret_access_key = '%s'\t; old",
                "; a\n [ default ]# b\n aws_access_key_id=k\n #aws_access_key_id=c\n\taws_secret_access_key=%s",
                "[default]\naws_access_key_id=old\naws_secret_access_key=%s\n[b]\n[default]\naws_access_key_id=k",
                "a = b\n[default]\naws_access_key_id = k\nfrom the wiki\naws_secret_access_key = %s",
                "[default]\naws_access_key_id=k\ns3=\n aws_access_key_id=nested\naws_secret_access_key=%s",
                "[default]\ncredential_process = unused\naws_access_key_id = k\naws_secret_access_key = %s"
            })
    void amazonsFilesAreReadInTheFormsThatItsSdkForGoTakes(String text) throws IOException {
        String secret = "a/b+c#d;e:$1==";
        files.write("typed", text.formatted(secret));
        for (String variable : List.of("AWS_SHARED_CREDENTIALS_FILE", "AWS_CONFIG_FILE")) {
            Credentials found = find(Provider.S3, "", variable + "=typed");
            assertThat(found.get("accessKeyID")).isEqualTo("k");
            assertThat(found.get("secretAccessKey")).isEqualTo(secret);
        }
    }

    @Test
    void aPrefixedDefaultProfileReplacesThePlainOneAndTheCredentialsFileWins() throws IOException {
        files.write("typed", "[profile \t default]\nregion=new\naws_access_key_id=k\n[default]\nregion=old");
        Credentials found = find(Provider.S3, "", "HOME=home AWS_CONFIG_FILE=typed");
        assertThat(found.get("region")).isEqualTo("new");
        assertThat(found.get("accessKeyID")).isEqualTo("usual");
    }
}
