package io.binnacle.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An accident comes after the newest backup. No undo takes an older one for it. */
@Tag("slow")
final class UnseenAccidentTest extends WithMember {
    private static final String KEY = "/config/db";
    private static final String NAMESPACE = "/registry/namespaces/shop";
    private static final String MARKED = "{\"metadata\":{\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"}}";

    private Run putBack(String flags) {
        return Run.ofBackups(backups, (Object[]) ("put-back -y " + live + " " + flags).split(" ", -1));
    }

    private void compact() {
        writer.put("other", "");
        writer.compact();
    }

    /** Returns the revision that the backups end at. */
    private long revokeAndSetAnew() {
        writer.put(KEY, "revoked");
        backUp();
        writer.delete(KEY);
        long last = writer.put(KEY, "current");
        backUp();
        return last;
    }

    @ParameterizedTest
    @CsvSource({"--etcd-key=/config/db, false", "--etcd-key=/config/db, true", "--prefix=/config/, true"})
    void theNewestValueComesBackAndNotThatOfAnOlderDeletion(String keys, boolean compacted) {
        revokeAndSetAnew();
        writer.delete(KEY);
        if (compacted) compact();

        Run run = putBack(keys + " --before-deletion");

        assertThat(run.ok()).contains("1 key deleted after the newest backup");
        assertThat(run.err().contains("they are compacted")).isEqualTo(compacted);
        assertThat(writer.read("/", 0)).isEqualTo(Map.of(KEY, "current"));
    }

    @Test
    void aValueThatNoBackupHasComesFromTheClustersHistory() {
        writer.put(KEY, "revoked");
        backUp();
        writer.delete(KEY);
        backUp();
        writer.put(KEY, "first");
        writer.put(KEY, "current");
        writer.delete(KEY);

        putBack("--etcd-key=/config/db --before-deletion").ok();

        assertThat(writer.read("/", 0)).isEqualTo(Map.of(KEY, "current"));
    }

    @Test
    void aDefaultInThePlaceOfTheKeyDoesNotHideItsDeletion() {
        revokeAndSetAnew();
        writer.delete(KEY);
        writer.put(KEY, "default");
        compact();

        putBack("--etcd-key=/config/db --before-deletion --overwrite").ok();

        assertThat(writer.read("/", 0)).isEqualTo(Map.of(KEY, "current"));
    }

    @Test
    void ifTwoDeletionsMayBeMeantEachIsOffered() {
        writer.fill(6, at -> "/users/left" + at, "");
        writer.fill(6, at -> "/users/lost" + at, "");
        backUp();
        long purge = writer.delete("/users/left");
        Map<String, String> meant = writer.read("/", 0);
        backUp();
        writer.delete("/users/lost");
        String offer = "--to-revision " + purge + " --only-missing";

        assertThat(putBack("--prefix=/users/ --before-deletion").refusal())
                .contains("--deletion " + purge, offer + " for 6 keys deleted after the newest backup");
        assertThat(writer.read("/", 0)).isEmpty();

        putBack("--prefix=/users/ " + offer).ok();
        assertThat(writer.read("/", 0)).isEqualTo(meant);
    }

    @Test
    void flagsThatNeedWhatNoBackupHasAreRefused() {
        long last = revokeAndSetAnew();
        long deletion = writer.delete(KEY);
        writer.put("/config/newer", "");

        assertThat(putBack("--prefix=/config/ --before-deletion --delete-newer").refusal())
                .contains("--delete-newer cannot be heeded");
        assertThat(putBack("--prefix=/config/ --deletion=2-" + deletion).refusal())
                .contains("the backups end at revision " + last);
        assertThat(writer.read("/", 0)).containsOnlyKeys("/config/newer");

        putBack("--etcd-key=/config/db --before-deletion --to-revision=" + last).ok();
        assertThat(writer.read(KEY, 0)).containsValue("revoked");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNamespaceComesBackAsItWasAtItsMarkWhetherTheBackupsHaveThatOrNot(boolean markIsBackedUp) {
        writer.put(NAMESPACE, "{}");
        writer.fill(4, at -> "/registry/configmaps/shop/" + at, "{}");
        backUp();
        writer.delete("/registry/configmaps/shop/0");
        writer.put("/registry/configmaps/shop/1", "{\"data\":1}");
        writer.put("/registry/configmaps/shop/new", "{}");
        Map<String, String> whole = writer.read("/", 0);
        writer.put(NAMESPACE, MARKED);
        if (markIsBackedUp) backUp();
        writer.delete("/registry/configmaps/");
        writer.delete(NAMESPACE);

        putBack("--namespace=shop --before-deletion").ok();

        assertThat(writer.read("/", 0)).isEqualTo(whole);
    }

    @Test
    void anEventThatExpiresIsNoAccident() {
        writer.put(NAMESPACE, "{}");
        writer.put("/registry/events/shop/e", "{}");
        writer.put("/registry/configmaps/shop/c", "{}");
        backUp();
        writer.delete("/registry/configmaps/");
        backUp();
        writer.delete("/registry/events/");

        putBack("--namespace=shop --before-deletion").ok();

        assertThat(writer.read("/", 0)).containsOnlyKeys(NAMESPACE, "/registry/configmaps/shop/c");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theChangeBeforeAnUnseenOneIsNotTakenForTheLast(boolean deleted) {
        writer.put(KEY, "revoked");
        backUp();
        long last = writer.put(KEY, "current");
        backUp();
        if (deleted) {
            writer.delete(KEY);
        } else {
            writer.put(KEY, "mistaken");
        }

        assertThat(putBack("--etcd-key=/config/db --before-change-of=/config/db")
                        .refusal())
                .contains("give --to-revision " + last + " instead");
        assertThat(writer.read("/", 0)).doesNotContainValue("revoked");
    }

    @Test
    void theConsoleFindsADeletionBetweenTheBackupsAndTheCompaction() {
        long last = revokeAndSetAnew();
        writer.delete(KEY);
        compact();
        try (RunningConsole console = console("--store-folder=" + backups, "--allow-writes")) {
            JsonNode plan = console.plan(Map.of("key", KEY));
            assertThat(plan.at("/shown/revision").asLong()).isEqualTo(last);
            assertThat(plan.get("warnings").toString()).contains("are in no backup");
            console.apply(plan).ok();
        }
        assertThat(writer.read("/", 0)).isEqualTo(Map.of(KEY, "current"));
    }
}
