package io.binnacle.cloud;

import static io.binnacle.cloud.Gateway.reply;
import static io.binnacle.objects.StoreContract.names;
import static io.binnacle.objects.StoreContract.put;
import static io.binnacle.objects.StoreContract.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses that only some servers give, or only under a narrow policy. */
@Tag("slow")
final class QuirksTest {
    private static final byte[] DENIED = reply(403, "<Error><Code>AccessDenied</Code></Error>");
    private static final byte[] UNVERSIONED = reply(200, "<VersioningConfiguration/>");
    private static final String SIZE_AND_TIME = "<Size>1</Size><LastModified>2026-01-01T00:00:00Z</LastModified>";

    @AutoClose
    private final StoreSetup setup;

    QuirksTest(@TempDir Path folder) throws IOException {
        setup = new StoreSetup(folder);
        setup.credentials("AWS", "accessKeyID=a", "secretAccessKey=s", "region=r");
    }

    private ObjectStore s3(Gateway gateway) throws IOException {
        return setup.open(Provider.S3, gateway.url(), "p");
    }

    private static byte[] listing(String key) {
        String row = key.isEmpty() ? "" : "<Contents><Key>" + key + "</Key>" + SIZE_AND_TIME + "</Contents>";
        return reply(200, "<ListBucketResult><IsTruncated>false</IsTruncated>" + row + "</ListBucketResult>");
    }

    /** The versions of {@code p/a}, newest first. */
    private static byte[] versions(String... ids) {
        StringBuilder rows = new StringBuilder();
        for (String id : ids) {
            rows.append("<Version><Key>p/a</Key><VersionId>" + id + "</VersionId>" + SIZE_AND_TIME + "</Version>");
        }
        return reply(200, "<ListVersionsResult><IsTruncated>false</IsTruncated>" + rows + "</ListVersionsResult>");
    }

    private static boolean asks(Gateway.Request request, String parameter) {
        return request.target().matches(".*[?&]" + parameter + "([=&].*)?");
    }

    /** A store that obeys conditions, as it shows to a writer who tries that out. */
    private Gateway conditional(Gateway.Handler rest) throws IOException {
        return setup.gateway((request, client) ->
                request.target().endsWith("/condition") ? reply(412, "") : rest.respond(request, client));
    }

    @ParameterizedTest
    @CsvSource({"/p/a, s3://bucket//p", "p/a, s3://bucket/p"})
    void aLeadingSlashCountsOnlyWhereObjectsHaveIt(String stored, String location) throws IOException {
        Gateway gateway =
                setup.gateway((request, unused) -> asks(request, "versioning") ? UNVERSIONED : listing(stored));
        ObjectStore store = setup.open(Provider.S3, gateway.url(), "/p");
        assertThat(names(store, "", "")).containsExactly("a");
        assertThat(store.location()).isEqualTo(location);
    }

