package io.binnacle.sim.client;

import com.google.protobuf.Message;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/** One request of one client and what became of it. Written by the client until it has ended, then only read. */
public final class Operation {

    /** What is known of the outcome. */
    public enum Outcome {
        /** It was answered. */
        DONE,
        /** It was refused, so it has not happened and never will. */
        REFUSED,
        /** It may have happened, may happen later, or never. */
        UNKNOWN
    }

    private final int client;
    private final Message request;
    private final long calledNanos;
    private long returnedNanos = Long.MAX_VALUE;
    private Outcome outcome = Outcome.UNKNOWN;
    private @Nullable Message response;
    private @Nullable Status status;

    /** A request that is sent now. */
    public Operation(int client, Message request, long calledNanos) {
        this.client = client;
        this.request = request;
        this.calledNanos = calledNanos;
    }

    /** It was answered. */
    public void done(Message answer, long nanos) {
        outcome = Outcome.DONE;
        response = answer;
        returnedNanos = nanos;
    }

    /** It ended with another status; some of them say that nothing happened. */
    public void failed(Status why, long nanos) {
        status = why;
        returnedNanos = nanos;
        outcome = switch (why.code()) {
            case INVALID_ARGUMENT, NOT_FOUND, OUT_OF_RANGE, FAILED_PRECONDITION, RESOURCE_EXHAUSTED -> Outcome.REFUSED;
            case OK,
                    CANCELLED,
                    UNKNOWN,
                    DEADLINE_EXCEEDED,
                    ALREADY_EXISTS,
                    PERMISSION_DENIED,
                    ABORTED,
                    UNIMPLEMENTED,
                    INTERNAL,
                    UNAVAILABLE,
                    DATA_LOSS,
                    UNAUTHENTICATED -> Outcome.UNKNOWN;
        };
        // a write that finds the database full is carried out all the same, by etcd too
        if (lacksSpace()) outcome = Outcome.UNKNOWN;
    }

    /** Whether it ended because the database is full. */
    public boolean lacksSpace() {
        return status != null && status.message().contains("database space exceeded");
    }

    /** Who asked; one client has one operation at a time. */
    public int client() {
        return client;
    }

    /** What was asked. */
    public Message request() {
        return request;
    }

    /** When it was sent, true time. */
    public long calledNanos() {
        return calledNanos;
    }

    /** When the client heard of the outcome, true time; of no meaning when that is unknown. */
    public long returnedNanos() {
        return returnedNanos;
    }

    /** What is known of the outcome. */
    public Outcome outcome() {
        return outcome;
    }

    /** The answer; null unless it was answered. */
    public @Nullable Message response() {
        return response;
    }

    /** The status of one that was not answered; null if it was, or never ended. */
    public @Nullable Status status() {
        return status;
    }

    @Override
    public String toString() {
        String asked = request.getClass().getSimpleName() + "{"
                + request.toString().replaceAll("\\s+", " ").strip() + "}";
        String heard = response == null
                ? String.valueOf(status)
                : response.toString().replaceAll("\\s+", " ").strip();
        return "client " + client + " at " + calledNanos / 1e9 + ".."
                + (outcome == Outcome.UNKNOWN ? "?" : returnedNanos / 1e9) + " " + asked + " -> " + outcome + " "
                + heard;
    }
}
