package io.binnacle.member.serving.service;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.api.kv.ResponseWriter;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.base.HeapShares;
import io.binnacle.base.SharedBudget;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.safety.autopilot.space.SpaceGuard;
import io.binnacle.member.serving.admission.AnonymousCalls;
import io.binnacle.member.serving.admission.BarrierWait;
import io.binnacle.member.serving.admission.Identities;
import io.binnacle.member.serving.admission.IndexMemory;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.Completion;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.health.MemberState;
import io.binnacle.mvcc.ResponseBody;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Support shared by all services: the member, its limits, caller identification and response building. Every method
 * runs on the call's event loop.
 */
public final class Services {

    /** The gRPC layer's allowance on top of {@code --max-request-bytes}. */
    public static final int GRPC_OVERHEAD_BYTES = 512 * 1024;

    private static final String API_VERSION = "client-api-version";

    private final LocalMember member;
    private final int maxRequestBytes;
    private final int maxTxnOps;
    private final Identities identities;
    private final AnonymousCalls anonymous;
    private final CallEnds ends;
    private final SpaceGuard space;
    private final IndexMemory memory;
    private final TrafficCounters traffic;
    private final ClientRequests clients = new ClientRequests();

    /** Takes the member, how to identify callers, and the limits. Calls over {@code slowNanos} are logged. */
    public Services(LocalMember member, Identities identities, int maxRequestBytes, int maxTxnOps, long slowNanos) {
        this(member, identities, maxRequestBytes, maxTxnOps, slowNanos, HeapShares.PROCESS.indexBytes());
    }

    Services(
            LocalMember member,
            Identities identities,
            int maxRequestBytes,
            int maxTxnOps,
            long slowNanos,
            long indexBytes) {
        this.member = member;
        this.identities = identities;
        this.maxRequestBytes = maxRequestBytes;
        this.maxTxnOps = maxTxnOps;
        this.anonymous = new AnonymousCalls(member, maxRequestBytes, this::afterBarrier);
        this.space = new SpaceGuard(member);
        this.memory = new IndexMemory(member, space, indexBytes);
        this.ends = new CallEnds(member.clock(), slowNanos);
        this.traffic = new TrafficCounters(identities);
    }

    CallEnds ends() {
        return ends;
    }

    TrafficCounters traffic() {
        return traffic;
    }

    /** Request counts by client version. */
    public ClientRequests clients() {
        return clients;
    }

    /** What judges writes by their prefix. */
    public SpaceGuard space() {
        return space;
    }

    IndexMemory memory() {
        return memory;
    }

    /** The heap that the key index, the leases, the users and the alarms may take. */
    public SharedBudget indexBytes() {
        return memory.bytes();
    }

    LocalMember member() {
        return member;
    }

    public Identities identities() {
        return identities;
    }

    int maxRequestBytes() {
        return maxRequestBytes;
    }

    int maxTxnOps() {
        return maxTxnOps;
    }

    /** Handles one request message that has passed the strict walk for its type. */
    @FunctionalInterface
    interface Unary {
        /** Responds to the call exactly once, now or later. */
        void handle(UnaryCall call, Bytes request);
    }

    /**
     * Creates the receiver for a unary call that learners do not serve. It validates the message, then passes it to the
     * handler.
     */
    CallReceiver unary(Call call, StrictWalk walk, Unary then) {
        return unary(call, walk, message -> false, then);
    }

    /** Creates the receiver for a unary call that learners serve if the message matches the predicate. */
    CallReceiver unary(Call call, StrictWalk walk, Predicate<Bytes> onLearner, Unary then) {
        return new UnaryCall(this, call, walk, onLearner, then).receiver();
    }

    /** A unary method that learners do not serve. Its handler gets the request validated and parsed. */
    <T extends Message> RpcMethod method(String service, String name, T prototype, BiConsumer<UnaryCall, T> handler) {
        return method(service, name, prototype, message -> false, handler);
    }

    /** The same for a method that learners serve if the message matches the predicate. */
    <T extends Message> RpcMethod method(
            String service, String name, T prototype, Predicate<Bytes> onLearner, BiConsumer<UnaryCall, T> handler) {
        StrictWalk walk = StrictWalk.of(prototype.getClass());
        Unary parsed = parsing(prototype, handler);
        return new RpcMethod(service, name, CallKind.UNARY, call -> unary(call, walk, onLearner, parsed));
    }

