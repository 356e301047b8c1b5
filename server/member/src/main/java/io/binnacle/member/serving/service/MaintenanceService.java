package io.binnacle.member.serving.service;

import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.DefragmentRequest;
import io.binnacle.api.etcdserverpb.DefragmentResponse;
import io.binnacle.api.etcdserverpb.DowngradeInfo;
import io.binnacle.api.etcdserverpb.DowngradeRequest;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.HashRequest;
import io.binnacle.api.etcdserverpb.HashResponse;
import io.binnacle.api.etcdserverpb.MoveLeaderRequest;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.backend.Checkpoint;
import io.binnacle.backend.DefragmentJob;
import io.binnacle.backend.StoreHash;
import io.binnacle.base.Bytes;
import io.binnacle.io.Offload;
import io.binnacle.io.Turns;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.ClientCheckpoint;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.Alarms;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.KvRefusals;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.mvcc.KvRefusal;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RpcMethod;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** etcd's Maintenance service. Hashing reads a lot of data, so it runs off the event loops. */
public final class MaintenanceService {

    private static final String NAME = "etcdserverpb.Maintenance";
    private static final Logger LOG = LoggerFactory.getLogger(MaintenanceService.class);
    /** A step is short, since only between two does a hash yield its thread and notice that its client has gone. */
    private static final int HASH_PAIRS_PER_STEP = 4096;
    /** Only a bound, far above what operators and their tools ask for at once. */
    private static final int HASHES_WAITING_MAX = 64;
    /** Maximum wait for a leadership transfer, even if the client sets no deadline. */
    private static final long TRANSFER_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    private final Services services;
    private final Offload offload;
    private final DowngradeCalls downgrades;
    private final Consumer<Boolean> defragmenting;
    private final Turns hashes = new Turns(1, HASHES_WAITING_MAX);

    /**
     * Creates the service for a member. {@code offload} runs full database scans, and {@code defragmenting} is notified
     * when a defragmentation starts and ends.
     */
    public MaintenanceService(Services services, Offload offload, Consumer<Boolean> defragmenting) {
        this.services = services;
        this.offload = offload;
        this.defragmenting = defragmenting;
        this.downgrades = new DowngradeCalls(services);
    }

    public List<RpcMethod> methods() {
        Predicate<Bytes> onLearners = any -> true;
        // Unlike other learners, a standby gives its hash, so that an operator can compare it with the voters.
        Predicate<Bytes> onStandby = any -> services.member().isStandby();
        return List.of(
                services.method(NAME, "Alarm", AlarmRequest.getDefaultInstance(), this::alarm),
                services.method(NAME, "Status", StatusRequest.getDefaultInstance(), onLearners, this::status),
                services.method(NAME, "Defragment", DefragmentRequest.getDefaultInstance(), this::defragment),
                services.method(NAME, "Hash", HashRequest.getDefaultInstance(), this::hash),
                services.method(NAME, "HashKV", HashKVRequest.getDefaultInstance(), onStandby, this::hashKv),
                services.method(NAME, "MoveLeader", MoveLeaderRequest.getDefaultInstance(), this::moveLeader),
                services.method(NAME, "Downgrade", DowngradeRequest.getDefaultInstance(), downgrades::handle),
                new RpcMethod(
                        NAME, "Snapshot", CallKind.SERVER_STREAM, call -> new SnapshotCall(services, call, offload)));
    }

    private void alarm(Call call, AlarmRequest request) {
        boolean onlyShown = request.getAction() == AlarmRequest.AlarmAction.GET;
        boolean allowed = onlyShown ? services.requireUser(call) : services.administers(call);
        if (!allowed) return;
        if (request.getAction() == AlarmRequest.AlarmAction.UNRECOGNIZED) {
            Services.refuse(call, Refusal.UNKNOWN_METHOD);
            return;
        }
        Identity who = services.identify(call);
        if (who == null) return;
        boolean raises = request.getAction() == AlarmRequest.AlarmAction.ACTIVATE;
        if (raises && !services.memory().admitsRecord(call, Alarms.ALARM_BYTES)) return;
        boolean asksForSpace = request.getAlarm() == AlarmType.NONE || request.getAlarm() == AlarmType.NOSPACE;
        UnaryOperator<Outcome> shown = onlyShown && asksForSpace ? this::withFullMemory : UnaryOperator.identity();
        services.propose(
                call,
                Kind.ALARM,
                Bytes.of(request.toByteArray()),
                who,
                outcome -> services.replyOutcome(call, shown.apply(outcome)));
    }

