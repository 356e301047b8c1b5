package io.binnacle.member.serving.audit;

import io.binnacle.api.audit.AuditRecord;
import io.binnacle.api.audit.AuditText;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.consensus.RequestIds;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.safety.standby.Freshness;
import io.binnacle.member.serving.admission.Identities;
import io.binnacle.member.state.commands.Completion;
import io.binnacle.member.state.commands.ConfChanges;
import io.binnacle.member.state.commands.EntryObserver;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.mvcc.Event;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.rpc.RpcMethod;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds to the audit log what each applied entry has changed, and for whom. As a duty it also writes marks. A mark is a
 * line that says which entry the audit log has reached, so that a reader can tell an idle member from lost lines.
 */
public final class ChangeAudit extends Duty implements EntryObserver {
    /** Also the period of {@link Denials}, whose limit on lines thus holds for each second. */
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** More marks would fill an idle member's log. With fewer, a crash would leave a longer gap. */
    private static final int PERIODS_PER_MARK = 10;
    /** A lease may have any number of keys. Its record names this many and the last, so that a line stays bounded. */
    private static final int LEASE_KEYS_MAX = 100;

    private static final Set<Kind> SKIPPABLE =
            EnumSet.of(Kind.PUT, Kind.DELETE_RANGE, Kind.TXN, Kind.COMPACTION, Kind.LEASE_GRANT, Kind.LEASE_REVOKE);

    private final AuditLog log;
    private final Denials denials;
    private final Freshness freshness;
    private final long restore;
    private final boolean resumed;

    /** The last entry that was begun. */
    private long index;

    /** The entries above this one and below {@link #index} needed no record. */
    private long after;

    // What the entry has done so far.
    private final List<AuditRecord> steps = new ArrayList<>();
    private long moreSteps;
    private boolean succeeded;
    private @Nullable EventBatch batch;

    private long periods;

    /** Records the start. {@code restore} tells the member's data from that before a restore. */
    public ChangeAudit(LocalMember member, AuditLog log, Freshness freshness, long restore) {
        super("audit", member, PERIOD_NANOS);
        this.log = log;
        this.denials = new Denials(log);
        this.freshness = freshness;
        this.restore = restore;
        this.index = member.published().appliedIndex();
        this.after = index;
        this.resumed = index > 0;
        log.headFilesWith(identity("reopen"));
        mark("start");
    }

    /** The same methods, with their calls recorded. */
    public List<RpcMethod> follow(List<RpcMethod> methods, Identities identities) {
        CallAudit calls = new CallAudit(member, log, denials, identities);
        return methods.stream().map(calls::follow).toList();
    }

    @Override
    public void begins(long next) {
        skipTo(next - 1);
        index = next;
    }

    /** Leaves a gap for entries that came in a database. */
    private void skipTo(long reached) {
        if (reached <= index) return;
        if (after < index) mark("mark");
        index = reached;
        after = reached;
    }

    @Override
    public void branched(boolean success) {
        succeeded = success;
    }

    @Override
    public void put(Bytes key, long lease) {
        step(new AuditRecord("put").with("key", key).withId("lease", lease));
    }

    @Override
    public void deleted(DeleteRange request, long count) {
        if (count == 0) return;
        step(new AuditRecord("delete")
                .with("key", request.key())
                .with("end", request.rangeEnd())
                .with("deleted", count));
    }

    private void step(AuditRecord step) {
        if (steps.size() < RequestRecords.STEPS_MAX) {
            steps.add(step);
        } else {
            moreSteps++;
        }
    }

    @Override
    public void changed(EventBatch changes) {
        batch = changes;
    }

    @Override
    public void applied(RaftRequest request, Outcome outcome, @Nullable Completion caller) {
        String user = request.header() == null ? "" : request.header().username();
        if (outcome instanceof Outcome.Refused(Refusal why) && Denials.isDenial(why.text())) {
            if (caller == null) deny(request, user, why); // otherwise its call is recorded
        } else if (!SKIPPABLE.contains(request.kind()) || !log.scope().skipped().contains(user)) {
            AuditRecord record = batch == null ? ofOther(request, outcome) : ofKeys(request, batch);
            if (record != null) add(record.with("user", user), request.requestId(), caller);
        }
        steps.clear();
        moreSteps = 0;
        batch = null;
    }

    private void deny(RaftRequest request, String user, Refusal why) {
        String via = via(request.requestId());
        denials.add(
                via,
                RequestRecords.ofDenied(request.kind(), request.request())
                        .with("user", user)
                        .with("via", via)
                        .with("error", why.text()));
    }

