package io.binnacle.archive.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.binnacle.archive.catalog.Target;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bursts, and the search for a deletion among them. */
@Tag("slow")
final class DeletionsTest {
    private static final String NAMESPACE = "/registry/namespaces/shop";
    private static final Scope SHOP = Story.of(Scope.Shape.NAMESPACE, "/shop");
    private static final String SEALED = "k8s:enc:aescbc:v1:key1:cipher";

    private final Story story;

    DeletionsTest(@TempDir Path temp) throws IOException {
        story = new Story(temp);
    }

    private List<Long> starts(Scope scope) throws IOException {
        return DeletionSearch.find(story.log(), scope, story.revision(), story.clock.now, unused -> {})
                .candidates()
                .stream()
                .map(burst -> burst.first().revision())
                .toList();
    }

    private List<Burst> bursts() throws IOException {
        Bursts bursts = new Bursts();
        ChangeLog log = story.log();
        ChangeLog.Extent extent = log.read(log.span(null, new Target.Latest()), Story.ALL, entry -> {
            if (entry instanceof ChangeLogEntry.Edit edit) bursts.add(edit);
        });
        return bursts.largest(extent, 20);
    }

    /** Pods come and go about every two seconds, leases are renewed, and events expire in batches. */
    private void churn(RandomGenerator random, int seconds) {
        for (int second = 0; second < seconds; second += 2) {
            double early = random.nextDouble(2);
            story.pass(early);
            story.put("/registry/pods/shop/job", "{}");
            story.put("/registry/leases/kube-node-lease/node", "{}");
            story.delete("/registry/pods/shop/job");
            if (second % 60 == 30) story.delete("/registry/events/shop/e", 20, 0);
            story.pass(2 - early);
        }
    }

    @Test
    void aBurstStandsOutFromSteadyChurnWhichMakesNone() throws IOException {
        RandomGenerator random = Seed.random();
        churn(random, 1200);
        story.pass(1);
        long first = story.delete("/registry/configmaps/shop/c", 412, 2);
        story.pass(1);
        churn(random, 600);
        assertThat(bursts()).singleElement().satisfies(burst -> {
            assertThat(burst.group()).isEqualTo(new Burst.Group(Burst.Type.NAMESPACE, "shop"));
            assertThat(burst.count()).isEqualTo(412);
            assertThat(burst.first().revision()).isEqualTo(first);
        });
        assertThat(starts(SHOP)).containsExactly(first);
    }

    @Test
    void aDeletionAcrossManyNamespacesIsOneBurst() throws IOException {
        for (int namespace = 0; namespace < 100; namespace++) story.delete("/registry/secrets/n" + namespace + "/s");
        assertThat(bursts()).extracting(Burst::group).containsExactly(Burst.Group.ALL);
    }

    @Test
    void aNamespaceGoesFromItsFirstMarkHoweverLongThatTakes() throws IOException {
        story.put(NAMESPACE, "{}");
        churn(Seed.random(), 300);
        Instant requested = story.clock.now;
        long marked = story.mark(NAMESPACE);
        story.pass(5);
        story.delete("/registry/configmaps/shop/c", 30, 3);
        story.idle(3 * 3600);
        story.put(NAMESPACE, "{\"metadata\":{\"deletionTimestamp\":\"" + requested + "\"}}");
        assertThat(starts(SHOP)).containsExactly(marked);
        story.delete(NAMESPACE);
        story.put(NAMESPACE, "{}");
        story.delete("/registry/pods/shop/job");
        assertThat(starts(SHOP)).containsExactly(marked);
        assertThat(starts(Story.of(Scope.Shape.KEY, NAMESPACE))).containsExactly(marked);
    }

    @Test
    void anEncryptedNamespaceGoesFromTheUpdatesBeforeItsRemoval() throws IOException {
        story.put(NAMESPACE, SEALED);
        story.put(NAMESPACE, SEALED);
        story.idle(1800);
        long marked = story.put(NAMESPACE, SEALED);
        story.pass(5);
        story.delete("/registry/secrets/shop/s", 30, 3);
        story.put(NAMESPACE, SEALED);
        story.delete(NAMESPACE);
        assertThat(starts(SHOP)).containsExactly(marked);
        assertThat(bursts()).extracting(Burst::count).containsExactly(31L);
    }