    /**
     * Lists full memory as this member's NOSPACE, the only form that {@code etcdctl endpoint health} and operators'
     * programs know. It is not stored: that would stop vital keys too, and all other members.
     */
    private Outcome withFullMemory(Outcome listed) {
        if (!(listed instanceof Outcome.Done done)) return listed;
        LocalMember member = services.member();
        AlarmMember own = AlarmMember.newBuilder()
                .setMemberID(member.id())
                .setAlarm(AlarmType.NOSPACE)
                .build();
        if (services.memory().refusal().isEmpty()
                || member.published().alarms().raised().contains(own)) return listed;
        Bytes more = Services.encode(AlarmResponse.newBuilder().addAlarms(own));
        return new Outcome.Done(done.revision(), ProtoReader.merged(done.body(), more));
    }

    private void status(Call call, StatusRequest request) {
        if (!services.requireUser(call)) return;
        LocalMember member = services.member();
        Published now = member.published();
        Leadership leadership = member.raft().leadership();
        Membership.State cluster = member.membership();
        StatusResponse.Builder response = StatusResponse.newBuilder()
                .setVersion(SemVer.SERVER.toString())
                .setDbSize(member.database().backend().sizeBytes())
                .setDbSizeInUse(member.database().backend().sizeInUseBytes())
                .setLeader(leadership.leader())
                .setRaftIndex(member.raft().committed())
                .setRaftTerm(now.appliedTerm())
                .setRaftAppliedIndex(now.appliedIndex())
                .setIsLearner(services.isLearner())
                .setStorageVersion(member.database().storageVersion().toString())
                .setDbSizeQuota(member.setup().storage().quotaBytes())
                .setDowngradeInfo(DowngradeInfo.newBuilder()
                        .setEnabled(cluster.downgrade().enabled())
                        .setTargetVersion(cluster.downgrade().target()));
        if (leadership.leader() == 0) {
            response.addErrors(RefusalStatus.of(Refusal.NO_LEADER).message());
        }
        for (AlarmMember alarm : member.published().alarms().raised()) {
            response.addErrors("memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " alarm:"
                    + (alarm.getAlarm() == AlarmType.UNRECOGNIZED
                            ? Integer.toString(alarm.getAlarmValue())
                            : alarm.getAlarm().name()));
        }
        services.memory().refusal().ifPresent(response::addErrors);
        services.reply(call, 0, Services.encode(response));
    }

    private void defragment(Call call, DefragmentRequest request) {
        if (!services.administers(call)) return;
        // commit earlier writes first so that their space is accounted for
        boolean taken = services.member().database().checkpoint(held -> {
            held.close();
            defragment(call);
        });
        if (!taken) Services.refuse(call, Refusal.TOO_MANY_REQUESTS);
    }

    private void defragment(Call call) {
        defragmenting.accept(true);
        LOG.info("starting defragment");
        DefragmentJob job = services.member().database().defragment();
        job.onSettled(() -> call.loop().execute(() -> {
            LOG.info("finished defragment");
            defragmenting.accept(false);
            switch (job.state()) {
                case DONE ->
                    call.reply(Bytes.of(DefragmentResponse.getDefaultInstance().toByteArray()));
                case FAILED, RUNNING -> call.finish(RefusalStatus.defragmentationEnded(job.state()));
            }
        }));
    }

    private void hash(UnaryCall call, HashRequest request) {
        if (!services.administers(call)) return;
        inTurn(call, end -> {
            boolean taken = services.member()
                    .database()
                    .checkpoint(held -> hashElsewhere(call, end, () -> answerHash(call, held)));
            if (taken) return;
            call.loop().execute(() -> Services.refuse(call, Refusal.TOO_MANY_REQUESTS));
            end.run();
        });
    }

