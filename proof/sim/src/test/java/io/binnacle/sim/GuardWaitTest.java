package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.io.Disk;
import io.binnacle.io.WaitSignal;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.state.config.MemberSetup.Timing;
import io.binnacle.member.state.slowrequests.CapturedLog;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long the guard holds a member back, what it says meanwhile, and how an operator ends that. */
class GuardWaitTest {
    private static final long MINUTE = 60 * SECOND;
    private static final PeerAnswer NOT_FOUND = new PeerAnswer.Answered(404, Metadata.EMPTY, Bytes.EMPTY);

    private final Script script = new Script(Seed.value(), 3, 10_000);
    private final Host a = script.host(1);
    private final Host b = script.host(2);
    private final Host c = script.host(3);
    private final WaitSignal signal = new WaitSignal(b.disk(), Host.DATA);

    GuardWaitTest() {
        script.put(a, "k", "v");
        script.run(5 * SECOND);
    }

    @Test
    void anEndlessWaitSaysSoAndTheRestartThatItSuggestsEndsIt() {
        loseAAndMoveB();
        script.start(b);
        script.run(70 * SECOND);
        assertThat(b.waitsFor()).contains("does not end by itself", "a restart of the ones that answer");

        script.restart(c, false);
        script.run(5 * SECOND);

        assertThat(b.waitsFor()).contains("goes on without them within a minute");
        awaitService(b);
    }

    @Test
    void aRestartIsNotSuggestedBesideEtcdOrWithoutAMajority() {
        script.net.overrides.response = (urls, path) ->
                urls.contains(Setups.peerUrl(c.number())) && path.endsWith("/progress") ? NOT_FOUND : null;
        loseAAndMoveB();
        script.start(b);
        script.run(5 * SECOND);
        assertThat(b.waitsFor()).contains("does not end by itself").doesNotContain("restart");

        script.net.overrides.response = (_, _) -> null;
        c.kill(false);
        script.run(10 * SECOND);
        assertThat(b.waitsFor()).contains("does not end by itself").doesNotContain("restart");
    }

    @Test
    void aSignalGivenBeforeTheStartEndsItsWaitAndNoLaterOne() throws IOException {
        loseAAndMoveB();
        giveSignal();

        script.start(b);

        awaitService(b);
        assertThat(signal.isGiven()).isFalse();
        loseAAndMoveB();
        script.start(b);
        assertWaits();
    }

    @ParameterizedTest
    @ValueSource(strings = {"made by hand", "expired", "copied"})
    void aSignalThatMayBeLeftOverIsDroppedAtTheStartWithAWarning(String how) throws IOException {
        loseAAndMoveB();
        if (how.equals("made by hand")) {
            b.disk().open(signal.path(), Disk.Open.CREATE_NEW).close();
        } else if (how.equals("expired")) {
            long then = b.clock().wallMillis() - WaitSignal.LIFETIME.toMillis() - 1;
            b.disk().rename(signal.draft(then), signal.path());
        } else {
            giveSignal();
            b.disk().renewFiles();
        }

        try (var lines = new CapturedLog("io.binnacle.member.safety.guard.WaitNotice", Level.WARN)) {
            script.start(b);
            assertWaits();
            assertThat(lines.list.getFirst().getMessage()).contains("ignoring a signal");
            assertThat(lines.list.getFirst().getKeyValuePairs().toString()).contains(signal.command());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 50})
    void aMajorityWaitsAMinuteForTheRestWhateverTheElectionTimeout(int electionSeconds) {
        loseAAndMoveB();
        c.kill(false);
        electionTimeout(electionSeconds);

        try (var lines = new CapturedLog("io.binnacle.member.safety.guard.Quarantine", Level.WARN)) {
            script.start(c);
            script.start(b);
            script.run(11 * SECOND);
            assertThat(b.waitsFor()).contains("within a minute");
            script.run(47 * SECOND);
            assertThat(lines.list).isEmpty();

            script.run(4 * SECOND);

            assertThat(lines.list.getFirst().getKeyValuePairs().toString()).contains("waits no longer");
        }
        script.run(2L * electionSeconds * SECOND);
        awaitService(b);
    }

    @Test
    void aLeaderThatCannotBeAskedIsFollowedAfterAMinuteWhateverTheElectionTimeout() {
        startBWhereItCannotAsk();

        script.run(MINUTE - 2 * SECOND);
        assertThat(script.leadership(b).leader()).isZero();
        script.run(5 * SECOND);

        assertThat(script.leadership(b).leader()).isEqualTo(script.id(a));
    }

    @Test
    void aPeerThatWasAwayForThatMinuteIsNotAdmittedUnaskedOnItsReturn() {
        startBWhereItCannotAsk();
        script.run(2 * SECOND);
        script.isolate(b, true);
        script.run(70 * SECOND);

        script.isolate(b, false);
        script.run(10 * SECOND);

        assertThat(script.leadership(b).leader()).isZero();
    }

    @Test
    void aLoneMemberGivesUpOnStrangersWithinAMinuteWhateverTheElectionTimeout() {
        script.damaged.add(b);
        script.net.cut(b, a, true);
        script.net.cut(b, c, true);
        script.wipe(b);
        script.names.put(b, "stranger");
        script.token = "another";
        electionTimeout(50);
        script.start(b, Map.of("stranger", List.of(Setups.peerUrl(b.number()))), false);

        script.run(15 * SECOND);
        assertThat(b.waitsFor()).contains("for at most a minute");
        script.run(MINUTE - 15 * SECOND);

        assertThat(script.isReady(b)).isTrue();
    }

    private void startBWhereItCannotAsk() {
        script.lead(a);
        b.kill(false);
        script.net.overrides.response =
                (urls, _) -> urls.contains(Setups.peerUrl(b.number())) ? null : new PeerAnswer.Failed("refused");
        electionTimeout(50);
        script.start(b);
    }

    private void electionTimeout(int seconds) {
        script.timing = new Timing(100 * MILLI, true, seconds * 10, true, (5 + 2 * seconds) * SECOND);
    }

    /** Leaves c running, and b stopped on a copy. */
    private void loseAAndMoveB() {
        a.kill(false);
        b.kill(false);
        b.disk().renewFiles();
    }

    private void giveSignal() throws IOException {
        b.disk().rename(signal.draft(b.clock().wallMillis()), signal.path());
    }

    private void assertWaits() {
        script.run(20 * SECOND);
        assertThat(b.waitsFor()).endsWith("run: binnacle stop-waiting --data-dir=/d/data");
    }

    private void awaitService(Host host) {
        script.awaitReady(host);
        assertThat(script.api.value(host, "k")).isEqualTo("v");
        script.run(5 * SECOND); // until it has noted that it is up to date
    }
}