    @Test
    void podsGoFromTheirMarks() throws IOException {
        story.mark("/registry/pods/shop/p0"); // stuck
        story.idle(1800);
        long marked = story.mark("/registry/pods/shop/p1");
        story.mark("/registry/pods/shop/p2");
        story.pass(30);
        story.delete("/registry/pods/shop/p", 3, 1);
        assertThat(starts(Story.of(Scope.Shape.RANGE, "/pods/"))).containsExactly(marked);
    }

    @Test
    void theSearchGoesBackUntilItFindsADeletion() throws IOException {
        story.put("/config/a0", "");
        assertThat(starts(Story.ALL)).isEmpty();
        story.delete("/config/a0");
        story.put("/config/a0", "");
        story.idle(7200);
        long deleted = story.delete("/config/a", 2, 1);
        for (int day = 0; day < 9; day++) {
            story.idle(86_400);
            story.put("/config/a0", "");
        }
        assertThat(starts(Story.ALL)).containsExactly(deleted);
        assertThat(starts(Story.of(Scope.Shape.KEY, "/config/a0"))).containsExactly(deleted);
    }

    @Test
    void contentThatWentBeforeItsNamespaceLeavesTheChoiceOpen() throws IOException {
        long content = story.delete("/registry/deployments/shop/d", 40, 2);
        story.pass(20);
        long marked = story.mark(NAMESPACE);
        story.delete(NAMESPACE);
        assertThat(starts(SHOP)).containsExactly(content, marked);
    }

    @Test
    void aSmallDeletionLongAfterALargeOneLeavesTheChoiceOpen() throws IOException {
        long large = story.delete("/config/old", 50, 1);
        story.idle(5 * 3600);
        long small = story.delete("/config/a", 3, 0);
        assertThat(starts(Story.ALL)).containsExactly(large, small);
    }

    @Test
    void theLastOfOccasionalDeletionsLeavesTheChoiceOpen() throws IOException {
        long missed = story.delete("/registry/configmaps/shop/prices");
        story.idle(600);
        long routine = story.delete("/registry/pods/shop/job");
        assertThat(starts(SHOP)).containsExactly(missed, routine);
    }

    @Test
    void aDeletionThatPausedLeavesTheChoiceOpen() throws IOException {
        long first = story.delete("/config/a", 50, 1);
        story.idle(120);
        long second = story.delete("/config/b", 50, 1);
        assertThat(starts(Story.ALL)).containsExactly(first, second);
    }

    @Test
    void aRequestIsListedWholeAndApartFromADeletionNearby() throws IOException {
        List<String> keys = new ArrayList<>(List.of("/web-config/db", "/webhook"));
        IntStream.range(0, 30).forEach(at -> keys.add("/web/k" + at));
        long request = story.deleteTogether(keys);
        story.pass(3);
        story.delete("/web/unrelated");
        assertThat(bursts())
                .extracting(Burst::prefix, Burst::count, burst -> burst.last().revision())
                .containsExactly(tuple(Bytes.utf8("/web"), 32L, request));
        assertThat(DeletionSearch.find(story.log(), Story.ALL, story.revision(), story.clock.now, unused -> {})
                        .candidates())
                .as("the request alone, or with its neighbour")
                .extracting(Burst::count)
                .containsExactly(32L, 33L);
    }

    @Test
    void aRequestCountsItsEventsAndItsKeysInOtherNamespaces() throws IOException {
        story.deleteTogether(
                List.of("/registry/events/a/e", "/registry/pods/a/p", "/registry/pods/a/q", "/registry/pods/b/p"));
        assertThat(bursts()).extracting(Burst::group, Burst::count).containsExactly(tuple(Burst.Group.ALL, 4L));
    }
}
