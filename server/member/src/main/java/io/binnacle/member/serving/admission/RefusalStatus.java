package io.binnacle.member.serving.admission;

import io.binnacle.backend.DefragmentJob;
import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Status;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The gRPC status of each {@link Refusal}, and of the errors that a single service raises itself. */
public final class RefusalStatus {

    public static final Status CONTEXT_CANCELED = new Status(Code.CANCELLED, "context canceled");
    public static final Status ELECTION_NOT_LEADER = unknown("election: not leader");
    public static final Status ELECTION_NO_LEADER = unknown("election: no leader");
    public static final Status LEADER_FIELD_MISSING = unknown("\"leader\" field must be provided");
    public static final Status PASSWORD_TOO_LONG = unknown("bcrypt: password length exceeds 72 bytes");
    public static final Status SESSION_EXPIRED = unknown("mutex: session is expired");
    public static final Status STREAM_FILTER =
            new Status(Code.UNIMPLEMENTED, "RangeStream does not support revision filters");
    public static final Status STREAM_SORT =
            new Status(Code.UNIMPLEMENTED, "RangeStream does not support custom sort orders");
    public static final Status UNKNOWN_SERVICE = new Status(Code.NOT_FOUND, "unknown service");
    public static final Status VERIFY_ONLY_KEY = unknown("auth: token signing attempted with verify-only key");
    public static final Status WATCH_STREAM_BROKEN =
            new Status(Code.UNAVAILABLE, "the member cannot continue this stream");

    private static final Map<Refusal, Status> BY_REFUSAL = new EnumMap<>(Refusal.class);

    static {
        for (Refusal why : Refusal.values()) BY_REFUSAL.put(why, new Status(why.code(), why.text()));
    }

    private RefusalStatus() {}

    public static Status of(Refusal why) {
        return Check.present(BY_REFUSAL.get(why));
    }

    /**
     * The refusal of a learner. A standby gives the code on which the caller tries its next endpoint: that of etcd 3.7
     * for Go's client from 3.6 on, and {@code UNAVAILABLE} for earlier ones and for others, such as Patroni.
     */
    public static Status ofLearner(boolean standby, @Nullable String clientVersion) {
        Status plain = of(Refusal.NOT_SUPPORTED_FOR_LEARNER);
        if (!standby || (clientVersion != null && !clientVersion.matches("3\\.[0-5]"))) return plain;
        return new Status(Code.UNAVAILABLE, plain.message());
    }

    /** The status for a request that cannot be parsed as the method's type. */
    public static Status unreadable(@Nullable String reason) {
        return new Status(Code.INTERNAL, "grpc: error unmarshalling request: " + reason);
    }

    /** The status for an unparseable request on a streaming call, which etcd's gRPC library words differently. */
    public static Status unreadableOnStream(@Nullable String reason) {
        return new Status(Code.INTERNAL, "grpc: failed to unmarshal the received message: " + reason);
    }

    public static Status answerTooLong(long bytes, long bytesMax) {
        Status plain = of(Refusal.ANSWER_TOO_LONG);
        return new Status(plain.code(), plain.message() + " (" + bytes + " vs. " + bytesMax + ")");
    }

    public static Status defragmentationEnded(DefragmentJob.State state) {
        return unknown("defragmentation ended early: " + state);
    }

    public static Status databaseUnreadable(@Nullable String reason) {
        return unknown("reading the database: " + reason);
    }

    /** The status etcd uses for errors that have no code of their own. */
    public static Status unknown(String text) {
        return new Status(Code.UNKNOWN, text);
    }
}
