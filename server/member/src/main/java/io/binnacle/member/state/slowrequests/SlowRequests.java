package io.binnacle.member.state.slowrequests;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoFields;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import io.binnacle.base.LineText;
import io.binnacle.base.text.GoDuration;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.mvcc.WriteAnswer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Records request durations, and logs the requests that fail or take longer than {@code limitNanos}. Has no effect on
 * the requests themselves. Thread-safe.
 *
 * @param headers gives the current response header
 */
public record SlowRequests(MemberCounts counts, long limitNanos, Supplier<ResponseHeader> headers) {

    private static final Logger LOG = LoggerFactory.getLogger(SlowRequests.class);
    private static final int HEADER_FIELD = 1;
    private static final int REVISION_FIELD = 3;
    private static final int KVS_FIELD = 2;
    private static final int RESPONSES_FIELD = 3;
    private static final int RESPONSE_RANGE_FIELD = 1;
    private static final String CLIENT_PREFIX = "etcdserver: ";

    /** Records an applied entry. */
    public void applied(RaftRequest request, Outcome outcome, long nanos) {
        Refusal why =
                outcome instanceof Outcome.Refused refused && refused.why() != Refusal.COMPACTED ? refused.why() : null;
        counts.applied.observe(request.kind(), why == null, nanos);
        if (nanos <= limitNanos && why == null) return;
        String text = MessageText.of(request);
        String response = response(request.kind(), outcome);
        String error = outcome instanceof Outcome.Refused refused
                ? inner(request.kind(), refused.why().text())
                : null;
        if (nanos > limitNanos) warn(nanos, "", text, response, error);
        if (why == null) return;
        withError(
                        LOG.atWarn()
                                .addKeyValue("took", GoDuration.format(nanos))
                                .addKeyValue("request", text)
                                .addKeyValue("response", response),
                        error)
                .log("failed to apply request");
    }

    /**
     * Records a successful or failed range read.
     *
     * @param request the client's message
     * @param error the error, or null on success
     * @param response the response message if it was fully buffered, otherwise empty
     * @param responseBytes the size of the response
     */
    public void ranged(Bytes request, @Nullable String error, long nanos, Bytes response, long responseBytes) {
        counts.ranges[error == null ? 1 : 0].observeNanos(nanos);
        if (nanos <= limitNanos) return;
        String found = "range_response_count:" + ProtoFields.count(response, KVS_FIELD) + " size:"
                + unheaded(response, responseBytes);
        warn(nanos, "read-only range ", MessageText.of(Range.decode(request)), error == null ? found : "", error);
    }

    /** Records a successful or failed read-only transaction. The parameters are the same as for a range read. */
    public void readTxn(Bytes request, @Nullable String error, long nanos, Bytes response, long responseBytes) {
        counts.readTxns[error == null ? 1 : 0].observeNanos(nanos);
        if (nanos <= limitNanos) return;
        LineText found = new LineText().add("responses:<");
        ProtoFields.each(
                response,
                RESPONSES_FIELD,
                one -> ProtoFields.each(
                        one,
                        RESPONSE_RANGE_FIELD,
                        range -> found.name("range_response_count")
                                .add(Integer.toString(ProtoFields.count(range, KVS_FIELD)))));
        found.add("> size:").add(Long.toString(unheaded(response, responseBytes)));
        warn(
                nanos,
                "read-only txn ",
                MessageText.of(Txn.decode(request)),
                error == null ? found.toString() : "",
                error);
    }

    private void warn(long nanos, String prefix, String request, String response, @Nullable String error) {
        counts.slowApplies.increment();
        withError(
                        LOG.atWarn()
                                .addKeyValue("took", GoDuration.format(nanos))
                                .addKeyValue("expected-duration", GoDuration.format(limitNanos))
                                .addKeyValue("prefix", prefix)
                                .addKeyValue("request", request)
                                .addKeyValue("response", response),
                        error)
                .log("apply request took too long");
    }

    private static LoggingEventBuilder withError(LoggingEventBuilder line, @Nullable String error) {
        return error == null ? line : line.addKeyValue("error", error);
    }

    /** Converts a client-visible error message to etcd's internal wording. */
    private static String inner(Kind kind, String text) {
        if (text.startsWith("etcdserver: mvcc: ") && !text.endsWith("space exceeded")) {
            return text.substring(CLIENT_PREFIX.length());
        }
        if (kind == Kind.LEASE_REVOKE || kind == Kind.LEASE_GRANT) {
            return text.replace("etcdserver: requested lease ", "lease ").replace("etcdserver: lease ", "lease ");
        }
        return kind.name().startsWith("AUTH") ? text.replace(CLIENT_PREFIX, "auth: ") : text;
    }

    /**
     * Formats the response size as of apply time. At that point, key-value responses have a header with only the
     * revision, alarm responses have none, and all others have a full one. A failed lease revocation also has a
     * response.
     */
    private String response(Kind kind, Outcome outcome) {
        ResponseHeader header = headers.get();
        int whole = Wire.sizeOfBytesField(HEADER_FIELD, header.encodedLength());
        if (!(outcome instanceof Outcome.Done(long revision, Bytes body, WriteAnswer answer))) {
            return kind == Kind.LEASE_REVOKE ? "size:" + whole : "";
        }
        if (answer != null) return ""; // its pairs are read later
        return switch (kind) {
            case CLUSTER_VERSION_SET,
                    CLUSTER_MEMBER_ATTR_SET,
                    DOWNGRADE_INFO_SET,
                    DOWNGRADE_VERSION_TEST,
                    NONE,
                    LEGACY -> "";
            case ALARM -> "size:" + body.length();
            case RANGE, PUT, DELETE_RANGE, TXN, COMPACTION ->
                "size:" + (body.length() + revisionHeader(revision == 0 ? header.revision() : revision));
            default -> "size:" + (body.length() + whole);
        };
    }

    private static int revisionHeader(long revision) {
        return Wire.sizeOfBytesField(HEADER_FIELD, Wire.sizeUnlessZero(REVISION_FIELD, revision));
    }

    /** The size of a read response before its header is filled in. */
    private static long unheaded(Bytes response, long responseBytes) {
        Bytes header = ProtoFields.bytes(response, HEADER_FIELD);
        if (header.isEmpty()) return responseBytes;
        return responseBytes
                - Wire.sizeOfBytesField(HEADER_FIELD, header.length())
                + revisionHeader(ProtoFields.number(header, REVISION_FIELD));
    }
}
