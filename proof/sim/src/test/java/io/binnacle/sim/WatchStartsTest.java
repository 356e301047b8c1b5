package io.binnacle.sim;

import static io.binnacle.sim.Watching.from;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.rpc.Metadata;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.Test;

/** Tests watchers that start at a nonexistent revision, or before their member can identify the caller. */
class WatchStartsTest {

    /** Known etcd bug: catching such a watcher up from that revision crashed the member. */
    @Test
    void aWatcherFromBelowZeroIsRefusedAndOthersOfItsStreamGoOn() throws Exception {
        Script script = new Script(61, 1, 10_000);
        Host host = script.hosts.getFirst();

        Watching watching = script.watch(host, 1, from("k", -1), from("k", 0), from("k", Long.MIN_VALUE));
        long written = script.put(host, "k", "v");

        script.until("the event comes", () -> !watching.events().isEmpty());
        assertThat(watching.revisions()).containsExactly(written);
        assertThat(watching.cancelled())
                .hasSize(2)
                .allMatch(refused -> refused.getCreated() && refused.getWatchId() == -1);
    }

    @Test
    void aWatcherThatEndedByACompactionHoldsBackNoProgressOfOthers() throws Exception {
        Script script = new Script(62, 1, 10_000);
        Host host = script.hosts.getFirst();
        script.puts(host, "k", 10);
        script.compact(host, 8);
        Watching watching = script.watch(host, 1, from("k", 2), from("k", 0));
        script.until(
                "the first is told of the compaction",
                () -> watching.cancelled().size() == 1);

        watching.askProgress();

        script.until("progress is reported", () -> !watching.progress().isEmpty());
        assertThat(watching.progress().getFirst().getHeader().getRevision())
                .isEqualTo(script.get(host, "k").getHeader().getRevision());
        Watching ended = script.watch(host, 2, from("k", 2));
        script.until("it is told of the compaction", () -> ended.cancelled().size() == 1);
        ended.askProgress();
        script.run(Script.SECOND);
        assertThat(ended.progress()).as("nobody is left to hear it").isEmpty();
    }

    /**
     * A client that logs in at one member and immediately calls another must not get an invalid-token error. One whose
     * entry will never come must get it soon.
     */
    @Test
    void aStreamWhoseTokenItsMemberHasNotHeardOfYetWaitsOnlyUntilItHasCaughtUp() throws Exception {
        Script script = new Script(63, 3, 10_000);
        script.core.enableAuth();
        script.run(Script.SECOND);
        Host follower = script.follower();

        String token = script.core.logIn("root");
        long behind = script.member(script.leader()).published().appliedIndex()
                - script.member(follower).published().appliedIndex();
        Watching watching = new Watching(script, follower, 1, Metadata.of("token", token), from("k", 0));

        assertThat(behind).as("entries that the member has still to apply").isPositive();
        assertThat(watching.end).isNull();
        assertThat(watching.cancelled()).isEmpty();

        long began = script.world.now();
        Watching stale =
                new Watching(script, follower, 2, Metadata.of("token", "before-a-restore.1000000"), from("k", 0));
        assertThat(stale.cancelled())
                .singleElement()
                .matches(refused -> refused.getCancelReason().contains("invalid auth token"));
        assertThat(script.world.now() - began).isLessThan(Script.SECOND);
    }
}
