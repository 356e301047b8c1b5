package io.binnacle.member.replication.transport.http;

import io.binnacle.io.Clock;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.replication.transport.TransportInbox;
import io.binnacle.member.state.commands.Member;
import io.binnacle.raft.Message;
import io.binnacle.rpc.HttpClient;
import io.binnacle.rpc.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries Raft messages between members over HTTP, as etcd does. The inbound side is {@link PeerRoutes}. Methods are
 * called by the consensus agent, except for {@link #activeSince}.
 */
public final class RaftTransport implements Transport {

    private static final Logger LOG = LoggerFactory.getLogger(RaftTransport.class);
    /** Maximum senders to respond to that are not yet known as members. */
    private static final int REMOTES_MAX = 64;

    private final Surroundings around;
    private final List<Loop> loops;
    private final Map<Long, PeerLink> peers = new ConcurrentHashMap<>();
    private final Map<Long, PeerLink> remotes = new ConcurrentHashMap<>();
    private final List<PeerLink> touched = new ArrayList<>(); // links used in the current batch

    /**
     * Creates a transport with no peers.
     *
     * @param self this member
     * @param inbox takes what is received
     * @param loops event loops for connections; the same ones the HTTP client uses
     * @param http opens the connections
     * @param offload reads and writes snapshots off the event loops
     * @param events the metrics listener
     */
    public RaftTransport(
            LocalPeer self,
            TransportInbox inbox,
            List<Loop> loops,
            HttpClient http,
            Clock clock,
            Offload offload,
            PeerEvents events,
            PeerLimits limits) {
        this.around = new Surroundings(self, http, clock, offload, events, limits, new Incoming(self, inbox));
        this.loops = List.copyOf(loops);
    }

    @Override
    public void send(List<Message> messages) {
        for (int at = 0; at < messages.size(); at++) {
            Message message = messages.get(at);
            PeerLink link = peers.get(message.to());
            if (link == null) link = remotes.get(message.to());
            if (link == null) {
                LOG.debug("ignored message send request; unknown remote peer target {}", message.to());
                continue;
            }
            link.send(message);
            if (!touched.contains(link)) touched.add(link); // a handful at most
        }
        for (int at = 0; at < touched.size(); at++) touched.get(at).flush();
        touched.clear();
    }

    @Override
    public boolean takesProposals(long id) {
        PeerLink link = peers.get(id);
        return link == null || link.takesProposals();
    }

    @Override
    public void sendSnapshot(Message message, SnapshotSource database) {
        PeerLink link = peers.get(message.to());
        if (link != null) {
            link.sendSnapshot(message, database);
            return;
        }
        around.offload().run(database::close);
        around.incoming().inbox().snapshotSent(message.to(), false);
    }

    @Override
    public void addPeer(long id, List<String> peerUrls) {
        addPeer(id, peerUrls, true);
    }

    /** Adds a peer. Unless {@code dials}, it is only posted to, and no stream or probe stays open. */
    public void addPeer(long id, List<String> peerUrls, boolean dials) {
        if (id == around.self().id() || peers.containsKey(id)) return;
        PeerLink link = new PeerLink(id, peerUrls, loopOf(id), around, dials);
        peers.put(id, link);
        link.start();
        PeerLink remote = remotes.remove(id);
        if (remote != null) remote.stop();
        LOG.atInfo()
                .addKeyValue("local-member-id", around.self().hexId())
                .addKeyValue("remote-peer-id", Member.hex(id))
                .addKeyValue("remote-peer-urls", peerUrls)
                .log("added remote peer");
    }

    @Override
    public void updatePeer(long id, List<String> peerUrls) {
        PeerLink link = peers.get(id);
        if (link == null) return;
        link.update(peerUrls);
        LOG.atInfo()
                .addKeyValue("local-member-id", around.self().hexId())
                .addKeyValue("updated-remote-peer-id", Member.hex(id))
                .addKeyValue("updated-remote-peer-urls", peerUrls)
                .log("updated remote peer");
    }

    @Override
    public void removePeer(long id) {
        PeerLink link = peers.remove(id);
        if (link == null) return;
        link.stop();
        LOG.atInfo()
                .addKeyValue("local-member-id", around.self().hexId())
                .addKeyValue("removed-remote-peer-id", Member.hex(id))
                .log("removed remote peer");
    }

    @Override
    public void removeAll() {
        for (Map<Long, PeerLink> links : List.of(peers, remotes)) {
            for (Long id : List.copyOf(links.keySet())) {
                PeerLink link = links.remove(id);
                if (link != null) link.stop();
            }
        }
    }

    @Override
    public long activeSince(long id) {
        PeerLink link = peers.get(id);
        return link == null ? INACTIVE : link.status().activeSince();
    }

    private Loop loopOf(long id) {
        return loops.get((int) Long.remainderUnsigned(id, loops.size()));
    }

    // Called by the routes, on any event loop.

    Surroundings around() {
        return around;
    }

    @Nullable
    PeerLink peer(long id) {
        return peers.get(id);
    }

    @Nullable
    PeerLink remote(long id) {
        return remotes.get(id);
    }

    /**
     * Registers a sender from the same cluster that this member does not know yet because it is lagging. Responses go
     * to the sender's advertised URLs until it becomes a known member.
     */
    void met(long id, List<String> peerUrls) {
        if (id == around.self().id()
                || peers.containsKey(id)
                || remotes.containsKey(id)
                || remotes.size() >= REMOTES_MAX) {
            return;
        }
        if (around.incoming().inbox().removed(id)) return;
        if (peerUrls.stream().allMatch(url -> UrlChoice.targetOf(url) == null)) return;
        PeerLink remote = new PeerLink(id, peerUrls, loopOf(id), around, false);
        if (remotes.putIfAbsent(id, remote) != null) return;
        remote.start();
        LOG.atInfo()
                .addKeyValue("local-member-id", around.self().hexId())
                .addKeyValue("remote-peer-id", Member.hex(id))
                .addKeyValue("remote-peer-urls", peerUrls)
                .log("added new remote peer");
    }
}