    /** Hashing scans the whole database, so requests run one at a time and are skipped if the client has gone. */
    private void inTurn(UnaryCall call, Consumer<Runnable> begin) {
        boolean taken = hashes.take(end -> {
            if (call.wanted()) {
                begin.accept(end);
            } else {
                end.run();
            }
        });
        if (!taken) Services.refuse(call, Refusal.TOO_MANY_REQUESTS);
    }

    /** Runs a hash off the event loop, and then ends its turn. */
    private void hashElsewhere(UnaryCall call, Runnable end, Runnable hash) {
        offload.run(call.loop().elsewhere(() -> {
            try {
                hash.run();
            } catch (RuntimeException failed) {
                new DamageReply(services, call).sendFor(failed);
            } finally {
                end.run();
            }
        }));
    }

    private void answerHash(UnaryCall call, ClientCheckpoint held) {
        try (held) {
            Checkpoint checkpoint = held.database();
            if (checkpoint.state() != Checkpoint.State.READY) {
                call.loop().execute(() -> Services.refuse(call, Refusal.STOPPED));
                return;
            }
            long began = call.loop().nanoTime();
            StoreHash walk = new StoreHash(checkpoint);
            while (walk.step(HASH_PAIRS_PER_STEP)) {
                Offload.pause();
                if (!call.wanted()) return;
            }
            services.member().counts().hashes.observeNanos(call.loop().nanoTime() - began);
            int hash = walk.value();
            call.loop()
                    .execute(() -> services.reply(
                            call,
                            held.revision(),
                            Services.encode(HashResponse.newBuilder().setHash(hash))));
        }
    }

    private void hashKv(UnaryCall call, HashKVRequest request) {
        if (!services.administers(call)) return;
        inTurn(
                call,
                end -> hashElsewhere(call, end, () -> {
                    HashAnswer answer = services.member().database().hash(request.getRevision(), call::wanted);
                    if (answer != null) call.loop().execute(() -> answerHashKv(call, answer));
                }));
    }

    private void answerHashKv(Call call, HashAnswer answer) {
        switch (answer) {
            case HashAnswer.Refused(KvRefusal why) -> Services.refuse(call, KvRefusals.of(why));
            case HashAnswer.Hash(int hash, long revision, long compacted, long current) ->
                services.reply(
                        call,
                        current,
                        Services.encode(HashKVResponse.newBuilder()
                                .setHash(hash)
                                .setHashRevision(revision)
                                .setCompactRevision(compacted)));
        }
    }

    private void moveLeader(Call call, MoveLeaderRequest request) {
        if (!services.administers(call)) return;
        LocalMember member = services.member();
        long target = request.getTargetID();
        Member transferee = member.membership().member(target);
        Leadership leadership = member.raft().leadership();
        if (!leadership.local()) {
            Services.refuse(call, Refusal.NOT_LEADER);
        } else if (transferee == null || transferee.learner()) {
            Services.refuse(call, Refusal.BAD_LEADER_TRANSFEREE);
        } else {
            logTransfer(
                    "leadership transfer starting",
                    "current-leader-member-id",
                    leadership.leader(),
                    "transferee-member-id",
                    target);
            long started = member.clock().nanoTime();
            if (target != member.id()) member.raft().transferLeadership(target);
            awaitLeader(call, target, leadership.leader(), started);
        }
    }

    /** Checks on every tick whether the target has become leader, for as long as the client waits. */
    private void awaitLeader(Call call, long target, long before, long startedNanos) {
        LocalMember member = services.member();
        if (call.ended()) return;
        if (member.raft().leadership().leader() == target) {
            logTransfer("leadership transfer finished", "old-leader-member-id", before, "new-leader-member-id", target);
            call.reply(Bytes.EMPTY);
        } else if (member.clock().nanoTime() - startedNanos > TRANSFER_NANOS_MAX) {
            Services.refuse(call, Refusal.TIMEOUT_LEADER_TRANSFER);
        } else {
            call.loop()
                    .schedule(
                            () -> awaitLeader(call, target, before, startedNanos),
                            member.setup().timing().tickNanos());
        }
    }

    private void logTransfer(String what, String fromKey, long from, String toKey, long to) {
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(services.member().id()))
                .addKeyValue(fromKey, Member.hex(from))
                .addKeyValue(toKey, Member.hex(to))
                .log(what);
    }
}
