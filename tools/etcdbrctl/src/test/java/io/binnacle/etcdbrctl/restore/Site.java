package io.binnacle.etcdbrctl.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.archive.Archive;
import io.binnacle.base.Check;
import io.binnacle.command.Console;
import io.binnacle.etcdbrctl.Etcdbrctl;
import io.binnacle.etcdbrctl.fixture.PodBackups;
import io.binnacle.objects.FolderStore;
import io.binnacle.objects.ObjectStore;
import io.binnacle.restore.Database;
import io.binnacle.restore.Once;
import io.binnacle.toolkit.restore.LeasePolicy;
import io.binnacle.toolkit.restore.RestoreProgress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A working directory with a store of backups, in which the program runs in process. */
final class Site {
    record Run(int exit, String out, String err) {
        /** The last line of a successful run. */
        JsonNode json() throws IOException {
            assertThat(exit).as(err).isZero();
            return new ObjectMapper().readTree(out.lines().toList().getLast());
        }

        long number(String field) throws IOException {
            return json().required(field).asLong();
        }

        String failure() {
            assertThat(exit).as(out + err).isOne();
            return err;
        }
    }

    final Path root;
    final Path container;

    /** Those of {@link #restore}. */
    final List<String> warnings = new ArrayList<>();

    /** A site whose store is empty. */
    Site(Path root) throws IOException {
        this.root = Files.createDirectories(root);
        container = root.resolve("bucket");
    }

    static Site withPodBackups(Path root) throws IOException {
        Site site = new Site(root);
        PodBackups.write(site.file("etcd-main"));
        return site;
    }

    /** A place in the container, whose directory then exists. */
    Path file(String name) throws IOException {
        Path file = container.resolve(name);
        Files.createDirectories(Check.present(file.getParent()));
        return file;
    }

    ObjectStore store() {
        return new FolderStore(container.resolve("etcd-main"));
    }

    Archive archive() {
        return new Archive(store(), Archive.Settings.plain());
    }

    /** Prepares the restore of a sole member into the data directory {@code d}. */
    Restore restore(ObjectStore store, @Nullable Path replayDir, long bump, Consumer<RestoreProgress> listener) {
        RestoreSettings settings = new RestoreSettings(
                root.resolve("d"),
                null,
                "a",
                "a=http://127.0.0.1:1",
                "token",
                "http://127.0.0.1:1",
                replayDir,
                2,
                false,
                0,
                new RestoreSettings.Bump.By(bump),
                new LeasePolicy(false, 60),
                Once.NONE,
                RestoreSettings.Claim.DESCENDS);
        return new Restore(
                new Archive(store, Archive.Settings.plain()), settings, new RestoreProgress(listener), warnings::add);
    }

    /** Runs a command line whose words are separated by spaces. */
    Run run(String line) {
        return run(line, new ByteArrayOutputStream());
    }

    Run run(String line, ByteArrayOutputStream err) {
        List<String> words = new ArrayList<>(List.of(line.strip().split(" +", -1)));
        words.addAll(
                1,
                List.of(
                        "--store-folder=" + container,
                        "--store-prefix=etcd-main",
                        "--snapstore-temp-directory=" + root.resolve("temp"),
                        "--output=json"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int exit = Etcdbrctl.run(words, Console.detached(Map.of(), root, out, err));
        return new Run(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    Path database(String dataDir) {
        return root.resolve(dataDir).resolve("member/snap/db");
    }

    void assertRestored(String dataDir, long revision, long hashKv) throws IOException {
        try (Database database = Database.open(database(dataDir))) {
            assertThat(database.facts().revision()).isEqualTo(revision);
            assertHash(database, revision, hashKv);
        }
    }

    void assertHash(Database database, long revision, long hashKv) throws IOException {
        assertThat(Integer.toUnsignedLong(database.hash(revision, -1, root)))
                .as("HashKV at %d", revision)
                .isEqualTo(hashKv);
    }
}
