package io.binnacle.etcd;

import io.binnacle.base.Check;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.http.PlainAnswers;
import io.binnacle.etcd.metrics.PeerSeries;
import io.binnacle.etcd.net.TlsSide;
import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.io.Offload;
import io.binnacle.member.apply.SemVer;
import io.binnacle.member.cluster.HttpMembers;
import io.binnacle.member.cluster.HttpRemoteCluster;
import io.binnacle.member.cluster.OtherMembers;
import io.binnacle.member.cluster.PeerHttp;
import io.binnacle.member.cluster.Reconfiguration;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.RemoteCluster;
import io.binnacle.member.consensus.StartError;
import io.binnacle.member.consensus.Transport;
import io.binnacle.member.peer.LocalPeer;
import io.binnacle.member.peer.PeerLimits;
import io.binnacle.member.peer.PeerRequests;
import io.binnacle.member.peer.PeerRoutes;
import io.binnacle.member.peer.RaftTransport;
import io.binnacle.member.peer.SnapshotFolder;
import io.binnacle.member.service.RefusalStatus;
import io.binnacle.member.service.Services;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.netty.NettyHttpClient;
import io.binnacle.rpc.netty.RpcConfig;
import io.binnacle.rpc.netty.RpcLoops;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A member's peer networking: outbound connections to other members and the handlers of its own peer port. */
final class PeerSide {

    private final ServerConfig config;
    private final RpcLoops loops;
    private final Clock clock;
    private final Disk disk;
    private final Offload offload;
    private final NettyHttpClient http;
    private final PeerRequests requests;
    private final PeerSeries series = new PeerSeries();
    private @Nullable RaftTransport transport;

    /**
     * Sets up the client for connections to peers.
     *
     * @param from source address for connections; null for any
     * @throws StartError if a TLS file is unusable
     */
    PeerSide(
            ServerConfig config,
            TlsSide tls,
            @Nullable InetAddress from,
            RpcLoops loops,
            Clock clock,
            Disk disk,
            Offload offload)
            throws StartError {
        this.config = config;
        this.loops = loops;
        this.clock = clock;
        this.disk = disk;
        this.offload = offload;
        this.http = new NettyHttpClient(loops, offload::run, tls.dialling(), from);
        this.requests = new PeerRequests(http, List.copyOf(loops.loops()));
    }

    /** Creates the Raft transport. Call once, when the member's identity is known. */
    Transport open(long memberId, long clusterId) {
        series.local(memberId);
        RaftTransport made = new RaftTransport(
                new LocalPeer(memberId, clusterId, config.advertisePeerUrls(), SemVer.SERVER),
                List.copyOf(loops.loops()),
                http,
                clock,
                offload,
                series,
                PeerLimits.of(TimeUnit.MILLISECONDS.toNanos(config.electionMillis()), silenceNanos()));
        transport = made;
        return made;
    }

    /** Peer traffic metrics. */
    PeerSeries series() {
        return series;
    }

    /** A client for a cluster that this member has not joined yet. */
    RemoteCluster remote() {
        return new HttpRemoteCluster(requests::call);
    }

    /** A client for the other members of this cluster. */
    OtherMembers others(LocalMember member) {
        return new HttpMembers(requests::call, member.clusterId());
    }

    /** How long a peer may stall mid-transfer. */
    private long silenceNanos() {
        return Math.max(config.raftReadNanos(), config.raftWriteNanos());
    }

    /** The limits of the peer port. */
    RpcConfig limits() {
        return RpcConfig.defaults().withBodySilence(silenceNanos());
    }

    /** The peer port's HTTP handler. */
    HttpHandler routes(LocalMember member, Services services, Reconfiguration changes) {
        HttpHandler duties = new PeerHttp(
                        member, changes, why -> RefusalStatus.of(why).message(), services::mayAdminister, offload)
                .routes(exchange -> PlainAnswers.notFound(exchange));
        SnapshotFolder folder = new SnapshotFolder(disk, config.dataDir().resolve("member/snap"), offload);
        return new PeerRoutes(Check.present(transport), folder)
                .addTo(HttpRoutes.builder(duties))
                .build();
    }
}