    /** The outcome does not matter: a write beyond the quota takes effect, although its client gets an error. */
    private AuditRecord ofKeys(RaftRequest request, EventBatch changes) {
        AuditRecord record = switch (request.kind()) {
            case TXN ->
                new AuditRecord("txn")
                        .with("branch", succeeded ? "success" : "failure")
                        .with("steps", steps)
                        .with("more", moreSteps);
            case LEASE_REVOKE -> withKeys(RequestRecords.revocation(request.request()), changes.events());
            default -> steps.getFirst();
        };
        return record.with("revision", changes.revision());
    }

    private static AuditRecord withKeys(AuditRecord record, List<Event> events) {
        return record.with(
                        "keys",
                        events.stream()
                                .limit(LEASE_KEYS_MAX)
                                .map(each -> AuditText.of(each.key()))
                                .toList())
                .with("last", events.size() > LEASE_KEYS_MAX ? events.getLast().key() : Bytes.EMPTY)
                .with("deleted", events.size());
    }

    private @Nullable AuditRecord ofOther(RaftRequest request, Outcome outcome) {
        boolean tookEffect = !(outcome instanceof Outcome.Refused(Refusal why))
                || (why == Refusal.NO_SPACE
                        && !member.published().replica().alarms().active().noSpace());
        return tookEffect ? RequestRecords.ofEntry(request.kind(), request.request()) : null;
    }

    @Override
    public void applied(ConfChanges.Applied applied) {
        if (applied.outcome() instanceof Outcome.Refused) return;
        ConfChange change = applied.change();
        AuditRecord record = new AuditRecord(
                        switch (change.type()) {
                            case ADD_NODE, ADD_LEARNER_NODE ->
                                ConfChanges.isPromotion(index, change) ? "member-promote" : "member-add";
                            case REMOVE_NODE -> "member-remove";
                            case UPDATE_NODE -> "member-update";
                        })
                .withId("member", change.nodeId());
        Member now = members().member(change.nodeId());
        if (now != null) {
            // A URL may hold a password.
            String urls = now.peerUrls().stream()
                    .map(url -> url.substring(url.lastIndexOf('@') + 1))
                    .collect(Collectors.joining(","));
            record.with("urls", urls).with("learner", now.learner());
        }
        add(record, applied.requestId(), null);
    }

    private void add(AuditRecord record, long request, @Nullable Completion caller) {
        record.with("via", via(request));
        log.add(
                after,
                index,
                request,
                caller == null
                        ? record.with("late", !freshness.isCurrent())
                        : record.with("address", caller.address()));
        after = index;
    }

    /** The member that proposed a request, as its id tells; empty if that fits none or several. */
    private String via(long request) {
        Member found = null;
        for (Member each : members().members()) {
            if (!RequestIds.mayBeOf(request, each.id())) continue;
            if (found != null) return "";
            found = each;
        }
        return found == null ? "" : found.givenName();
    }

    /** The members at this entry, which are not published yet. */
    private Membership.State members() {
        return member.published().replica().membership().state();
    }

    @Override
    protected void round() {
        denials.endPeriod();
        skipTo(member.published().appliedIndex());
        if (++periods % PERIODS_PER_MARK == 0) mark("mark");
    }

    @Override
    public void onClose() {
        denials.endPeriod();
        index = Math.max(
                after, Math.min(index, member.published().appliedIndex())); // an entry may have failed half way
        mark("stop");
    }

    /** Declares that the entries so far may not be the cluster's. Nothing tells where the two histories have parted. */
    public void diverged() {
        mark("diverged");
    }

    private void mark(String op) {
        log.add(after, index, 0, identity(op).with("dropped", log.dropped()).with("known", known()));
        after = index;
    }

    /**
     * When the log last had every acknowledged change; empty unless that was just now. A mark's own time does not tell,
     * since a member that is cut off is idle too.
     */
    private String known() {
        if (!freshness.isCurrent() || index < member.published().appliedIndex()) return "";
        return AuditLog.time(member.clock().wallMillis() - TimeUnit.NANOSECONDS.toMillis(freshness.lagNanos()));
    }

    /** Each mark and each file says whose log this is, since rotation deletes the start. */
    private AuditRecord identity(String op) {
        return new AuditRecord(op)
                .with("name", member.setup().attributes().name())
                .withId("member", member.id())
                .withId("cluster", member.clusterId())
                .with("restore", restore)
                .with("resumed", resumed)
                .with(
                        "skip",
                        log.scope().skipped().stream()
                                .sorted()
                                .map(Bytes::utf8)
                                .map(AuditText::of)
                                .toList());
    }
}
