package io.binnacle.sim;

import static io.binnacle.sim.ApiCalls.rangeOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberPromoteResponse;
import io.binnacle.base.Seed;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.member.autopilot.AutopilotSettings;
import io.binnacle.member.autopilot.Mode;
import io.binnacle.sim.fault.DatabaseDamage;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * A flipped value and a forced new cluster. Both break the history that clients have seen, so a full simulation cannot
 * include them. A seed draws the cluster, its history, the member that is hit and the moment.
 */
class RandomMishapTest {

    private static final String VALUE = "x".repeat(200);
    private static final int SEEDS = 24;

    @Test
    void theAlarmNamesTheDamagedMemberWhoeverLeads() throws Exception {
        long first = Seed.value();
        for (long seed = first; seed - first < Seed.count(SEEDS); seed++) {
            Draw draw = new Draw(seed);
            Script script = draw.script;
            Host victim = draw.anyOf(script.hosts);
            long id = script.member(victim).id();
            Host leader = draw.voters.contains(victim) && draw.random.nextBoolean() ? victim : draw.anyOf(draw.voters);
            for (Host host : script.hosts) draw.assertKeys(host, draw.keys);
            script.damaged.add(victim);
            for (Host host : script.hosts) host.stop(); // so that no check is due before the leader is chosen
            for (Host host : script.hosts) host.autopilot(new AutopilotSettings(Mode.OFF, Script.SECOND));
            DatabaseDamage.value(victim, DatabaseDamage.DATABASE, VALUE, 0);
            script.hosts.forEach(script::start);
            script.awaitReady();
            script.lead(leader);

            script.until(
                    draw + ": all know of an alarm",
                    () -> script.hosts.stream()
                            .noneMatch(host -> named(script, host).isEmpty()));

            for (Host host : script.hosts) {
                assertThat(named(script, host)).as("%s: the alarm names", draw).containsExactly(id);
                if (host != victim) draw.assertKeys(host, draw.keys);
            }
            script.leaderOtherThan(victim);
            // The simulated transport reports a status that no sound member may send as a violation.
            assertThatThrownBy(() -> draw.assertKeys(victim, draw.keys), "%s: the damaged member refuses", draw)
                    .hasMessageContaining("etcdserver: corrupt cluster");
        }
    }

    @Test
    void anyForcedSurvivorKeepsWhatItHasServedAndStartsAgainWithoutTheFlag() throws IOException {
        long first = Seed.value();
        for (long seed = first; seed - first < Seed.count(SEEDS); seed++) {
            Draw draw = new Draw(seed);
            Script script = draw.script;
            Host survivor = draw.anyOf(draw.random.nextBoolean() ? script.hosts : List.of(script.hosts.getLast()));
            draw.assertKeys(survivor, draw.keys);
            script.run(Script.SECOND); // the database has them, whatever commit index the log was left with
            if (draw.voters.size() < script.hosts.size() && draw.random.nextBoolean()) beginPromotion(draw);
            for (Host host : script.hosts) host.kill(draw.random.nextBoolean());
            script.damaged.add(survivor); // its log parts from the others'

            if (draw.random.nextBoolean()) forceUntilThePowerFails(draw, survivor);
            script.force(survivor);
            script.run(Script.SECOND);
            assertThat(script.deaths).as("%s: the forced start", draw).isEmpty();
            script.put(survivor, "k" + draw.keys, VALUE);
            survivor.kill(true);
            script.start(survivor);

            draw.assertKeys(survivor, draw.keys + 1);
            assertThat(script.member(survivor).membership().members())
                    .as("%s: the members", draw)
                    .singleElement()
                    .matches(only -> !only.learner());
        }
    }

    /** Stops at a moment when the learner's promotion may be in some logs, and committed or not. */
    private static void beginPromotion(Draw draw) {
        Script script = draw.script;
        MemberPromoteRequest request = MemberPromoteRequest.newBuilder()
                .setID(script.member(script.hosts.getLast()).id())
                .build();
        script.send(script.leader(), "Cluster/MemberPromote", request, MemberPromoteResponse.parser(), Script.SECOND);
        script.run(draw.random.nextLong(Script.SECOND / 50));
    }

    private static void forceUntilThePowerFails(Draw draw, Host survivor) {
        int[] left = {draw.random.nextInt(20)};
        survivor.disk()
                .faults(operation -> operation.kind().mutates() && left[0]-- == 0 ? new DiskFault.PowerLoss() : null);
        draw.script.force(survivor);
        draw.script.run(Script.SECOND);
        survivor.disk().faults(_ -> null);
        survivor.kill(true);
    }

    private static List<Long> named(Script script, Host host) {
        return script.core.alarms(host).stream().map(AlarmMember::getMemberID).toList();
    }

    /** Three to five voters, perhaps a learner, and some keys, with or without snapshots and a compaction. */
    private static final class Draw {
        final SplittableRandom random;
        final Script script;
        final List<Host> voters;
        final int keys;

        Draw(long seed) throws IOException {
            random = new SplittableRandom(seed);
            script = new Script(seed, random.nextInt(3, 6), random.nextBoolean() ? 10_000 : random.nextInt(5, 20));
            voters = List.copyOf(script.hosts);
            keys = random.nextInt(1, 30);
            int learnerAt = random.nextInt(2 * keys);
            int compactAt = random.nextInt(2 * keys);
            for (int key = 0; key < keys; key++) {
                if (key == learnerAt) script.grow(true);
                long revision = script.put(anyOf(voters), "k" + key, VALUE);
                if (key == compactAt) script.compact(script.leader(), revision);
            }
        }

        Host anyOf(List<Host> hosts) {
            return hosts.get(random.nextInt(hosts.size()));
        }

        /** Waits until the member has that many keys, and asserts their values. Learners serve such a read too. */
        void assertKeys(Host host, int count) {
            script.until(
                    this + ": host " + host.number() + " has all keys",
                    () -> script.member(host).published().kv().revision() > count);
            var all = rangeOf("k", "l").setSerializable(true);
            assertThat(script.api.range(host, all).getKvsList())
                    .as("%s: the keys of host %d", this, host.number())
                    .hasSize(count)
                    .allMatch(pair -> pair.getValue().toStringUtf8().equals(VALUE));
        }

        @Override
        public String toString() {
            return "seed " + script.world.seed();
        }
    }
}
