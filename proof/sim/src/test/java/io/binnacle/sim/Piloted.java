package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberAddResponse;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveResponse;
import io.binnacle.base.Seed;
import io.binnacle.member.apply.Member;
import io.binnacle.member.autopilot.AutopilotSettings;
import io.binnacle.member.autopilot.Mode;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import java.io.IOException;
import java.util.List;

/** A scripted cluster in mode {@code full}, which holds one key and whose first host leads. */
final class Piloted {

    static final long PATIENCE_NANOS = 20 * SECOND;
    static final AutopilotSettings FULL = new AutopilotSettings(Mode.FULL, PATIENCE_NANOS);

    final Script script;
    private int hostsMade;

    Piloted(int members) throws IOException {
        script = new Script(Seed.value(), members, 10_000, Bounds.WIDE, host -> host.autopilot(FULL));
        hostsMade = members;
        script.put(host(1), "k", "kept");
        script.lead(host(1));
        script.run(SECOND);
    }

    /** The host with this number, from 1. */
    Host host(int number) {
        return script.hosts.stream()
                .filter(host -> host.number() == number)
                .findAny()
                .orElseThrow();
    }

    long id(Host host) {
        return script.member(host).id();
    }

    /** The members, as the leader lists them. */
    List<Member> members() {
        return script.member(script.leader()).membership().members();
    }

    List<Long> ids() {
        return members().stream().map(Member::id).toList();
    }

    /** A new machine among the script's hosts, with no process. */
    Host newHost() throws IOException {
        Host host = new Host(script.world, ++hostsMade, script.net, script);
        host.autopilot(FULL);
        script.hosts.add(host);
        return host;
    }

    /** An operator adds a learner, and does not start it. */
    long addLearner(Host host) {
        script.run(6 * SECOND); // members must have been connected for five
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addPeerURLs(Setups.peerUrl(host.number()))
                .setIsLearner(true)
                .build();
        return script.must(script.leader(), "Cluster/MemberAdd", request, MemberAddResponse.parser())
                .getMember()
                .getID();
    }

    /** An operator removes a member. */
    void remove(long id) {
        MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(id).build();
        script.must(script.leader(), "Cluster/MemberRemove", request, MemberRemoveResponse.parser());
    }

    /** Returns the id that the host's member had. */
    long wipe(Host host) throws IOException {
        long id = id(host);
        host.kill(false);
        host.replaceDisk();
        return id;
    }

    static boolean votes(Host host) {
        Life life = host.life();
        if (life == null || !life.member().health().isReady()) return false;
        Member self = life.member().membership().member(life.member().id());
        return self != null && !self.learner();
    }

    /** Waits until the host votes in place of this id, and has the key. */
    void awaitInPlaceOf(Host host, long old) {
        script.until("host " + host.number() + " votes", () -> votes(host));
        assertThat(ids()).contains(id(host)).doesNotContain(old);
        assertThat(script.get(host, "k").getKvs(0).getValue().toStringUtf8()).isEqualTo("kept");
    }

    /** Lets twice the patience pass, in which the members must stay as they are. */
    void assertNothingChanges() {
        List<Member> before = members();
        script.run(2 * PATIENCE_NANOS);
        assertThat(members()).as("the members").isEqualTo(before);
    }

    /** Waits until a host's process has ended, and returns why. */
    String end(Host host) {
        script.until("host " + host.number() + " stops", () -> script.deaths.containsKey(host));
        return String.valueOf(script.deaths.get(host));
    }
}
