package io.binnacle.member.serving.service;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.base.text.GoDuration;
import io.binnacle.io.Clock;
import io.binnacle.member.state.slowrequests.MessageText;
import io.binnacle.rpc.Status;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs slow unary calls, or all unary calls at debug level. Safe to use from any event loop. */
final class CallEnds {

    private static final Logger LOG = LoggerFactory.getLogger(CallEnds.class);
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSSXX").withZone(ZoneId.systemDefault());
    private static final int RANGE_COUNT_FIELD = 4;
    private static final int DELETED_FIELD = 2;
    private static final int SUCCEEDED_FIELD = 2;
    private static final int SUCCESS_FIELD = 2;
    private static final int FAILURE_FIELD = 3;
    /** Placeholder counts and sizes for methods whose messages are not inspected. */
    private static final Content NOT_LOOKED_AT = new Content(-1, -1, -1, -1, "");

    private final Clock clock;
    private final long limitNanos;

    /** {@code clock} supplies wall-clock time. A call is slow if it takes longer than {@code limitNanos}. */
    CallEnds(Clock clock, long limitNanos) {
        this.clock = clock;
        this.limitNanos = limitNanos;
    }

    /** The logged summary of a call's messages. */
    private record Content(
            long requestCount, long requestBytes, long responseCount, long responseBytes, String request) {}

    void ended(UnaryCall call, Status status, long nanos) {
        boolean slow = nanos > limitNanos;
        if (!slow && !LOG.isDebugEnabled()) return;
        Content content = contentOf(call, status.code() == Code.OK);
        Instant began = Instant.ofEpochMilli(clock.wallMillis() - TimeUnit.NANOSECONDS.toMillis(nanos));
        LOG.atLevel(LOG.isDebugEnabled() ? Level.DEBUG : Level.WARN)
                .addKeyValue("start time", TIMESTAMP.format(began))
                .addKeyValue("time spent", GoDuration.format(nanos))
                .addKeyValue("remote", call.remoteAddress())
                .addKeyValue("response type", call.path())
                .addKeyValue("request count", content.requestCount)
                .addKeyValue("request size", content.requestBytes)
                .addKeyValue("response count", content.responseCount)
                .addKeyValue("response size", content.responseBytes)
                .addKeyValue("request content", content.request)
                .log("request stats");
    }

    private static Content contentOf(UnaryCall call, boolean answered) {
        Bytes request = call.requestMessage();
        Bytes response = call.responseMessage();
        try {
            return switch (call.path()) {
                case "/etcdserverpb.KV/Range" ->
                    new Content(
                            0,
                            request.length(),
                            ProtoFields.number(response, RANGE_COUNT_FIELD),
                            call.responseBytes(),
                            MessageText.of(Range.decode(request)));
                case "/etcdserverpb.KV/Put" ->
                    new Content(1, request.length(), 0, call.responseBytes(), MessageText.of(Put.decode(request)));
                case "/etcdserverpb.KV/DeleteRange" ->
                    new Content(
                            0,
                            request.length(),
                            ProtoFields.number(response, DELETED_FIELD),
                            call.responseBytes(),
                            MessageText.of(DeleteRange.decode(request)));
                case "/etcdserverpb.KV/Txn" ->
                    answered ? txn(request, response, call.responseBytes()) : new Content(0, 0, 0, 0, "");
                default -> NOT_LOOKED_AT;
            };
        } catch (ProtoFormatException notAMessage) {
            return NOT_LOOKED_AT; // already reported to the client
        }
    }

    /** Counts only the operations of the branch that ran. */
    private static Content txn(Bytes request, Bytes response, long responseBytes) {
        int branch = ProtoFields.number(response, SUCCEEDED_FIELD) != 0 ? SUCCESS_FIELD : FAILURE_FIELD;
        long[] bytes = {0};
        ProtoFields.each(request, branch, operation -> bytes[0] += operation.length());
        return new Content(
                ProtoFields.count(request, branch), bytes[0], 0, responseBytes, MessageText.of(Txn.decode(request)));
    }
}