    @Test
    void aStoreThatDeniesAbsentKeysIsAskedForItsListing() throws IOException {
        ObjectStore store = s3(conditional((request, unused) -> {
            if (asks(request, "versioning")) return UNVERSIONED;
            if (asks(request, "list-type")) return listing("p/taken");
            return request.method().equals("PUT") ? reply(200, "") : DENIED;
        }));
        assertThat(put(store, "free", "x")).isTrue();
        assertThat(put(store, "taken", "x")).isFalse();
        assertThatThrownBy(() -> text(store, "free")).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> text(store, "taken")).isInstanceOf(AccessDeniedException.class);
    }

    @Test
    void withoutTheRightToAskAVersionIdProvesVersioning() throws IOException {
        var written = new AtomicBoolean();
        Gateway gateway = conditional((request, unused) -> {
            if (asks(request, "versioning")) return DENIED;
            if (asks(request, "versions")) return written.get() ? versions("2", "1") : versions();
            if (request.method().equals("HEAD")) return reply(404, "");
            written.set(true);
            return reply(200, request.method().equals("GET") ? request.target() : "", "x-amz-version-id: 1");
        });
        ObjectStore writer = s3(gateway);
        assertThat(put(writer, "a", "x")).isTrue();
        for (ObjectStore store : List.of(writer, s3(gateway))) {
            assertThat(text(store, "a")).endsWith("versionId=1");
        }
    }

    @Test
    void aWriterThatCannotSeeVersionsWarnsAndDoesNotReuseADeletedName() throws IOException {
        ObjectStore store = s3(conditional((request, unused) -> switch (request.method()) {
            case "HEAD" ->
                reply(404, "", "x-amz-delete-marker: " + request.target().endsWith("used"));
            case "PUT" -> reply(200, "", "x-amz-version-id: 1");
            default -> DENIED;
        }));
        assertThat(put(store, "new", "x")).isTrue();
        assertThatThrownBy(() -> put(store, "used", "x")).hasMessageContaining("a deleted version of it remains");
        assertThat(setup.warnings).singleElement().asString().contains("s3:GetBucketVersioning");
        assertThat(store.limits()).singleElement().asString().contains("frees no space");
    }

    private ObjectStore refusingToDelete(String objectHeader) throws IOException {
        return s3(setup.gateway((request, unused) -> {
            if (asks(request, "versioning")) return DENIED;
            if (asks(request, "versions")) return versions("1");
            return request.method().equals("HEAD") ? reply(200, "", objectHeader) : DENIED;
        }));
    }

    @Test
    void aLockIsRecognizedOnTheObjectWhateverTheRefusalSays() throws IOException {
        String until = "x-amz-object-lock-retain-until-date: ";
        assertThat(refusingToDelete(until + "2999-01-01T00:00:00Z").delete("a")).isFalse();
        assertThat(refusingToDelete("x-amz-object-lock-legal-hold: ON").delete("a"))
                .isFalse();
        ObjectStore expired = refusingToDelete(until + "2001-01-01T00:00:00Z");
        assertThatThrownBy(() -> expired.delete("a")).isInstanceOf(AccessDeniedException.class);
    }

    @Test
    void aLockThatTheCredentialsMayNotSeeIsToldFromAMissingRight() throws IOException {
        ObjectStore store = s3(setup.gateway((request, unused) -> {
            if (asks(request, "versioning")) return DENIED;
            if (asks(request, "versions")) return versions("1");
            if (request.method().equals("HEAD")) return reply(200, "");
            return request.target().endsWith("versionId=null") ? reply(204, "") : DENIED;
        }));
        assertThat(store.delete("a")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ObjectLockedByBucketPolicy", "FileImmutable"})
    void aLockedNameIsRecognizedByItsCode(String code) throws IOException {
        byte[] locked = reply(409, "<Error><Code>" + code + "</Code></Error>");
        assertThat(s3(setup.gateway((request, unused) -> asks(request, "versioning") ? UNVERSIONED : locked))
                        .delete("a"))
                .isFalse();
    }

    private boolean deleteInGoogle(String object) throws IOException {
        Gateway gateway = setup.gateway((request, unused) -> request.method().equals("DELETE")
                ? reply(403, "the object is under an active retention policy, or not")
                : reply(200, object));
        return setup.open(Provider.GCS, gateway.url(), "p").delete("a");
    }

    @Test
    void googlesRetentionIsRecognizedOnTheObjectWhateverTheRefusalSays() throws IOException {
        assertThat(deleteInGoogle("{\"temporaryHold\":true}")).isFalse();
        assertThat(deleteInGoogle("{\"eventBasedHold\":true}")).isFalse();
        assertThat(deleteInGoogle("{\"retentionExpirationTime\":\"2999-01-01T00:00:00Z\"}"))
                .isFalse();
        assertThat(deleteInGoogle("{\"retention\":{\"retainUntilTime\":\"2999-01-01T00:00:00Z\"}}"))
                .isFalse();
        assertThatThrownBy(() -> deleteInGoogle("{\"retentionExpirationTime\":\"2001-01-01T00:00:00Z\"}"))
                .isInstanceOf(AccessDeniedException.class);
    }

    @ParameterizedTest
    @CsvSource({"S3, 403, InvalidObjectState", "ABS, 409, BlobArchived", "ABS, 409, BlobBeingRehydrated"})
    void anArchiveTierIsNamedWithItsCure(Provider provider, int status, String code) throws IOException {
        setup.variables.putAll(Map.of("AZURE_STORAGE_ACCOUNT", "account", "AZURE_STORAGE_KEY", "AAAA"));
        byte[] cold = reply(status, "<Error><Code>" + code + "</Code></Error>", "x-ms-error-code: " + code);
        Gateway gateway = setup.gateway((request, unused) -> asks(request, "versioning") ? UNVERSIONED : cold);
        assertThatThrownBy(() -> text(setup.open(provider, gateway.url() + "/account", "p"), "a"))
                .hasMessageContainingAll("archive tier", "lifecycle rule", code);
    }

    @Test
    void aSkewedClockIsCorrectedFromTheRefusal() throws IOException {
        ZonedDateTime there = ZonedDateTime.now(ZoneOffset.UTC).plusMinutes(20);
        var stamp = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssX");
        byte[] skewed = reply(
                403,
                "<Error><Code>RequestTimeTooSkewed</Code></Error>",
                "Date: "
                        + DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
                                .format(there));
        ObjectStore store = s3(setup.gateway((request, unused) -> {
            if (ZonedDateTime.parse(request.header("X-Amz-Date"), stamp).isBefore(there.minusMinutes(5))) return skewed;
            return asks(request, "versioning") ? UNVERSIONED : listing("p/a");
        }));
        assertThat(names(store, "", "")).containsExactly("a");
    }

    @Test
    void azureStackGetsTheVersionThatItKnows() throws IOException {
        setup.credentials("AZURE", "storageAccount=account", "storageKey=AAAA", "apiVersion=2019-07-07");
        Gateway gateway = setup.gateway((request, unused) -> reply(
                200,
                "<EnumerationResults><Blobs/></EnumerationResults>",
                "Content-Type: application/xml",
                Gateway.FROM_AZURE));
        ObjectStore store = setup.open(Provider.ABS, gateway.url() + "/account", "p");
        assertThat(store.list("", "a")).isEmpty();
        text(store, "a");
        assertThat(gateway.requests)
                .allMatch(
                        request -> request.header("x-ms-version").equals("2019-07-07") && !asks(request, "startFrom"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SnapshotsPresent", "LeaseIdMissing"})
    void aBlobWithASnapshotOrLeaseIsProtected(String code) throws IOException {
        setup.variables.putAll(Map.of("AZURE_STORAGE_ACCOUNT", "account", "AZURE_STORAGE_KEY", "AAAA"));
        Gateway gateway = setup.gateway((request, client) -> reply(409, "", "x-ms-error-code: " + code));
        assertThat(setup.open(Provider.ABS, gateway.url() + "/account", "p").delete("a"))
                .isFalse();
    }

    @Test
    void swiftTellsAManifestThatIsListedAsEmptyFromAnEmptyObject() throws IOException {
        String row = "{\"name\":\"p/%s\",\"bytes\":0,\"last_modified\":\"2026-01-01T00:00:00\"}";
        Gateway swift = setup.gateway((request, unused) -> {
            if (request.method().equals("HEAD")) {
                return reply(200, request.target().endsWith("manifest") ? "12345" : "");
            }
            return reply(
                    200,
                    asks(request, "marker")
                            ? "[]"
                            : "[" + row.formatted("empty") + "," + row.formatted("manifest") + "]");
        });
        setup.keystone(swift.url());
        assertThat(setup.open(Provider.SWIFT, "", "p").list("", ""))
                .extracting(StoredObject::bytes)
                .containsExactly(0L, 5L);
    }
}
