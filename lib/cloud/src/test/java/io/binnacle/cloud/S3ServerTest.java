package io.binnacle.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.s3.S3Admin;
import io.binnacle.cloud.s3.S3Bucket;
import io.binnacle.objects.ForwardingStore;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Tag;

@StoresTest
class S3ServerTest extends ServerContract {
    S3ServerTest() {
        super(Provider.S3, "");
    }

    @Override
    StoreServer start(Path folder) throws Exception {
        return StoreServer.versity(folder, "us-east-1");
    }

    @Override
    void prepare() throws Exception {
        setup.credentials("AWS", "accessKeyID=s3key", "secretAccessKey=s3secret", "region=us-east-1");
        admin().createBucket(request -> request.bucket(setup.container));
    }

    S3Client admin() throws IOException {
        return S3Admin.client(setup.access(Provider.S3, server.url()));
    }

    @Override
    void plant(List<String> keys) throws IOException {
        for (String key : keys) {
            Path file = server.folder.resolve(Path.of("buckets", setup.container, key));
            Files.createDirectories(file.getParent());
            Files.createFile(file);
        }
    }

    void plantByRequests(List<String> keys) throws IOException {
        S3Client admin = admin();
        inParallel(
                keys,
                key -> admin.putObject(
                        request -> request.bucket(setup.container).key(key), RequestBody.empty()));
    }

    private void setVersioning(String status) throws IOException {
        admin().putBucketVersioning(
                        request -> request.bucket(setup.container).versioningConfiguration(it -> it.status(status)));
    }

    private void useLockedBucket() throws IOException {
        setup.container = "locked-" + UUID.randomUUID();
        admin().createBucket(request -> request.bucket(setup.container).objectLockEnabledForBucket(true));
        admin().putObjectLockConfiguration(request -> request.bucket(setup.container)
                .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                        .rule(rule -> rule.defaultRetention(
                                it -> it.mode("COMPLIANCE").days(1)))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "versioned", "suspended", "locked"})
    void everyKindOfBucketHasOneWinnerForANameAndKeepsLargeObjects(String kind) throws Exception {
        if (kind.equals("locked")) useLockedBucket();
        if (kind.equals("versioned") || kind.equals("suspended")) setVersioning("Enabled");
        if (kind.equals("suspended")) setVersioning("Suspended");
        ObjectStore store = open("p");
        assertEachRaceHasOneWinner(List.of(store, open("p"), open("p")));
        byte[] bytes = noise(largeBytes());
        assertThat(store.create("a", out -> out.write(bytes))).isTrue();
        assertHolds(store, "a", bytes);
        assertThat(store.delete("a")).isEqualTo(!kind.equals("locked"));
    }

    @Test
    void deletingInASuspendedBucketLeavesNoVersionOrMarker() throws IOException {
        setVersioning("Enabled");
        put(open("p"), "v2/before", "x");
        setVersioning("Suspended");
        ObjectStore store = open("p");
        put(store, "v2/after", "x");
        for (String name : List.of("v2/before", "v2/after"))
            assertThat(store.delete(name)).isTrue();
        var left = admin().listObjectVersions(
                        request -> request.bucket(setup.container).prefix("p/v2/"));
        assertThat(left.versions()).isEmpty();
        assertThat(left.deleteMarkers()).isEmpty();
    }

    @Test
    void writersTakeTurnsInAStoreThatIgnoresTheCondition() throws Exception {
        Gateway gateway = setup.gateway((request, unused) -> forward(request));
        setup.credentials(
                "ALICLOUD", "storageEndpoint=" + gateway.url(), "accessKeyID=s3key", "accessKeySecret=s3secret");
        List<ObjectStore> writers = new ArrayList<>();
        for (int i = 0; i < 3; i++) writers.add(setup.open(Provider.OSS, "", "p")); // only Alibaba knows its header
        assertEachRaceHasOneWinner(writers);
        assertThat(gateway.requests)
                .filteredOn(request ->
                        request.method().equals("PUT") && request.target().contains("/race/"))
                .extracting(request -> request.header("x-oss-forbid-overwrite") + request.header("If-None-Match"))
                .containsOnly("true");
    }

