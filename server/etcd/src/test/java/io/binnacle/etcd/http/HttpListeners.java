package io.binnacle.etcd.http;

import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.metrics.MeteredDisk;
import io.binnacle.etcd.metrics.Metrics;
import io.binnacle.etcd.metrics.PeerSeries;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.jsonapi.JsonApi;
import io.binnacle.jsonapi.JsonMethods;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.wiring.WiredMember;
import io.binnacle.rpc.HttpHandler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** The HTTP handlers for one simulated member's ports. Its gRPC services reject every call. */
final class HttpListeners {

    private final SimMember sim = new SimMember();
    private final SimDisk disk = new SimDisk(new Random(2));
    private final WiredMember wired;
    private final LocalMember member;
    private final Map<String, HttpHandler> listeners = new TreeMap<>();

    HttpListeners() throws Exception {

        disk.createDirectories(Path.of("/d"));
        wired = sim.startWired(disk, List.of());
        member = wired.member();
        listeners.put("client", client(List.of("--enable-pprof")));
        listeners.put("metrics", ClientHttp.metricsPort(member, metrics(configOf(List.of())), Runnable::run));
        listeners.put("peer", wired.peerRoutes());
        sim.run(() -> member.membership().clusterVersion() != null
                && member.database().storageVersion().minor() == 7);
    }

    SimMember sim() {
        return sim;
    }

    /** The handler for the client, metrics or peer port. */
    HttpHandler listener(String name) {
        HttpHandler listener = listeners.get(name);
        if (listener == null) throw new AssertionError("no listener " + name);
        return listener;
    }

    /** A client port handler configured with different flags. */
    HttpHandler client(List<String> flags) throws Exception {
        ServerConfig config = configOf(flags);
        List<ClientHttp.Mount> mounts = new ArrayList<>();
        if (config.http().grpcGateway()) {
            JsonApi gateway = JsonMethods.gateway(List.of());
            mounts.add(new ClientHttp.Mount(JsonApi.PREFIX, gateway::handle));
        }
        if (config.http().pprof()) mounts.add(new Profiles(List.of("etcd"), Runnable::run).mount());
        return ClientHttp.clientPort(
                member,
                metrics(config),
                Runnable::run,
                new AccessControl(config.http(), () -> true),
                wired::mayReadKeys,
                Map.of("/debug/vars", new DebugVars(member, List.of("etcd", "--name=m1"))),
                mounts);
    }

    private Metrics metrics(ServerConfig config) {
        return new Metrics(
                config,
                wired,
                new MeteredDisk(disk, member.clock(), config.directories().walDir()),
                new PeerSeries(),
                List.of());
    }

    private static ServerConfig configOf(List<String> flags) throws Exception {
        return ServerConfig.of(Flags.parse(flags));
    }

    void raise(AlarmType type, boolean raised) throws Exception {
        boolean is = type == AlarmType.NOSPACE
                ? member.published().alarms().noSpace()
                : member.published().alarms().corrupt();
        if (is == raised) return;
        sim.alarm(raised ? AlarmRequest.AlarmAction.ACTIVATE : AlarmRequest.AlarmAction.DEACTIVATE, member.id(), type);
    }
}
