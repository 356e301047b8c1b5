package io.binnacle.prove.twins;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Three changes of members at once, one through each member. Each is safe alone.
 *
 * <ol>
 *   <li>The leader's disk stalls while the calls arrive, so that none is applied before the last is checked. etcd
 *       drops a change that reaches its log before the previous one is applied. On a busy machine one may come later,
 *       and etcd makes it without checking again. So it sometimes adds all three voters, and loses its quorum.
 *   <li>A server may make any of them, as long as it makes one. The members that remain must serve, and lose nothing.
 *   <li>The operator puts the cluster right. The steps depend on what was made, so they are not timed.
 * </ol>
 */
final class MemberMishaps {
    /** The stall lasts for three of these, which is well below an election timeout. */
    private static final Duration BETWEEN_CALLS = Duration.ofMillis(100);
    /** Longer than a server waits for a change that was dropped. */
    private static final Duration CALL_MAX = Duration.ofSeconds(20);
    /** On a busy machine, all three calls may fail. */
    private static final int ROUNDS_MAX = 3;

    private MemberMishaps() {}

    /** Adds three voters that never start. All three would cost the quorum. */
    static void addAtOnce(TwinSite site, List<Node> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        overlap(site, leaderFirst(site, order), List.of(addition(), addition(), addition()));
    }

    /** Each member is asked to remove the next. All three removals would leave nobody. */
    static void removeAtOnce(TwinSite site, List<Node> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        List<Node> hosts = leaderFirst(site, order);
        overlap(site, hosts, List.of(removal(hosts.get(1)), removal(hosts.get(2)), removal(hosts.get(0))));
    }

    /** Promotes a learner, removes a follower and adds a voter that never starts, in any order. */
    static void promoteAmongOthers(TwinSite site, List<Node> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        site.joinAsLearner(Stream.concat(order.stream(), Stream.of(site.spare)).toList());
        List<Node> hosts = leaderFirst(site, order);
        List<Message.Builder> changes = new ArrayList<>(List.of(
                MemberPromoteRequest.newBuilder().setID(site.spare.memberId()),
                removal(hosts.get(random.nextInt(1, hosts.size()))),
                addition()));
        Collections.shuffle(changes, random);
        overlap(site, hosts, changes);
    }

    /** First lets the members be connected for long enough that a change is allowed. */
    private static List<Node> leaderFirst(TwinSite site, List<Node> order) throws TwinSite.Failed {
        site.write(order.getFirst(), TwinSite.HEALTH_INTERVAL.toSecondsPart());
        Node leader = site.leader(order);
        return order.stream()
                .sorted(Comparator.comparing(host -> host != leader))
                .toList();
    }

    private static Message.Builder addition() {
        return MemberAddRequest.newBuilder()
                .addPeerURLs("http://" + ServerSetup.LOOPBACK + ":" + ServerSetup.freePort());
    }

    private static Message.Builder removal(Node host) {
        return MemberRemoveRequest.newBuilder().setID(host.memberId());
    }

    private static void overlap(TwinSite site, List<Node> hosts, List<Message.Builder> changes)
            throws IOException, TwinSite.Failed {
        site.asOnePoint("the cluster outlives changes that overlap", () -> {
            List<Member> before = members(site);
            List<Member> after = before;
            for (int round = 0; round < ROUNDS_MAX && after.equals(before); round++) {
                send(hosts, changes);
                after = members(site);
            }
            site.observe("one of the changes is made", !after.equals(before));
            putRight(site, after);
        });
    }

    /** Sends each change through its host, and waits for all answers. The first host leads. */
    private static void send(List<Node> hosts, List<Message.Builder> changes) throws IOException {
        List<EtcdClient> clients =
                hosts.stream().map(host -> host.connect(CALL_MAX)).toList();
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            clients.forEach(EtcdClient::status); // connects
            hosts.getFirst().delaySyncs(CALL_MAX);
            for (int at = 0; at < changes.size(); at++) {
                EtcdClient client = clients.get(at);
                Message.Builder change = changes.get(at);
                callers.execute(() -> client.call(change));
                Waiting.pause(BETWEEN_CALLS);
            }
            hosts.getFirst().delaySyncs(Duration.ZERO);
        } finally {
            clients.forEach(EtcdClient::close);
        }
    }

    /** The members, as a host lists them that has just taken a write and has thus applied all earlier changes. */
    private static List<Member> members(TwinSite site) throws TwinSite.Failed {
        List<Member> listed = new ArrayList<>();
        site.eventually(
                "somebody serves",
                () -> site.hosts.stream().anyMatch(host -> site.put(host) && listed.addAll(host.members())));
        listed.removeIf(site::isStandby);
        return listed;
    }

    /** Removes whoever is none of the three hosts, and adds those of them again that were removed. */
    private static void putRight(TwinSite site, List<Member> members) throws IOException, TwinSite.Failed {
        List<Node> cluster = new ArrayList<>(site.hosts);
        cluster.removeIf(host -> members.stream().noneMatch(host::is));
        List<Node> removed =
                site.hosts.stream().filter(host -> !cluster.contains(host)).toList();
        removed.forEach(Node::kill);
        site.observe("the remaining members serve", cluster);
        List<Member> extra = members.stream()
                .filter(member -> cluster.stream().noneMatch(host -> host.is(member)))
                .sorted(Comparator.comparing(site.spare::is)) // the quorum may need it until the others are gone
                .toList();
        for (Member member : extra) {
            site.etcdctl(cluster.getFirst(), "member", "remove", Long.toHexString(member.getID()));
        }
        site.spare.wipe();
        for (Node host : removed) {
            cluster.add(host);
            site.join(cluster);
        }
    }
}
