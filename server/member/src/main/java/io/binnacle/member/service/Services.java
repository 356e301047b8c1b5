package io.binnacle.member.service;

import com.google.protobuf.Descriptors.Descriptor;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.api.kv.ResponseWriter;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Membership;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.consensus.LinearizableRead;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.Published;
import io.binnacle.mvcc.ResponseBody;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Status;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What all services need: the member, its limits, who asks, and how an answer is put together. Every method runs on the
 * call's loop.
 */
public final class Services {

    /** What the gRPC layer allows above {@code --max-request-bytes}. */
    public static final int GRPC_OVERHEAD_BYTES = 512 * 1024;

    private final LocalMember member;
    private final int maxRequestBytes;
    private final int maxTxnOps;
    private final Identities identities;
    private final Strangers strangers;
    private final CallEnds ends;
    private final ClientRequests clients = new ClientRequests();
    /** What {@link #isLearner} has found, for as long as the members are these. */
    private volatile Standing standing;

    private record Standing(Membership.@Nullable State state, boolean learner) {}

    /** The member behind the services, who calls them, and the limits of requests. */
    public Services(LocalMember member, Identities identities, int maxRequestBytes, int maxTxnOps) {
        this.member = member;
        this.identities = identities;
        this.maxRequestBytes = maxRequestBytes;
        this.maxTxnOps = maxTxnOps;
        this.standing = new Standing(null, false);
        this.strangers = new Strangers(member);
        this.ends = new CallEnds(member.clock());
    }

    /** Where ended calls are looked at. */
    public CallEnds ends() {
        return ends;
    }

    /** Who calls. */
    public ClientRequests clients() {
        return clients;
    }

    LocalMember member() {
        return member;
    }

    Identities identities() {
        return identities;
    }

    int maxRequestBytes() {
        return maxRequestBytes;
    }

    int maxTxnOps() {
        return maxTxnOps;
    }

    /** Carries out one request message, already judged by the walk for its type. */
    @FunctionalInterface
    interface Unary {
        /** Answers the call now or later, once. */
        void handle(UnaryCall call, Bytes request);
    }

    /** The receiver of a unary call that learners do not answer: judges the message, then hands it over. */
    CallReceiver unary(Call call, StrictWalk walk, Unary then) {
        return unary(call, walk, message -> false, then);
    }

    /** The same of a call of which learners answer these messages. */
    CallReceiver unary(Call call, StrictWalk walk, Predicate<Bytes> onLearner, Unary then) {
        return new UnaryCall(this, call, walk, onLearner, then).receiver();
    }

    /** The walk for messages of a type. */
    static StrictWalk walk(Descriptor type) {
        return StrictWalk.of(type);
    }

    /** What a client is told if its message is not of the method's type. */
    static Status unreadable(@Nullable String reason) {
        return new Status(Code.INTERNAL, "grpc: error unmarshalling request: " + reason);
    }

    /** The same on a call that streams, where etcd's library says it otherwise. */
    static Status unreadableOnStream(@Nullable String reason) {
        return new Status(Code.INTERNAL, "grpc: failed to unmarshal the received message: " + reason);
    }

    /** Whether this member is a learner, which serves little. */
    boolean isLearner() {
        Standing now = standing;
        Membership.State state = member.membership();
        if (state.equals(now.state())) return now.learner();
        Member self = state.member(member.id());
        boolean learner = self != null && self.learner();
        standing = new Standing(state, learner);
        return learner;
    }

    /** Counts a range that the store has carried out. */
    void counted(boolean succeeded, long nanos) {
        member.counts().storeRanges[succeeded ? 1 : 0].observeNanos(nanos);
        member.counts().store.ended(1, 0, 0, 0);
    }

    /**
     * Refuses a stream if this member is a learner or the call's metadata say so; before the stream takes a message.
     */
    boolean admits(Call call) {
        return admits(call, !isLearner(), true);
    }

    /**
     * Refuses the call unless it is {@code served} here and its metadata allow it: after a unary call has read its
     * message.
     */
    boolean admits(Call call, boolean served, boolean stream) {
        if (!served) {
            refuse(call, Refusal.NOT_SUPPORTED_FOR_LEARNER);
            return false;
        }
        Bytes version = call.headers().raw("client-api-version");
        if (version != null && !Bytes.utf8(version.toUtf8()).equals(version)) {
            refuse(call, Refusal.INVALID_CLIENT_API_VERSION);
            return false;
        }
        clients.count(version, stream);
        return hasLeaderIfAsked(call);
    }

    private boolean hasLeaderIfAsked(Call call) {
        if (member.consensus().leadership().leader() != 0
                || !"true".equals(call.headers().get("hasleader"))) {
            return true;
        }
        refuse(call, Refusal.NO_LEADER);
        return false;
    }

    /** Ends the call with the status of a refusal. */
    static void refuse(Call call, Refusal why) {
        call.finish(RefusalStatus.of(why));
    }

    /** Who asks; null if the call was refused for its token. */
    @Nullable
    Identity identify(Call call) {
        Identity who = identities.of(call);
        if (who == null) refuse(call, Refusal.INVALID_AUTH_TOKEN);
        return who;
    }

    /** The credentials that came with the call, null for none. */
    static @Nullable String token(Call call) {
        return Identities.tokenOf(call);
    }

