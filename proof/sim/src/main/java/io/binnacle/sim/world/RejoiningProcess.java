package io.binnacle.sim.world;

import io.binnacle.base.Bytes;
import io.binnacle.io.sim.PowerLost;
import io.binnacle.member.replication.startup.Loss;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.safety.autopilot.membership.AddressProof;
import io.binnacle.member.safety.autopilot.membership.Placement;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.util.Collections;
import java.util.List;

/** A process that has no member yet, because it is asking its cluster for a new id. */
final class RejoiningProcess implements PeerPort {

    private final World world;
    private final Host host;
    private final PeerNet net;
    private final MemberSetup setup;
    private final List<String> peerUrls;
    private final Placement placement;
    private boolean ended;

    RejoiningProcess(World world, Host host, PeerNet net, MemberSetup setup, Loss loss) throws IOException {
        this.world = world;
        this.host = host;
        this.net = net;
        this.setup = setup;
        this.peerUrls = host.hasItsAddress ? setup.cluster().advertisePeerUrls() : List.of();
        AddressProof proof = new AddressProof("host " + host.number() + " at " + world.now());
        this.placement =
                Placement.of(setup, loss, host.disk(), host.clock(), net.calls(host, () -> ended), host.scale, proof);
        net.rejoinings.add(this);
    }

    boolean listensAt(List<String> urls) {
        return !Collections.disjoint(peerUrls, urls);
    }

    @Override
    public Host host() {
        return host;
    }

    @Override
    public void serve(SimExchange request) {
        if (!ended) placement.peerPort().handle(request);
    }

    void ask() {
        for (Metadata headers : net.dials(host, peerUrls))
            serve(new SimExchange(User.NOBODY, "GET", "/raft/stream/message", headers, Bytes.EMPTY, _ -> {}));
        if (!ended) placement.ask(step -> world.at(host.pausedUntilNanos(), () -> take(step)));
    }

    String waitsFor() {
        return placement.waitsFor();
    }

    private void take(Placement.Step step) {
        if (ended) return;
        long pauseNanos;
        try {
            pauseNanos = step.run().toNanos();
            if (host.disk().isOff()) throw new PowerLost("a machine");
        } catch (StartError | IOException why) {
            host.notRejoined(why);
            return;
        }
        if (!placement.isDone()) {
            world.at(Math.max(world.now() + pauseNanos, host.pausedUntilNanos()), this::ask);
        } else {
            host.open(setup, placement.identity());
        }
    }

    void end() {
        ended = true;
        net.rejoinings.remove(this);
    }
}
