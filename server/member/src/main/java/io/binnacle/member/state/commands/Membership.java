package io.binnacle.member.state.commands;

import io.binnacle.backend.Backend;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.MemberIds;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Members, removed members, cluster version and downgrade: the buckets {@code members}, {@code members_removed} and
 * {@code cluster}. Changed by the apply agent alone; every change makes a new {@link State}, which any thread may read.
 */
public final class Membership {

    private static final Bytes CLUSTER_VERSION = Bytes.utf8("clusterVersion");
    private static final Bytes DOWNGRADE = Bytes.utf8("downgrade");

    /** The requested downgrade; {@code target} is empty if there is none. */
    public record Downgrade(boolean enabled, String target) {
        static final Downgrade NONE = new Downgrade(false, "");
    }

    /**
     * This member's view of the cluster.
     *
     * @param members sorted by unsigned id
     * @param removed the ids of former members, which can never rejoin
     * @param clusterVersion null until the leader has decided it
     */
    public record State(
            List<Member> members,
            Set<Long> removed,
            @Nullable SemVer clusterVersion,
            Downgrade downgrade) {

        /** The member with the given id, or null. */
        public @Nullable Member member(long id) {
            for (int at = 0; at < members.size(); at++) { // no iterator, since every request comes here
                if (members.get(at).id() == id) return members.get(at);
            }
            return null;
        }

        /** Whether the autopilot has added it to vote in place of a removed one. The id tells, so all members know. */
        public boolean isSuccessor(Member member) {
            return !member.isStandby() && removed.stream().anyMatch(old -> MemberIds.successor(old) == member.id());
        }

        public int voters() {
            return (int) members.stream().filter(member -> !member.learner()).count();
        }

        /** All members but this one. */
        public List<Member> others(long id) {
            return members.stream().filter(member -> member.id() != id).toList();
        }

        /** All voters but this one. */
        public List<Member> otherVoters(long id) {
            return others(id).stream().filter(member -> !member.learner()).toList();
        }

        /** Whether this member votes and no other does. */
        public boolean isLastVoter(long id) {
            Member member = member(id);
            return member != null && !member.learner() && voters() == 1;
        }
    }

    private final Backend backend;
    private final TreeMap<Long, Member> members = new TreeMap<>(Long::compareUnsigned);
    private final TreeSet<Long> removed = new TreeSet<>(Long::compareUnsigned);
    private volatile State state = new State(List.of(), Set.of(), null, Downgrade.NONE);

    private Membership(Backend backend) {
        this.backend = backend;
    }

    public static Membership restore(Backend backend) {
        Membership membership = new Membership(backend);
        Records.all(backend, Bucket.MEMBERS).forEach((key, json) -> {
            Member member = read("members", key, json, Member::fromJson);
            membership.members.put(member.id(), member);
        });
        for (Bytes id : Records.all(backend, Bucket.MEMBERS_REMOVED).keySet()) {
            membership.removed.add(read("members_removed", id, id, hex -> Member.ofHex(hex.toUtf8())));
        }
        Bytes version = Records.get(backend, Bucket.CLUSTER, CLUSTER_VERSION);
        Bytes downgrade = Records.get(backend, Bucket.CLUSTER, DOWNGRADE);
        membership.publish(
                version == null ? null : SemVer.parse(version.toUtf8()),
                downgrade == null ? Downgrade.NONE : read("cluster", DOWNGRADE, downgrade, Membership::downgradeOf));
        return membership;
    }

    @FunctionalInterface
    private interface Reading<T> {
        T of(Bytes record) throws IOException;
    }

    private static <T> T read(String bucket, Bytes key, Bytes record, Reading<T> reading) {
        try {
            return reading.of(record);
        } catch (IOException malformed) {
            throw new Records.CorruptRecord(bucket, key, malformed);
        }
    }

    /** The latest state. Thread-safe. */
    public State state() {
        return state;
    }