    /** Whether credentials, null for none, are those of an administrator; null if so. */
    public @Nullable Refusal mayAdminister(@Nullable String token) {
        Identity who = identities.of(token);
        return who == null
                ? Refusal.INVALID_AUTH_TOKEN
                : member.published().auth().mayAdminister(who);
    }

    /** Refuses the call unless its client may do what only an administrator may. */
    boolean administers(Call call) {
        Identity who = identify(call);
        if (who == null) return false;
        Refusal refusal = member.published().auth().mayAdminister(who);
        if (refusal == null) return true;
        refuse(call, refusal);
        return false;
    }

    /** Refuses the call unless its client is anybody, where anybody must be somebody. */
    boolean isSomebody(Call call) {
        Identity who = identify(call);
        if (who == null) return false;
        if (!member.published().auth().enabled() || who.authRevision() != 0) return true;
        refuse(call, Refusal.USER_EMPTY);
        return false;
    }

    /** The header of an answer; revision 0 stands for the newest. */
    ResponseHeader header(long revision) {
        Published now = member.published();
        return new ResponseHeader(
                member.clusterId(), member.id(), revision == 0 ? now.kv().revision() : revision, now.appliedTerm());
    }

    /** Answers with a header and the fields that follow it. */
    void reply(Call call, long revision, Bytes body) {
        call.reply(headed(header(revision), body));
    }

    /** A message of a header and the fields that follow it. */
    static Bytes headed(ResponseHeader header, Bytes body) {
        ProtoWriter out = new ProtoWriter(ResponseWriter.headerLength(header) + body.length());
        new ResponseWriter(out).header(header);
        out.raw(body);
        return out.take();
    }

    /** Answers with a header and a body that may be long; the body is closed in any case. */
    void reply(Call call, long revision, ResponseBody body) {
        if (body instanceof ResponseBody.Whole whole) {
            reply(call, revision, whole.bytes());
            return;
        }
        Bytes header = headed(header(revision), Bytes.EMPTY);
        call.send(header.length() + body.lengthBytes(), new HeadedBody(header, body));
        call.finish(Status.OK);
    }

    /** The header, then the body as it is made. */
    private static final class HeadedBody implements MessageBody {
        private final ResponseBody body;
        private Bytes header;

        HeadedBody(Bytes header, ResponseBody body) {
            this.header = header;
            this.body = body;
        }

        @Override
        public Bytes next(int maxBytes) {
            if (header.isEmpty()) return body.next(maxBytes);
            Bytes piece = header.slice(0, Math.min(maxBytes, header.length()));
            header = header.slice(piece.length(), header.length());
            return piece;
        }

        @Override
        public void close() {
            body.close();
        }
    }

    /**
     * Whether the database has room for this many bytes. If not the call is refused, and the alarm is raised first; but
     * not for a stranger, for it ends the writes of all.
     */
    boolean hasRoom(Call call, long costBytes) {
        if (member.quota().admits(costBytes)) return true;
        Identity who = identities.of(call);
        if (who == null || strangers.isOne(who)) {
            refuse(call, Refusal.NO_SPACE);
        } else {
            member.raiseNoSpace(outcome -> call.loop().execute(() -> refuse(call, Refusal.NO_SPACE)));
        }
        return false;
    }

    /** Puts a request into the log in somebody's name; its outcome answers the call. */
    void propose(Call call, Kind kind, Bytes request, Identity who) {
        propose(call, kind, request, who, UnaryOperator.identity());
    }

    /** The same; {@code told} makes of the outcome what the call is answered. */
    void propose(Call call, Kind kind, Bytes request, Identity who, UnaryOperator<Outcome> told) {
        if (strangers.isOne(who)) {
            strangers.judge(this, call, kind, request, () -> enter(call, kind, request, who, told));
        } else {
            enter(call, kind, request, who, told);
        }
    }

    /** Goes on unless a request for the log would be refused because nobody is behind it; then it is refused now. */
    void unlessStranger(Call call, Kind kind, Bytes request, Identity who, Runnable then) {
        if (strangers.isOne(who)) {
            strangers.judge(this, call, kind, request, then);
        } else {
            then.run();
        }
    }

    private void enter(Call call, Kind kind, Bytes request, Identity who, UnaryOperator<Outcome> told) {
        call.trace().begins(kind.name(), request);
        call.trace().reaches("Send raft proposal");
        member.proposals()
                .propose(kind, request, who, maxRequestBytes, outcome -> replyOutcome(call, told.apply(outcome)));
    }

    /** Answers a call with the outcome of its command, on the call's loop whoever has it. */
    void replyOutcome(Call call, Outcome outcome) {
        call.loop().execute(() -> {
            call.trace().reaches("Receive raft result");
            switch (outcome) {
                case Outcome.Done(long revision, Bytes body) -> reply(call, revision, body);
                case Outcome.Refused(Refusal why) -> refuse(call, why);
            }
        });
    }

    /** Goes on, on the call's loop, once a linearizable read is allowed; at once where no round is needed. */
    void afterBarrier(Call call, Runnable then) {
        member.readBarrier(new LinearizableRead() {
            @Override
            public void ready() {
                if (call.loop().inLoop()) {
                    then.run();
                } else {
                    call.loop().execute(then);
                }
            }

            @Override
            public void refused(Refusal why) {
                if (call.loop().inLoop()) {
                    refuse(call, why);
                } else {
                    call.loop().execute(() -> refuse(call, why));
                }
            }
        });
    }
}
