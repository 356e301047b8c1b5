package io.binnacle.sim.fault;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.MemberUpdateRequest;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.Host;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Changes the membership through etcd's API, sending requests to random members. A step with an unknown outcome is
 * retried until a response confirms it.
 *
 * @param bootNanos how long after its member was added a new machine starts
 */
record Operator(Cluster cluster, SplittableRandom random, long bootNanos) {

    private static final long SECOND = 1_000_000_000L;

    Operator(Cluster cluster, SplittableRandom random) {
        this(cluster, random, 0);
    }

    /** Removes a member. Occasionally the member is unreachable by then and never learns of its removal. */
    void remove(Host host, long id, Runnable then) {
        if (cluster.hosts().size() > 2 && random.nextInt(3) == 0) cluster.cutOff(host);
        removeConnected(host, id, then);
    }

    /** Removes a member without cutting it off. */
    void removeConnected(Host host, long id, Runnable then) {
        Runnable removed = () -> cluster.world.await(() -> maySwitchOff(id), () -> {
            cluster.retire(host);
            then.run();
        });
        MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(id).build();
        ask(Rpc.memberRemove(), request, answer -> removed.run(), why -> {
            if (why.message().contains("member not found")) {
                removed.run();
            } else {
                later(() -> removeConnected(host, id, then));
            }
        });
    }

    /** The other of two may need a removed member to hear that the removal is committed, as with etcd. */
    private boolean maySwitchOff(long id) {
        return cluster.running().filter(other -> other.id() != id).anyMatch(other -> {
            var known = other.membership();
            return known.voters() > (known.member(id) == null ? 1 : 2) || known.isLastVoter(other.id());
        });
    }

    /** Removes a member, and adds a voter on a new machine in its place. */
    void replace(Host old, long oldId, Runnable done) {
        boolean asLearner = random.nextInt(3) > 0;
        Consumer<Host> replaced = fresh -> {
            cluster.world.note("host " + fresh.number() + " has replaced host " + old.number());
            done.run();
        };
        remove(old, oldId, () -> addVoter(asLearner, replaced));
    }

    /** Adds a voter on a new machine, either as a learner that is then promoted or directly. */
    void addVoter(boolean asLearner, Consumer<Host> then) {
        add(asLearner, (fresh, id) -> {
            if (asLearner) {
                promote(id, () -> then.accept(fresh));
            } else {
                then.accept(fresh);
            }
        });
    }

    /** Adds a member on a new machine and waits until it serves. {@code then} gets its host and its id. */
    void add(boolean learner, ObjLongConsumer<Host> then) {
        add(cluster.newHost(), learner, then);
    }

    /**
     * If an earlier attempt succeeded unnoticed, the retry is rejected for its duplicate URL and the member is then
     * looked up.
     */
    void add(Host host, boolean learner, ObjLongConsumer<Host> then) {
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addPeerURLs(cluster.peerUrl(host))
                .setIsLearner(learner)
                .build();
        ask(
                Rpc.memberAdd(),
                request,
                added -> join(host, added.getMember().getID(), added.getMembersList(), then),
                why -> later(() -> look(host, learner, then)));
    }

    /** Not linearizable, because the new member may be needed for a quorum. */
    private void look(Host host, boolean learner, ObjLongConsumer<Host> then) {
        MemberListRequest request =
                MemberListRequest.newBuilder().setLinearizable(false).build();
        ask(
                Rpc.memberList(),
                request,
                list -> {
                    if (!joinIfListed(host, list.getMembersList(), then)) add(host, learner, then);
                },
                why -> {
                    if (!joinIfListed(host, listedOnPeerPort(), then)) later(() -> look(host, learner, then));
                });
    }

    /**
     * What the running member that has applied the most lists on its peer port. A sole member that restarts after
     * adding a voter serves no clients until that one runs, as in etcd.
     */
    private List<Member> listedOnPeerPort() {
        return cluster
                .running()
                .max(Comparator.comparingLong(member -> member.published().appliedIndex()))
                .stream()
                .flatMap(newest -> newest.membership().members().stream())
                .map(member -> Member.newBuilder()
                        .setID(member.id())
                        .setName(member.name())
                        .addAllPeerURLs(member.peerUrls())
                        .build())
                .toList();
    }

    private boolean joinIfListed(Host host, List<Member> members, ObjLongConsumer<Host> then) {
        for (Member member : members) {
            if (!member.getPeerURLsList().contains(cluster.peerUrl(host))) continue;
            join(host, member.getID(), members, then);
            return true;
        }
        return false;
    }

    private void join(Host host, long id, List<Member> members, ObjLongConsumer<Host> then) {
        cluster.setups().join(host, members);
        cluster.world.after(bootNanos, () -> {
            cluster.join(host);
            awaitReady(host, id, then);
        });
    }

    /** A newcomer starts only if its flags name today's members, so they are rewritten while it is down. */
    private void awaitReady(Host host, long id, ObjLongConsumer<Host> then) {
        if (host.isReady()) {
            then.accept(host, id);
            return;
        }
        List<Member> members = host.isUp() ? List.of() : listedOnPeerPort();
        if (members.stream().anyMatch(member -> member.getID() == id))
            cluster.setups().join(host, members);
        later(() -> awaitReady(host, id, then));
    }

    /** Promotes a learner to a voter. */
    void promote(long id, Runnable then) {
        promote(cluster.anybody(random), id, then);
    }

    private void promote(Host host, long id, Runnable then) {
        MemberPromoteRequest request =
                MemberPromoteRequest.newBuilder().setID(id).build();
        cluster.ask(host, Rpc.memberPromote(), request, promoted -> then.run(), why -> {
            Host leader = cluster.leader();
            if (why.message().endsWith("can only promote a learner member")) {
                then.run();
            } else if (why.message().endsWith("not leader") && leader != null) {
                later(() -> promote(leader, id, then));
            } else {
                later(() -> promote(id, then));
            }
        });
    }

    /** Updates a member's peer URLs. */
    void move(long id, List<String> peerUrls, Runnable then) {
        MemberUpdateRequest request = MemberUpdateRequest.newBuilder()
                .setID(id)
                .addAllPeerURLs(peerUrls)
                .build();
        ask(Rpc.memberUpdate(), request, moved -> then.run(), why -> later(() -> move(id, peerUrls, then)));
    }

    private void later(Runnable step) {
        cluster.world.after(SECOND / 2, step);
    }

    private <Q extends Message, T extends Message> void ask(
            Method<Q, T> method, Q request, Consumer<T> then, Consumer<Status> otherwise) {
        cluster.ask(cluster.anybody(random), method, request, then, otherwise);
    }
}