    /** Parses each request for the handler, and rejects the call if that fails. */
    private static <T extends Message> Unary parsing(T prototype, BiConsumer<UnaryCall, T> handler) {
        @SuppressWarnings("unchecked") // a generated message's parser returns that message's type
        Parser<T> parser = (Parser<T>) prototype.getParserForType();
        return (call, message) -> {
            try {
                handler.accept(call, parser.parseFrom(message.asByteBuffer()));
            } catch (InvalidProtocolBufferException malformed) {
                call.finish(RefusalStatus.unreadable(malformed.getMessage()));
            }
        };
    }

    /** Whether this member is a learner, which serves only a few kinds of request. */
    boolean isLearner() {
        Member self = member.membership().member(member.id());
        return self != null && self.learner();
    }

    /** Records a range read executed by the store. */
    void counted(boolean succeeded, long nanos) {
        member.counts().storeRanges[succeeded ? 1 : 0].observeNanos(nanos);
        member.counts().store.ended(1, 0, 0, 0);
    }

    /**
     * Rejects a stream if this member is a learner or the call's metadata checks fail. Call before the stream reads a
     * message.
     */
    boolean admits(Call call) {
        return admits(call, !isLearner(), true);
    }

    /**
     * Rejects the call unless it is {@code served} here and its metadata checks pass. For a unary call, this runs after
     * the message is read.
     */
    boolean admits(Call call, boolean served, boolean stream) {
        MemberState state = member.health().state();
        if (!state.mayServe()) {
            refuse(call, refusal(state));
            return false;
        }
        if (!served) {
            call.finish(
                    RefusalStatus.ofLearner(member.isStandby(), call.headers().get(API_VERSION)));
            return false;
        }
        Bytes version = call.headers().raw(API_VERSION);
        if (version != null && !Bytes.utf8(version.toUtf8()).equals(version)) {
            refuse(call, Refusal.INVALID_CLIENT_API_VERSION);
            return false;
        }
        clients.count(version, stream);
        return hasLeaderIfAsked(call);
    }

    private static Refusal refusal(MemberState state) {
        if (state.isDamaged()) return Refusal.DAMAGED;
        return state instanceof MemberState.Stalled ? Refusal.DISK_STALLED : Refusal.WAITING;
    }

    private boolean hasLeaderIfAsked(Call call) {
        if (!member.raft().missesLeader() || !LeaderGuard.requiresLeader(call)) return true;
        refuse(call, Refusal.NO_LEADER);
        return false;
    }

    /** Rejects the call if this member's keys may be wrong. */
    boolean isSound(Call call) {
        return serves(call, member.published().alarms().suspects(member.id()));
    }

    /** Rejects the call if a CORRUPT alarm names this member. */
    boolean isUnblamed(Call call) {
        return serves(call, member.published().alarms().blames(member.id()));
    }

    /** A cluster's only member answers despite a CORRUPT alarm, as with etcd: no other member has the data. */
    private boolean serves(Call call, boolean corrupt) {
        if (!corrupt || member.membership().members().size() == 1) return true;
        refuse(call, Refusal.CORRUPT);
        return false;
    }

    /** Rejects a stream whose request is malformed. */
    static boolean isReadable(Call call, StrictWalk walk, Bytes request) {
        if (!(walk.judge(request) instanceof StrictWalk.Malformed(String reason))) return true;
        call.finish(RefusalStatus.unreadableOnStream(reason));
        return false;
    }

    static void refuse(Call call, Refusal why) {
        call.finish(RefusalStatus.of(why));
    }

    /** Rejects the call if a check has given a reason to, and returns whether it did. */
    static boolean refused(Call call, @Nullable Refusal why) {
        if (why != null) refuse(call, why);
        return why != null;
    }

    /** Identifies the caller. If the token is invalid, rejects the call and returns null. */
    @Nullable
    Identity identify(Call call) {
        Identity who = identities.of(call);
        if (who == null) refuse(call, Refusal.INVALID_AUTH_TOKEN);
        return who;
    }

    /** Checks a token (null for none) for admin permission. Returns the refusal, or null if permitted. */
    public @Nullable Refusal mayAdminister(@Nullable String token) {
        return mayAdminister(identities.of(token));
    }

    /** The same for an HTTP request, by its token or its certificate. */
    public @Nullable Refusal mayAdminister(HttpExchange exchange) {
        return mayAdminister(identities.of(exchange.headers(), exchange.peerCertificates()));
    }

    private @Nullable Refusal mayAdminister(@Nullable Identity who) {
        return who == null
                ? Refusal.INVALID_AUTH_TOKEN
                : member.published().auth().mayAdminister(who);
    }

    /** Rejects the call unless the caller has admin permission. */
    boolean administers(Call call) {
        Identity who = identify(call);
        return who != null && !refused(call, member.published().auth().mayAdminister(who));
    }

