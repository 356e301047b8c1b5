package io.binnacle.sim.client;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.RangeStreamResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.base.Code;
import io.binnacle.rpc.Status;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One client request and its outcome. Written by the client until the request ends, and read-only afterwards. */
public final class Operation {

    /** The outcome as known to the client. */
    public enum Outcome {
        /** A response was received. */
        DONE,
        /** Rejected, so it has not taken effect and never will. */
        REFUSED,
        /** May have taken effect, may take effect later, or may never do so. */
        UNKNOWN
    }

    private static final Set<Code> REFUSALS = Set.of(
            Code.INVALID_ARGUMENT,
            Code.NOT_FOUND,
            Code.OUT_OF_RANGE,
            Code.FAILED_PRECONDITION,
            Code.RESOURCE_EXHAUSTED,
            Code.PERMISSION_DENIED,
            Code.UNAUTHENTICATED,
            Code.UNIMPLEMENTED);

    private final int client;
    private final Message request;
    private final long calledNanos;
    private long returnedNanos = Long.MAX_VALUE;
    private long streamedFrom;
    private Outcome outcome = Outcome.UNKNOWN;
    private @Nullable Message response;
    private @Nullable Status status;

    /** Records a request as it is sent. */
    public Operation(int client, Message request, long calledNanos) {
        this.client = client;
        this.request = request;
        this.calledNanos = calledNanos;
    }

    /** Records the end of its call, and returns whether that has brought a response. */
    <T extends Message> boolean ended(Answer<T> answer, long nanos) {
        switch (answer) {
            case Answer.Answered<T>(T answered) -> done(answered, nanos);
            case Answer.Failed<T>(Status why) -> failed(why, nanos);
        }
        return outcome == Outcome.DONE;
    }

    /** Records a successful response. */
    public void done(Message answer, long nanos) {
        outcome = Outcome.DONE;
        response = answer instanceof RangeStreamResponse streamed ? streamed.getRangeResponse() : answer;
        returnedNanos = nanos;
    }

    /** Records an error status. Some statuses guarantee that the request had no effect. */
    public void failed(Status why, long nanos) {
        status = why;
        returnedNanos = nanos;
        // a write that hits the quota is still applied, as in etcd
        outcome = REFUSALS.contains(why.code()) && !lacksSpace() ? Outcome.REFUSED : Outcome.UNKNOWN;
    }

    /** Whether it failed because the database is full. */
    public boolean lacksSpace() {
        return status != null && status.message().contains("database space exceeded");
    }

    /** The calling client. */
    public int client() {
        return client;
    }

    /** The request. */
    public Message request() {
        return request;
    }

    /** When the request was sent, in true time. */
    public long calledNanos() {
        return calledNanos;
    }

    /** When the client learned the outcome, in true time; meaningless if the outcome is unknown. */
    public long returnedNanos() {
        return returnedNanos;
    }

    /** The outcome as known to the client. */
    public Outcome outcome() {
        return outcome;
    }

    /** The response; null if none was received. */
    public @Nullable Message response() {
        return response;
    }

    /** The revision in the response's header; 0 if there is no response. */
    public long revision() {
        if (response == null) return 0;
        var header = response.getDescriptorForType().findFieldByName("header");
        return ((ResponseHeader) response.getField(header)).getRevision();
    }

    /** The error status; null if the operation succeeded or never finished. */
    public @Nullable Status status() {
        return status;
    }

    /** Marks it as a stream that reads at whichever revision is current when it begins, which is at least this one. */
    public void streamedFrom(long revision) {
        streamedFrom = revision;
    }

    /** The oldest revision that a stream of the current state may be reading at; 0 for all other operations. */
    public long streamedFrom() {
        return streamedFrom;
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
