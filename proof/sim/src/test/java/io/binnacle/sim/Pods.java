package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.actions.Mode;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.config.Pod;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.client.Backup;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.User;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A scripted {@link StatefulSet}, with a client that writes through its Service all the time. No process may exit. */
final class Pods extends StatefulSet {
    final Script script;

    /** The revisions of the acknowledged writes, by key. */
    private final Map<String, Long> acknowledged = new TreeMap<>();

    Pods(long seed) {
        this(new Script(seed, 0, seed % 2 == 0 ? 10_000 : 20));
    }

    private Pods(Script script) {
        super(script.world, script.net);
        this.script = script;
        script.actAs(User.ROOT);
        install();
        write();
    }

    @Override
    Host newHost() {
        Host host = script.newHost();
        host.bounds = Bounds.WIDE;
        host.autopilot = new AutopilotSettings(Mode.FULL, AutopilotSettings.DEFAULT.patienceNanos());
        return host;
    }

    @Override
    void start(Host host, Pod pod) {
        script.names.put(host, "etcd-" + pod.ordinal());
        script.start(
                host, new MemberSetup.Cluster(List.of(pod.peerUrl()), Map.of(), "etcd-cluster", false, 1, false, pod));
    }

    @Override
    ClientLink link(Host host) {
        return script.link(2, host);
    }

    @Override
    void restores(Backup from) {
        script.forkHistory();
        acknowledged.values().removeIf(revision -> revision > from.revision());
    }

    /** Scales, and fails unless the voters are then the pods. */
    void resize(int count) {
        scale(count);
        expectWhole();
    }

    /** Pauses, and gives up all that the cluster holds. */
    void abandon() {
        giveUpCluster();
        script.forkHistory();
        acknowledged.clear();
    }

    private void write() {
        world.after(SECOND / 2, this::write);
        assertThat(script.deaths).as("the processes that have exited").isEmpty();
        List<Host> serving = serving();
        if (serving.isEmpty()) return;
        String key = "/app/" + now();
        var put = script.api.sendPut(serving.get(random.nextInt(serving.size())), key, "", SECOND / 2);
        world.after(SECOND / 2, () -> {
            if (put.answer instanceof Answer.Answered<PutResponse>(var done)) {
                acknowledged.put(key, done.getHeader().getRevision());
            }
        });
    }

    /** Also asserts that the ready pods take a write, and hold the same keys, with every acknowledged one. */
    @Override
    void expectService() {
        super.expectService();
        Set<String> lost = new TreeSet<>(acknowledged.keySet());
        var all = ApiCalls.rangeOf("/app/", "/app0").setRevision(script.put(ready().getFirst(), "now", ""));
        var held = ready().stream()
                .map(host -> script.api.range(host, all).getKvsList())
                .distinct()
                .toList();
        assertThat(held).as("the pods' different keys").hasSize(1);
        held.getFirst().forEach(pair -> lost.remove(pair.getKey().toStringUtf8()));
        assertThat(lost).as("lost writes").isEmpty();
    }

    List<Long> ids() {
        return script.members(pod(0)).stream().map(Member::id).toList();
    }
}