    /** Rejects the call if authentication is enabled and the caller is anonymous. */
    boolean requireUser(Call call) {
        Identity who = identify(call);
        if (who == null) return false;
        if (!member.published().auth().enabled() || who.authRevision() != 0) return true;
        refuse(call, Refusal.USER_EMPTY);
        return false;
    }

    /** Builds a response header; revision 0 means the latest. */
    ResponseHeader header(long revision) {
        Published now = member.published();
        return new ResponseHeader(
                member.clusterId(), member.id(), revision == 0 ? now.kv().revision() : revision, now.appliedTerm());
    }

    /** Responds with a header followed by the encoded fields. */
    void reply(Call call, long revision, Bytes body) {
        call.reply(headed(header(revision), body));
    }

    static Bytes encode(Message.Builder message) {
        return Bytes.of(message.build().toByteArray());
    }

    /** Builds a message from a header and the encoded fields that follow it. */
    static Bytes headed(ResponseHeader header, Bytes body) {
        ProtoWriter out = new ProtoWriter(ResponseWriter.headerLength(header) + body.length());
        new ResponseWriter(out).header(header);
        out.raw(body);
        return out.take();
    }

    /** Responds with a header and a potentially large body. The body is always closed. */
    void reply(Call call, long revision, ResponseBody body) {
        if (body instanceof ResponseBody.Whole whole) {
            reply(call, revision, whole.bytes());
            return;
        }
        Bytes header = headed(header(revision), Bytes.EMPTY);
        call.send(header.length() + body.lengthBytes(), new HeadedBody(header, body));
        call.finish(Status.OK);
    }

    /** Streams the header, then the body as it is produced. */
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
        public int heldBytes() {
            return body.loadedBytes();
        }

        @Override
        public void close() {
            body.close();
        }
    }

    /**
     * Whether the database has space for this many bytes. If not, raises the NOSPACE alarm and then rejects the call.
     * Unauthenticated callers do not raise the alarm, since it blocks writes for everyone.
     */
    boolean hasRoom(Call call, long costBytes) {
        if (member.database().quota().admits(costBytes)) return true;
        Identity who = identities.of(call);
        if (who == null || anonymous.isAnonymous(who)) {
            refuse(call, Refusal.NO_SPACE);
        } else {
            member.database().raiseNoSpace(who, outcome -> call.loop().execute(() -> refuse(call, Refusal.NO_SPACE)));
        }
        return false;
    }

    /** Proposes a request under the given identity and responds to the call with its outcome. */
    void propose(Call call, Kind kind, Bytes request, Identity who) {
        propose(call, kind, request, who, outcome -> replyOutcome(call, outcome));
    }

    /** Proposes a request; {@code then} gets its outcome, on any thread, and responds. */
    void propose(Call call, Kind kind, Bytes request, Identity who, Consumer<Outcome> then) {
        ifAuthenticated(call, kind, request, who, () -> enter(call, kind, request, who, then));
    }

    /**
     * Runs the callback unless the request would fail on apply because the caller is unauthenticated, in which case it
     * is rejected up front.
     */
    void ifAuthenticated(Call call, Kind kind, Bytes request, Identity who, Runnable then) {
        if (anonymous.isAnonymous(who)) {
            anonymous.admit(call, kind, request, then);
        } else {
            then.run();
        }
    }

    private void enter(Call call, Kind kind, Bytes request, Identity who, Consumer<Outcome> then) {
        call.trace().begins(kind.name(), request);
        call.trace().reaches("Send raft proposal");
        member.proposals().propose(kind, request, who, maxRequestBytes, new Completion() {
            @Override
            public void complete(Outcome outcome) {
                then.accept(outcome);
            }

            @Override
            public String address() {
                return call.remoteAddress();
            }
        });
    }

    /** Responds with a command's outcome on the call's event loop. May be called from any thread. */
    void replyOutcome(Call call, Outcome outcome) {
        call.loop().execute(() -> {
            call.trace().reaches("Receive raft result");
            switch (outcome) {
                case Outcome.Done done -> reply(call, done.revision(), done.body());
                case Outcome.Refused(Refusal why) -> refuse(call, why);
            }
        });
    }

    /**
     * Runs the callback on the call's event loop once a linearizable read may proceed; immediately if no read index
     * round is needed.
     */
    void afterBarrier(Call call, Runnable then) {
        BarrierWait.begin(member.raft(), call, why -> {
            Runnable next = why == null ? then : () -> refuse(call, why);
            if (call.loop().inLoop()) {
                next.run();
            } else {
                call.loop().execute(next);
            }
        });
    }
}