    /**
     * Checks that a member may be added or, if {@code promote} is set, that a learner may be promoted; returns null if
     * allowed.
     */
    @Nullable
    Refusal mayAdd(Member member, boolean promote, int learnersMax) {
        if (removed.contains(member.id())) return Refusal.MEMBER_NOT_FOUND;
        if (promote) {
            Member learner = members.get(member.id());
            if (learner == null) return Refusal.MEMBER_NOT_FOUND;
            return learner.learner() ? null : Refusal.MEMBER_NOT_LEARNER;
        }
        if (members.containsKey(member.id())) return Refusal.MEMBER_EXISTS;
        if (usesUrlOfAnother(member)) return Refusal.PEER_URL_EXISTS;
        long learners = members.values().stream().filter(Member::learner).count();
        return member.learner() && learners >= learnersMax ? Refusal.TOO_MANY_LEARNERS : null;
    }

    /** Checks that a member may be removed; returns null if allowed. etcd panics as it removes the last voter. */
    @Nullable
    Refusal mayRemove(long id) {
        if (!has(id)) return Refusal.MEMBER_NOT_FOUND;
        return state.isLastVoter(id) ? Refusal.NOT_ENOUGH_STARTED : null;
    }

    private boolean has(long id) {
        return members.containsKey(id) && !removed.contains(id);
    }

    /** Checks that a member may use these peer URLs; returns null if allowed. */
    @Nullable
    Refusal mayUpdate(Member member) {
        if (!has(member.id())) return Refusal.MEMBER_NOT_FOUND;
        return usesUrlOfAnother(member) ? Refusal.PEER_URL_EXISTS : null;
    }

    private boolean usesUrlOfAnother(Member candidate) {
        for (Member other : members.values()) {
            if (other.id() == candidate.id()) continue;
            if (candidate.peerUrls().stream().anyMatch(other.peerUrls()::contains)) return true;
        }
        return false;
    }

    /** Adds or replaces a member. Call on the apply agent or before it starts. */
    public void put(Member member) {
        members.put(member.id(), member);
        backend.put(Bucket.MEMBERS, idKey(member.id()), member.toJson());
        publish(state.clusterVersion(), state.downgrade());
    }

    /** Promotes a member to a voter. Call on the apply agent or before it starts. */
    public void promote(long id) {
        put(Check.present(members.get(id)).promoted());
    }

    void remove(long id) {
        members.remove(id);
        removed.add(id);
        backend.delete(Bucket.MEMBERS, idKey(id));
        backend.put(Bucket.MEMBERS_REMOVED, idKey(id), Bytes.utf8("removed"));
        publish(state.clusterVersion(), state.downgrade());
    }

    /** Records the attributes a member published. Ignored if the member has been removed. */
    void setAttributes(long id, String name, List<String> clientUrls) {
        Member member = members.get(id);
        if (member != null) put(member.withAttributes(name, clientUrls));
    }

    void setClusterVersion(SemVer version) {
        backend.put(Bucket.CLUSTER, CLUSTER_VERSION, Bytes.utf8(version.toString()));
        publish(version, state.downgrade());
    }

    void setDowngrade(Downgrade downgrade) {
        JsonObject json =
                new JsonObject().put("target-version", downgrade.target()).put("enabled", downgrade.enabled());
        backend.put(Bucket.CLUSTER, DOWNGRADE, json.toBytes());
        publish(state.clusterVersion(), downgrade);
    }

    private void publish(@Nullable SemVer clusterVersion, Downgrade downgrade) {
        state = new State(List.copyOf(members.values()), Set.copyOf(removed), clusterVersion, downgrade);
    }

    private static Downgrade downgradeOf(Bytes json) throws IOException {
        Json stored = Json.parse(json);
        return new Downgrade(
                stored.get("enabled").isTrue(), stored.get("target-version").text());
    }

    private static Bytes idKey(long id) {
        return Bytes.utf8(Member.hex(id));
    }
}