    boolean obeysConditionForParts() {
        return true;
    }

    @Test
    void eachRaceOfUploadsInPartsHasOneWinner() throws Exception {
        Bucket bucket = new S3Bucket(setup.access(Provider.S3, server.url()), "If-None-Match", "*");
        ObjectStore store = new ForwardingStore(open("p")) {
            @Override
            public boolean create(String name, Content content) throws IOException {
                var out = new ByteArrayOutputStream();
                content.writeTo(out);
                return bucket.begin("p/" + name).complete(Bytes.of(out.toByteArray()));
            }
        };
        assertEachRaceHasOneWinner(List.of(store, store, store));
    }

    @Test
    void theConditionStopsAWriterThatFoundTheNameFreeAndItsPartsAreRemoved() throws Exception {
        put(open("p"), "a", "first");
        ObjectStore late = through(setup.gateway(
                (request, unused) -> request.method().equals("HEAD") ? Gateway.reply(404, "") : forward(request)));
        assertThat(put(late, "a", "second")).isFalse();
        if (!obeysConditionForParts()) late = open("p");
        assertThat(late.create("a", out -> out.write(new byte[largeBytes()]))).isFalse();
        assertThat(text(late, "a")).isEqualTo("first");
        assertThat(admin().listMultipartUploads(request -> request.bucket(setup.container))
                        .uploads())
                .isEmpty();
    }

    @Test
    void aStoreWithoutConditionsOrVersionsWorks() throws Exception {
        ObjectStore store =
                through(setup.gateway((request, unused) -> request.headers().containsKey("If-None-Match")
                                || request.target().contains("?versioning")
                        ? Gateway.reply(501, "")
                        : forward(request)));
        assertWorks(store, 10);
        assertThat(put(store, "a", "first")).isTrue();
        assertThat(put(store, "a", "second")).isFalse();
        assertEachRaceHasOneWinner(List.of(store, store, store));
    }

    @Test
    void aVersionedObjectIsItsOldestVersionUntilItIsDeletedAndTagged() throws Exception {
        S3Client admin = admin();
        String bucket = setup.container;
        setVersioning("Enabled");
        ObjectStore store = open("p");
        assertWorks(store, 10);
        String first = admin.putObject(request -> request.bucket(bucket).key("p/a"), RequestBody.fromString("first"))
                .versionId();
        admin.putObject(request -> request.bucket(bucket).key("p/a"), RequestBody.fromString("overwritten"));
        assertThat(text(store, "a")).isEqualTo("first");

        admin.deleteObject(request -> request.bucket(bucket).key("p/a"));
        assertThat(store.list("", "")).extracting(StoredObject::bytes).containsExactly(5L);
        assertThat(text(store, "a")).isEqualTo("first");
        assertThat(put(store, "a", "second")).isFalse();
        put(store, "ab", "neighbour");
        assertThat(names(store, "", "a")).containsExactly("ab");
        assertThat(names(store, "", "aa")).containsExactly("ab");

        Tag tag = Tag.builder().key("x-etcd-snapshot-exclude").value("true").build();
        admin.putObjectTagging(
                request -> request.bucket(bucket).key("p/a").versionId(first).tagging(it -> it.tagSet(tag)));
        assertThat(names(store, "", "")).containsExactly("ab");

        assertThat(store.delete("a")).isTrue();
        var left = admin.listObjectVersions(request -> request.bucket(bucket));
        assertThat(left.versions()).hasSize(1);
        assertThat(left.deleteMarkers()).isEmpty();

        plant(IntStream.range(0, 1100).mapToObj(i -> "p/many/" + i).toList());
        assertThat(store.list("many/", "")).hasSize(1100);
    }

    @Test
    void aLockedObjectIsReportedAsProtected() throws Exception {
        useLockedBucket();
        ObjectStore store = open("p");
        assertThat(put(store, "a", "kept")).isTrue();
        assertThat(store.delete("a")).isFalse();
        assertThat(text(store, "a")).isEqualTo("kept");
    }
}
