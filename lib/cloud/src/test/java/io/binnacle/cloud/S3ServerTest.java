package io.binnacle.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cloud.s3.S3Admin;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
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

    @Test
    void theConditionStopsAWriterThatFoundTheNameFreeAndItsPartsAreRemoved() throws Exception {
        put(open("p"), "a", "first");
        ObjectStore late = through(setup.gateway(
                (request, unused) -> request.method().equals("HEAD") ? Gateway.reply(404, "") : forward(request)));
        assertThat(put(late, "a", "second")).isFalse();
        assertThat(late.create("a", out -> out.write(new byte[largeBytes()]))).isFalse();
        assertThat(text(late, "a")).isEqualTo("first");
        assertThat(admin().listMultipartUploads(request -> request.bucket(setup.container))
                        .uploads())
                .isEmpty();
    }

    @Test
    void aStoreWithoutConditionsOrVersionsWorksWithAWarning() throws IOException {
        ObjectStore store =
                through(setup.gateway((request, unused) -> request.headers().containsKey("If-None-Match")
                                || request.target().contains("?versioning")
                        ? Gateway.reply(501, "")
                        : forward(request)));
        assertWorks(store, 10);
        assertThat(put(store, "a", "first")).isTrue();
        assertThat(put(store, "a", "second")).isFalse();
        assertThat(setup.warnings).singleElement().asString().contains("rejects If-None-Match");
    }

    @Test
    void aVersionedObjectIsItsOldestVersionUntilItIsDeletedAndTagged() throws Exception {
        S3Client admin = admin();
        String bucket = setup.container;
        admin.putBucketVersioning(
                request -> request.bucket(bucket).versioningConfiguration(it -> it.status("Enabled")));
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
        setup.container = "locked";
        admin().createBucket(request -> request.bucket("locked").objectLockEnabledForBucket(true));
        admin().putObjectLockConfiguration(request -> request.bucket("locked")
                .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                        .rule(rule -> rule.defaultRetention(
                                it -> it.mode("COMPLIANCE").days(1)))));
        ObjectStore store = open("p");
        assertThat(put(store, "a", "kept")).isTrue();
        assertThat(store.delete("a")).isFalse();
        assertThat(text(store, "a")).isEqualTo("kept");
    }

    @Test
    void alibabaGetsItsOwnCondition() throws IOException {
        Gateway gateway = setup.gateway((request, unused) -> forward(request));
        setup.credentials(
                "ALICLOUD", "storageEndpoint=" + gateway.url(), "accessKeyID=s3key", "accessKeySecret=s3secret");
        assertWorks(setup.open(Provider.OSS, "", "p"), 10);
        assertThat(gateway.requests)
                .filteredOn(request -> request.method().equals("PUT"))
                .extracting(request -> request.header("x-oss-forbid-overwrite") + request.header("If-None-Match"))
                .containsExactly("true");
    }
}
