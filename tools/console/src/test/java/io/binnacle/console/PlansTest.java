package io.binnacle.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.embedded.EtcdCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/** Many keys are written at once: from snapshots, from a file, or from another prefix. */
@Tag("slow")
@Covers(seconds = 20, paths = "tools/console/src/main")
final class PlansTest extends WithMember {
    /** Runs {@code put-back} with the snapshots in the folder. */
    private Run putBack(Object... flags) {
        return run(Stream.concat(Stream.of("put-back", "--snapshot", folder), Stream.of(flags))
                .toArray());
    }

    private void saveAnotherCluster() {
        try (EtcdCluster other = EtcdCluster.builder().start();
                Writer theirs = new Writer(other)) {
            theirs.put("/a", "theirs");
            Run.save(theirs.endpoint(), folder.resolve("other.db"));
        }
    }

    @Test
    void aFolderOfSnapshotsIsAPastWithoutItsDamagedFiles() throws IOException {
        writer.put("/c/early", "1");
        long monday = writer.put("/c/a", "monday");
        Path plain = save("damaged.db");
        byte[] bytes = Files.readAllBytes(plain);
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(folder.resolve("monday.gz")))) {
            out.write(bytes);
        }
        Files.setLastModifiedTime(
                folder.resolve("monday.gz"), FileTime.from(Instant.now().minus(Duration.ofDays(2))));
        bytes[bytes.length - 1]++;
        Files.write(plain, bytes);
        writer.delete("/c/early");
        writer.put("/c/a", "tuesday");
        writer.compact();
        save("a-tuesday.db");
        writer.delete("/c/");
        writer.compact();

        try (RunningConsole console = console("--snapshot", folder)) {
            assertThat(console.get("/api/key", "key", "/c/a", "at", "24h ago").text())
                    .contains("monday", "snapshot");
            assertThat(console.get("/api/timeline").text()).contains("damaged.db is left out: its checksum is wrong");
            assertThat(console.get("/api/compare", "from", monday).numberAt("/removed"))
                    .isEqualTo(2);
            assertThat(console.get("/api/tree", "at", monday + 1).text()).contains("monday.gz ends at " + monday);
            String command = console.plan(Map.of("prefix", "/c/", "at", monday, "withoutKeys", "/c/early"))
                    .get("command")
                    .asText();
            Run.of(Stream.of((command + " --yes").split(" ", -1)).skip(1).toArray())
                    .ok();
            assertThat(writer.read("/c/", 0)).isEqualTo(Map.of("/c/a", "monday"));
        }
        assertThat(Run.of("get", "--snapshot", folder, "/c/", "--prefix").ok()).isEqualTo("/c/a\ntuesday\n");
        assertThat(putBack("--prefix=/c/", "--dry-run", "--show-diff").ok()).contains("-monday", "+tuesday");
        assertThat(putBack("--prefix=/c/").refusal()).contains("nothing was written");
        assertThat(putBack("--etcd-key=/c/early", "--yes").ok()).contains("monday.gz");
        assertThat(writer.read("/c/", 0)).isEqualTo(Map.of("/c/a", "monday", "/c/early", "1"));
    }

    @Test
    void anXzFileBesideASnapshotCountsByItsContent() throws IOException {
        writer.put("/a", "older");
        save("older.db");
        writer.put("/a", "newer");
        Path newer = save("newer.db");
        xz("newer.db.xz", Files.readAllBytes(newer));
        Files.delete(newer);
        xz("ca.crt.xz", "a certificate".getBytes(StandardCharsets.UTF_8));
        writer.delete("/a");

        putBack("--etcd-key=/a", "-y").ok();

        assertThat(writer.read("/", 0)).isEqualTo(Map.of("/a", "newer"));
    }

    private void xz(String name, byte[] content) throws IOException {
        try (OutputStream out = new XZOutputStream(Files.newOutputStream(folder.resolve(name)), new LZMA2Options(0))) {
            out.write(content);
        }
    }

    @Test
    void aTimeThatTheConsoleSawLeadsToASnapshotOnceItIsCompacted() {
        writer.put("/a", "saved");
        try (RunningConsole console = console("--snapshot", save("night.db"))) {
            console.tree();
            writer.put("/a", "seen");
            console.get("/api/changes").ok();
            Instant then = Instant.now();
            writer.put("/a", "later");
            writer.put("/a", "now");
            writer.compact();
            assertThat(console.get("/api/key", "key", "/a", "at", then).ok().toString())
                    .contains("saved");
        }
    }

    @Test
    void aSnapshotOfAnotherClusterIsNeverTakenForThisOnesPast() {
        saveAnotherCluster();
        for (int step = 0; step < 2; step++) { // its revision lies ahead, and then means another change
            assertThat(putBack("--etcd-key=/a", "-y").refusal()).contains("open it alone");
            writer.put("/a", "ours");
        }
        writer.compact();
        assertThat(putBack("--etcd-key=/a", "-y").refusal()).contains("none of this cluster's members");
        assertThat(run("export", "--snapshot", folder, "--prefix=/", "--at=2").err())
                .contains("none of this cluster's members");
        assertThat(run("get", "--snapshot", folder, "/a", "--at=2").err()).contains("none of this cluster's members");
        try (RunningConsole console = console("--snapshot", folder)) {
            Await.until(() -> console.get("/api/timeline").text(), text -> text.contains("other.db has none of"));
        }
        putBack("--etcd-key=/a", "-y", "--force").ok();
        assertThat(writer.read("/", 0)).isEqualTo(Map.of("/a", "theirs"));
    }

    @Test
    void theBackupsAndATrustedSnapshotGoBeforeOneThatIsInDoubt(@TempDir Path aside) throws IOException {
        saveAnotherCluster();
        long at = writer.put("/a", "ours");
        Path ours = Files.move(save("ours.db"), aside.resolve("ours.db"));
        backUp();
        writer.delete("/a");
        writer.compact();

        Run got = run("get", "--snapshot", folder, "--store-folder", backups, "/a", "--at=" + at);
        assertThat(got.ok()).contains("ours");
        assertThat(got.err()).contains("other.db is left out", "also in the backups");
        assertThat(putBack("--store-folder", backups, "--etcd-key=/a", "-y").refusal())
                .contains("other.db is left out");

        Files.move(ours, folder.resolve("ours.db"));
        got = run("get", "--snapshot", folder, "/a", "--at=" + at);
        assertThat(got.ok()).contains("ours");
        assertThat(got.err()).contains("other.db is left out", "also in another snapshot");
    }

    @Test
    void putBackSaysWhyItCannotAskTheCluster() {
        assertThat(Run.of(
                                "put-back",
                                "--endpoints=https://" + endpoint.replaceFirst(".*/", ""),
                                "--etcd-key=/a",
                                "--at=1")
                        .failure())
                .contains("check --cacert");
    }

    @Test
    void aSnapshotThatARestoreHasOvertakenIsInDoubtAndALaterTimeLeadsPastIt() throws IOException {
        writer.put("/a", "wednesday");
        Path wednesday = save("wednesday.db");
        writer.put("/a", "monday");
        Files.setLastModifiedTime(save("monday.db"), FileTime.from(Instant.now().minus(Duration.ofDays(2))));
        writer.delete("/a");
        writer.compact();

        assertThat(putBack("--etcd-key=/a", "-y").refusal()).contains("monday.db may be from before a restore");
        assertThat(Run.of("get", "--snapshot", folder, "/a").err()).containsOnlyOnce("from before a restore");
        Files.setLastModifiedTime(wednesday, FileTime.from(Instant.now().minus(Duration.ofDays(1))));
        assertThat(run("get", "--snapshot", folder, "/a", "--at=1h ago").ok()).contains("wednesday");
        run("put-back", "--snapshot", wednesday, "--etcd-key=/a", "-y").ok();
        assertThat(writer.read("/", 0)).isEqualTo(Map.of("/a", "wednesday"));
    }

    @Test
    void theUndoOfADeletionTakesASnapshotFromBeforeIt() {
        long whole = writer.put("/a", "whole");
        save("before.db");
        writer.put("/other", "");
        try (RunningConsole console = console("--snapshot", folder)) {
            console.tree();
            long deleted = writer.delete("/a");
            writer.put("/a", "made again");
            console.get("/api/changes").ok();
            writer.compact();
            save("after.db");

            assertThat(console.plan(Map.of("key", "/a", "until", deleted))
                            .at("/shown/revision")
                            .asLong())
                    .isEqualTo(whole);
        }
    }

    @Test
    void aFileThatGrowsIsLeftAloneUntilItRests() throws IOException {
        Path copy = Files.writeString(folder.resolve("copy.db"), "the first part");
        try (RunningConsole console = console("--snapshot", folder)) {
            Supplier<String> timeline = () -> console.get("/api/timeline").text();
            Await.until(timeline, text -> text.contains("copy.db is left out"));
            Await.until(
                    () -> {
                        assertThat(copy.toFile().setLastModified(System.currentTimeMillis()))
                                .isTrue();
                        return timeline.get();
                    },
                    text -> !text.contains("copy.db"));
            Files.setLastModifiedTime(copy, FileTime.from(Instant.now().minusSeconds(60)));
            Await.until(timeline, text -> text.contains("copy.db is left out"));
        }
    }

    @Test
    void theFlagsOfPutBackLeaveOutWhatTheyNameOrWriteNothing() {
        List<String> keys = List.of("/registry/pods/a/b", "/registry/secrets/a/b", "/registry/secrets/a/c");
        writer.put("/registry/namespaces/a", "{}");
        keys.forEach(key -> writer.put(key, "old"));
        String from = "--snapshot=" + save("night.db");
        keys.forEach(key -> writer.put(key, "new"));

        for (String mistaken : List.of("--without-key=secrets", "--without-kind=/registry/secrets/a/b")) {
            assertThat(run("put-back", from, "--namespace=a", "--overwrite", mistaken, "-y")
                            .refusal())
                    .contains("nothing is left out");
        }
        run("put-back", from, "--namespace=a", "--only-missing", "-y").ok();
        run(
                        "put-back",
                        from,
                        "--namespace=a",
                        "--overwrite",
                        "--without-kind=pods",
                        "--without-key=" + keys.get(1),
                        "-y")
                .ok();

        assertThat(keys.stream().map(writer.read("/", 0)::get)).containsExactly("new", "new", "old");
    }

    @Test
    void noCommandIsPrintedThatAShellWouldCutShort() {
        writer.put("/a/\\x00", "old");
        long at = writer.put("/a/\0x", "old");
        writer.delete("/a/");
        try (RunningConsole console = console()) {
            assertThat(console.plan(Map.of("prefix", "/a/\\x00x", "at", at)).hasNonNull("command"))
                    .isFalse();
            assertThat(console.plan(Map.of("prefix", "/a/\\\\x00", "at", at))
                            .path("command")
                            .asText())
                    .contains("--prefix=$'/a/\\\\x00'");
        }
    }

    @Test
    void theHistoryNamesAFewDamagedFilesAndCountsTheRest() throws IOException {
        for (int number = 0; number < 10; number++) Files.writeString(folder.resolve(number + ".db"), "damaged");
        try (RunningConsole console = console("--snapshot", folder)) {
            assertThat(Await.until(() -> console.get("/api/timeline").text(), text -> text.contains("is left out")))
                    .contains("7.db is left out", "More files are left out: 7.")
                    .doesNotContain("6.db");
        }
    }

    @Test
    void anExportWithholdsEncryptedObjectsAndRefusesOneThatItWouldCut() {
        writer.put(
                "/registry/namespaces/shop",
                "{\"apiVersion\":\"v1\",\"kind\":\"Namespace\",\"metadata\":{\"name\":\"shop\"}}");
        writer.put("/registry/configmaps/shop/sealed", "k8s:enc:aescbc:v1:key1:" + "x".repeat(32));
        assertThat(run("export", "--namespace=shop").err())
                .contains("Needs --show-secrets: /registry/configmaps/shop/sealed");

        // Each level of nesting indents all lines below it.
        String deep = "{\"a\":".repeat(40) + "[" + "1,".repeat(120_000) + "1]" + "}".repeat(40);
        writer.put(
                "/registry/example.com/widgets/shop/deep",
                "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Widget\",\"metadata\":{\"name\":\"deep\"},\"spec\":"
                        + deep + "}");
        assertThat(run("export", "--namespace=shop").refusal())
                .contains("widgets/shop/deep is too large for an export");
    }

    @Test
    void anExportIsImportedByteForByteAndABadFileWritesNothing() throws IOException {
        ByteString binary = ByteString.copyFrom(new byte[] {'/', 0, -1});
        writer.put(PutRequest.newBuilder().setKey(binary).setValue(binary));
        writer.put("/text", "<ü>\r\n\"");
        writer.put("/empty", "");
        writer.put("/password", "hunter2");
        assertThat(run("export", "--prefix=/").ok()).contains("LwD/").doesNotContain("hunter2");
        String all = run("export", "--prefix=/", "--show-secrets").ok();
        Map<String, String> before = writer.read("/", 0);
        writer.delete("/");
        Path file = folder.resolve("keys.json");
        for (String bad : List.of(
                "",
                all.replace("]", ""),
                all + all,
                all.replace("/empty", "/text"),
                all.replace("LwD/", "!"),
                all.replace("/text", "\\udc80"),
                "[null]")) {
            assertThat(run("import", Files.writeString(file, bad), "-y").failure())
                    .containsPattern("line \\d of the file")
                    .doesNotContain("hunter2");
        }
        assertThat(run("import", Files.writeString(file, all.replace("/text", "/registry/pods/a/b")), "-y")
                        .failure())
                .contains("kubectl");
        assertThat(writer.read("/", 0)).isEmpty();
        run("import", Files.writeString(file, all), "-y").ok();
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            assertThat(run("import", Files.writeString(file, "\uFEFF" + all, charset))
                            .ok())
                    .contains("4 unchanged");
        }
        assertThat(writer.read("/", 0)).isEqualTo(before);
        assertThat(run("export", "--prefix=/", "--show-secrets").ok()).isEqualTo(all);
    }

    @Test
    void dailyWorkSparesKubernetesMasksAndLocks() {
        writer.put("/registry/pods/a/b", "{}");
        writer.put("/vault/a", "hidden");
        writer.grant(7);
        writer.put("/vault/lock", "", 7);
        try (RunningConsole console = console("--allow-writes", "--mask=^/vault/")) {
            for (var refused : List.of(
                    Map.of("remove", "/"),
                    Map.of("remove", "/registry/pods/"),
                    Map.of("copy", "/vault/", "to", "/registry/x/"))) {
                assertThat(console.post("/api/bulk/plan", refused).text()).contains("forbidden", "kubectl");
            }
            assertThat(console.post("/api/bulk/diff", Map.of("copy", "/vault/", "to", "/open/", "key", "/open/a"))
                            .text())
                    .contains("lose its mask");
            assertThat(console.post("/api/bulk/plan", Map.of("remove", "/vault/"))
                            .ok()
                            .get("keys")
                            .findValuesAsText("key"))
                    .containsExactly("/vault/a");
            assertThat(console.post("/api/revoke", Map.of("id", "7", "keys", 0)).status())
                    .isEqualTo(409);
        }
    }

    @Test
    @LongTest
    void aDeletionOverManyRevisionsIsListedWholeOrSaysThatItIsNot() {
        writer.fill(120_000, at -> "/jobs/" + at / 500 + "/" + at, "");
        long whole = writer.compact();
        for (int step = 0; step < 20; step++) whole = writer.put("/other", "");
        try (RunningConsole console = console()) {
            console.tree();
            for (int part = 0; part < 240; part++) writer.delete("/jobs/" + part + "/");
            assertThat(loss(console))
                    .contains(
                            "\"/jobs/\",\"first\":" + (whole + 1),
                            "\"count\":120000,\"requests\":240,\"partial\":false");
        }
        writer.call(
                Rpc.compact(),
                CompactionRequest.newBuilder().setRevision(whole + 200).build());
        try (RunningConsole late = console()) {
            assertThat(loss(late)).contains("\"count\":20000,\"requests\":40,\"partial\":true");
        }
    }

    private static String loss(Caller console) {
        console.get("/api/changes").ok();
        return console.get("/api/timeline").ok().get("bursts").toString();
    }
}
