package io.binnacle.etcd;

import io.binnacle.base.Check;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.metrics.PeerSeries;
import io.binnacle.etcd.net.Addresses;
import io.binnacle.etcd.net.CertificateWatch;
import io.binnacle.etcd.net.ClientListeners;
import io.binnacle.etcd.net.HostShares;
import io.binnacle.etcd.net.TlsSide;
import io.binnacle.io.Clock;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.cluster.HttpRemoteCluster;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.transport.RemoteCluster;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.replication.transport.TransportInbox;
import io.binnacle.member.replication.transport.http.LocalPeer;
import io.binnacle.member.replication.transport.http.PeerLimits;
import io.binnacle.member.replication.transport.http.PeerRequests;
import io.binnacle.member.replication.transport.http.PeerRoutes;
import io.binnacle.member.replication.transport.http.RaftTransport;
import io.binnacle.member.replication.transport.http.SnapshotFolder;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.wiring.WiredMember;
import io.binnacle.rpc.HttpClient;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.netty.NettyHttpClient;
import io.binnacle.rpc.netty.RpcConfig;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.rpc.netty.RpcServer;
import io.binnacle.rpc.netty.TlsDialling;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member's peer networking: outbound connections to other members and the handlers of its own peer port. */
final class PeerSide {

    private static final Logger LOG = LoggerFactory.getLogger(PeerSide.class);
    private static final String NO_CERTIFICATE = "cannot listen on TLS for %s: KeyFile and CertFile are not presented";

    private final ServerConfig config;
    private final TlsSide tls;
    private final RpcLoops loops;
    private final HostShares shares;
    private final Clock clock;
    private final Disk disk;
    private final Offload offload;
    private final HttpClient http;
    private final PeerRequests requests;
    private final PeerSeries series = new PeerSeries();
    private @Nullable RaftTransport transport;
    private @Nullable ClientListeners listeners;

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
            HostShares shares,
            Machine machine,
            Disk disk,
            Offload offload)
            throws StartError {
        this.config = config;
        this.tls = tls;
        this.loops = loops;
        this.shares = shares;
        this.clock = machine.clock();
        this.disk = disk;
        this.offload = offload;
        TlsDialling dialling = tls.dialling();
        this.http = machine.peers(new NettyHttpClient(loops, dialling, from, NettyHttpClient.UNLIMITED));
        // Clients decide how many requests are forwarded, so those have a limit. Raft's never wait behind them.
        HttpClient limited = machine.peers(new NettyHttpClient(loops, dialling, from, shares.forwardsPerLoop()));
        this.requests = new PeerRequests(limited, List.copyOf(loops.loops()));
    }

    /** Creates the Raft transport. Call once, when the member's identity is known. */
    Transport open(long memberId, long clusterId, TransportInbox inbox) {
        series.local(memberId);
        RaftTransport made = new RaftTransport(
                new LocalPeer(memberId, clusterId, config.network().advertisePeerUrls(), SemVer.SERVER),
                inbox,
                List.copyOf(loops.loops()),
                http,
                clock,
                offload,
                series,
                PeerLimits.of(TimeUnit.MILLISECONDS.toNanos(config.raft().electionMillis()), silenceNanos()));
        transport = made;
        return made;
    }

    PeerSeries series() {
        return series;
    }

    /** A client for a cluster that this member has not joined yet. */
    RemoteCluster remote() {
        return new HttpRemoteCluster(requests::call);
    }

    /** Sends requests to the other members of this cluster. */
    PeerCalls calls() {
        return requests::call;
    }

    /** Whether a peer is connected. Asked by the core thread, which starts after {@link #bind}. */
    boolean hasConnections() {
        return Check.present(listeners).hasConnections();
    }

    /** How long a peer may stall mid-transfer. */
    private long silenceNanos() {
        return Math.max(config.raft().raftReadNanos(), config.raft().raftWriteNanos());
    }

    /** Binds the peer URLs without accepting connections yet. */
    ClientListeners bind(WiredMember wired, List<RpcServer> open) throws StartError, IOException {
        Supplier<RpcServer.Builder> port = () -> ClientListeners.builder(loops, config)
                .limits(shares.peers())
                .config(RpcConfig.defaults().withBodySilence(silenceNanos()))
                .http(routes(wired.peerRoutes()));
        try {
            listeners = ClientListeners.bind(config.network().listenPeerUrls(), port, tls, open, NO_CERTIFICATE);
            return listeners;
        } catch (StartError refused) {
            LOG.atError().addKeyValue("error", refused.getMessage()).log("creating peer listener failed");
            throw refused;
        }
    }

    /** Puts Raft's routes in front of the member's others. */
    private HttpHandler routes(HttpHandler others) {
        SnapshotFolder folder =
                new SnapshotFolder(disk, config.directories().dataDir().resolve(DataLayout.SNAP), offload);
        return new PeerRoutes(Check.present(transport), folder)
                .addTo(HttpRoutes.builder(others))
                .build();
    }

    /** Prepares TLS for the peer listeners, with etcd's log lines and warnings. */
    static TlsSide tls(ServerConfig config, SecureRandom secrets, CertificateWatch watch) throws StartError {
        List<String> urls = config.network().listenPeerUrls();
        if (config.network().socketReuseAddress() || config.network().socketReusePort()) {
            LOG.atInfo()
                    .addKeyValue("reuse-address", config.network().socketReuseAddress())
                    .addKeyValue("reuse-port", config.network().socketReusePort())
                    .log("configuring socket options");
        }
        LOG.atInfo().addKeyValue("listen-peer-urls", urls).log("configuring peer listeners");
        TlsSide tls =
                TlsSide.of("peer", config.peerTls(), urls, config.directories().dataDir(), secrets, watch);
        tls.announce();
        tls.warnOfPlain(urls, "HTTP", "peer-client-cert-auth");
        try {
            for (String url : urls) {
                if (!Addresses.isSecure(url)) continue;
                if (!tls.hasCertificate()) {
                    throw new StartError(NO_CERTIFICATE.formatted(
                            Addresses.text(Addresses.of(List.of(url)).getFirst())));
                }
                tls.load(false);
            }
        } catch (StartError unusable) {
            LOG.atError().addKeyValue("error", unusable.getMessage()).log("creating peer listener failed");
            throw unusable;
        }
        return tls;
    }
}
