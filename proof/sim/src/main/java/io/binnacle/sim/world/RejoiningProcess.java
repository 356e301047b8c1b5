package io.binnacle.sim.world;

import io.binnacle.base.Bytes;
import io.binnacle.io.sim.PowerLost;
import io.binnacle.member.autopilot.membership.AddressProof;
import io.binnacle.member.autopilot.membership.Rejoin;
import io.binnacle.member.peer.PeerAnswer;
import io.binnacle.member.setup.MemberSetup;
import io.binnacle.member.start.Loss;
import io.binnacle.member.start.NewIdentity;
import io.binnacle.member.start.StartError;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** A process that has no member yet, because it is asking its cluster for a new id. */
final class RejoiningProcess implements PeerPort {

    private final World world;
    private final Host host;
    private final PeerNet net;
    private final List<String> peerUrls;
    private final AddressProof proof;
    private final Rejoin rejoin;
    private final Consumer<NewIdentity> granted;
    private final Consumer<Exception> failed;
    private boolean ended;

    RejoiningProcess(
            World world,
            Host host,
            PeerNet net,
            MemberSetup setup,
            Loss loss,
            Consumer<NewIdentity> granted,
            Consumer<Exception> failed)
            throws IOException {
        this.world = world;
        this.host = host;
        this.net = net;
        this.peerUrls = host.hasItsAddress ? setup.cluster().advertisePeerUrls() : List.of();
        this.proof = new AddressProof("host " + host.number());
        this.rejoin = new Rejoin(setup, loss, host.disk(), host.clock(), net.calls(host, () -> ended), proof);
        net.rejoinings.add(this);
        this.granted = granted;
        this.failed = failed;
    }

    boolean listensAt(List<String> urls) {
        return !Collections.disjoint(peerUrls, urls);
    }

    @Override
    public Host host() {
        return host;
    }

    @Override
    public void peerRequest(
            User from, String method, String path, Metadata headers, Bytes body, SimExchange.Answer answer) {
        if (!ended) proof.handle(new SimExchange(null, from, method, path, headers, body, answer));
    }

    void ask() {
        if (!ended) rejoin.ask(response -> world.at(host.pausedUntilNanos(), () -> onResponse(response)));
    }

    private void onResponse(PeerAnswer response) {
        if (ended) return;
        long pauseNanos;
        try {
            pauseNanos = rejoin.onResponse(response);
            if (host.disk().isOff()) throw new PowerLost("a machine");
        } catch (StartError | IOException why) {
            failed.accept(why);
            return;
        }
        NewIdentity identity = rejoin.identity();
        if (identity == null) {
            world.at(Math.max(world.now() + pauseNanos, host.pausedUntilNanos()), this::ask);
        } else {
            granted.accept(identity);
        }
    }

    void end() {
        ended = true;
        net.rejoinings.remove(this);
    }
}
