package io.binnacle.sim;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.BackendConfig;
import io.binnacle.backend.BackendView;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltException;
import io.binnacle.io.ReadAhead;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.MemberStart;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.transport.RemoteCluster;
import io.binnacle.member.replication.transport.TransportFactory;
import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.state.commands.Lease;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.raft.RaftLogger;
import io.binnacle.sim.check.QuorumCheck;
import io.binnacle.sim.fault.DatabaseDamage;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the members' complete state once the cluster is idle. It must be identical on all members, be stored in a
 * valid file, and look the same to a process newly started on it.
 */
final class WholeState {

    private static final String NAME = "state";
    private static final int SHOWN = 400;
    private static final long SECOND = 1_000_000_000L;

    /** At its slowest, a seed compacts 30 records a second. */
    private static final long COMPACTION_NANOS_MAX = 600 * SECOND;

    private WholeState() {}

    /** Compares the members' states once compactions and commits have finished. */
    static void judgeAll(World world, List<Host> hosts) {
        if (!world.runUntil(
                () -> hosts.stream().noneMatch(WholeState::compacts), SECOND, world.now() + COMPACTION_NANOS_MAX)) {
            throw new Violation(NAME, "a compaction does not end: " + describe(hosts));
        }
        long deadline = world.now() + 60 * SECOND;
        if (!world.runUntil(() -> difference(hosts) == null, SECOND, deadline)) {
            throw new Violation(NAME, Check.present(difference(hosts)));
        }
        for (Host host : hosts) {
            if (!world.runUntil(() -> isDurable(host), SECOND / 10, deadline)) {
                throw new Violation(NAME, "host " + host.number() + " does not commit what it has applied");
            }
            judge(host);
        }
    }

    /**
     * A human-readable difference between the members' databases; null if they match. Details that concern only the
     * file itself are ignored.
     */
    static @Nullable String difference(List<Host> hosts) {
        Map<String, String> first = stored(member(hosts.getFirst()));
        for (Host host : hosts.subList(1, hosts.size())) {
            String difference = difference(first, stored(member(host)));
            if (difference != null) {
                return "hosts " + hosts.getFirst().number() + " and " + host.number() + " hold " + difference;
            }
        }
        return null;
    }

    /** How far each member has come, for a cluster that does not settle. */
    static List<String> describe(List<Host> hosts) {
        return hosts.stream()
                .map(host -> host.number() + ": " + (host.life() == null ? "down" : describe(member(host))) + " "
                        + host.waitsFor())
                .toList();
    }

    private static String describe(LocalMember member) {
        Published now = member.published();
        return member.health().state() + ", applied " + now.appliedIndex() + ", revision "
                + now.kv().revision() + " above " + now.kv().compactRevision() + ", "
                + member.raft().leadership();
    }

    private static boolean compacts(Host host) {
        return member(host).published().replica().store().runningCompaction() != null;
    }

    /** Whether everything a member has applied is in its file. */
    static boolean isDurable(Host host) {
        return member(host).database().backend().uncommittedBytes() == 0;
    }

    private static LocalMember member(Host host) {
        Life life = host.life();
        if (life == null) throw new Violation(NAME, "host " + host.number() + " is down although no fault is active");
        return life.member();
    }

    private static Map<String, String> stored(LocalMember member) {
        Map<String, String> pairs = new TreeMap<>();
        Published now = member.database().hold();
        try {
            BackendView view = now.kv().backend();
            for (Bucket bucket : Bucket.values()) {
                if (bucket == Bucket.META || bucket == Bucket.TEST) continue;
                view.scan(bucket, Bytes.EMPTY, null, (key, value) -> {
                    pairs.put(bucket + " " + key, value.toString());
                    return true;
                });
            }
        } finally {
            now.kv().release();
        }
        return pairs;
    }

    private static @Nullable String difference(Map<String, String> one, Map<String, String> other) {
        if (one.equals(other)) return null;
        Map<String, String> all = new TreeMap<>(one);
        all.putAll(other);
        for (String key : all.keySet()) {
            String here = one.get(key);
            String there = other.get(key);
            if (!Objects.equals(here, there)) {
                return "different values for " + key + ": " + shown(here) + " and " + shown(there);
            }
        }
        throw new IllegalStateException("unequal maps have no differing key");
    }

    private static String shown(@Nullable String value) {
        return value == null ? "nothing" : value.length() <= SHOWN ? value : value.substring(0, SHOWN) + "…";
    }

    /** Checks a member's quorum, its database file, and the state a new process recovers from its disk. */
    static void judge(Host host) {
        QuorumCheck.judgeCount(host, member(host));
        SimDisk disk = host.disk().fork(new SplittableRandom(host.number()));
        LocalMember running = member(host);
        List<String> faults = DatabaseDamage.faults(disk, _ -> {});
        if (!faults.isEmpty())
            throw new Violation(NAME, "the database of host " + host.number() + " is damaged: " + faults);
        try {
            LocalMember fresh = open(host, disk, running.setup());
            String difference = difference(known(running), known(fresh));
            fresh.close();
            if (difference != null) {
                throw new Violation(
                        NAME, "host " + host.number() + " and a new process on its disk have " + difference);
            }
        } catch (StartError | IOException | BoltException failed) {
            throw new Violation(
                    NAME,
                    "no process could start on the disk of host " + host.number() + ": " + failed.getMessage(),
                    failed);
        }
    }

    /** Opens a member on a copy of a host's disk, as a program without peers or an autopilot would. */
    static LocalMember open(Host host, SimDisk disk, MemberSetup setup) throws StartError, IOException {
        BackendConfig database =
                BackendConfig.defaults(() -> {}, () -> {}, _ -> {}).withInitialMapBytes(0);
        MemberWorld alone = new MemberWorld(
                disk,
                host.clock(),
                new SplittableRandom(1),
                RaftLogger.SILENT,
                _ -> () -> {},
                database,
                WalConfig.DEFAULT,
                Runnable::run,
                ReadAhead.BY_TURNS,
                TransportFactory.NONE,
                RemoteCluster.NONE,
                MemberLimits.DEFAULT);
        return new MemberStart(setup, alone).start();
    }

    /** A member's in-memory state, by name. */
    private static Map<String, String> known(LocalMember member) {
        Map<String, String> known = new LinkedHashMap<>();
        Published now = member.database().hold();
        try {
            known.put("revision", now.kv().revision() + " above " + now.kv().compactRevision());
            known.put("hash", member.database().hash(0).toString());
            now.kv().backend().scan(Bucket.KEY, Bytes.EMPTY, null, (_, record) -> {
                Bytes key = KeyValue.decode(record).key();
                known.put(
                        "key " + key,
                        String.valueOf(KvExecutor.pair(now.kv(), key, now.kv().revision())));
                return true;
            });
            for (Lease lease : member.published().leases().all()) {
                known.put(
                        "lease " + lease.id(),
                        lease.ttlSeconds() + " s, " + lease.checkpointedSeconds() + " s left, keys " + lease.keys());
            }
            known.put(
                    "users",
                    now.auth().enabled() + " " + now.auth().revision() + " "
                            + now.auth().users() + now.auth().roles());
            known.put("alarms", member.published().alarms().toString());
            known.put("members", now.membership().toString());
        } finally {
            now.kv().release();
        }
        return known;
    }
}
