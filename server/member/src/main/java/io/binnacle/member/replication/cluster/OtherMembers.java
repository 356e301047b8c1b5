package io.binnacle.member.replication.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.leasepb.LeaseInternalRequest;
import io.binnacle.api.leasepb.LeaseInternalResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.member.replication.transport.RemoteCluster.Versions;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.replication.transport.http.PeerAnswer.Answered;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The requests between members that bypass the Raft log. Thread-safe and non-blocking; each callback runs once, on
 * any thread, at the latest shortly after the timeout.
 */
public record OtherMembers(PeerCalls calls) {

    static final Metadata PROTOBUF = Metadata.of("Content-Type", "application/protobuf");

    /**
     * The leader's view of a lease.
     *
     * @param ttlSeconds remaining TTL
     * @param keys attached keys, if requested
     */
    public record LeaseTimes(long ttlSeconds, long grantedSeconds, List<Bytes> keys) {}

    /** Parses a response; throws if it is unusable. */
    private interface Reading<T> {
        Reply<T> of(Answered answer) throws IOException;
    }

    private <T> void ask(
            Member of,
            String method,
            String path,
            Metadata headers,
            Bytes body,
            long timeoutNanos,
            Reading<T> reading,
            Consumer<Reply<T>> then) {
        if (of.peerUrls().isEmpty()) {
            then.accept(new Reply.Unreachable<>("member " + Member.hex(of.id()) + " has no peer URL"));
            return;
        }
        calls.call(
                of.peerUrls(),
                method,
                path,
                headers,
                body,
                timeoutNanos,
                answer -> then.accept(
                        switch (answer) {
                            case PeerAnswer.Failed(String why) -> new Reply.Unreachable<>(why);
                            case Answered answered -> read(answered, reading);
                        }));
    }

    private static <T> Reply<T> read(Answered answer, Reading<T> reading) {
        try {
            return reading.of(answer);
        } catch (IOException malformed) {
            String why = answer.status() == 503
                    ? "the member is not running yet"
                    : "malformed response: " + malformed.getMessage();
            return new Reply.Unreachable<>(why);
        }
    }

    public void versions(Member of, long timeoutNanos, Consumer<Reply<Versions>> then) {
        Reading<Versions> reading = answer -> new Reply.Got<>(Versions.parse(answer.body()));
        ask(of, "GET", "/version", Metadata.EMPTY, Bytes.EMPTY, timeoutNanos, reading, then);
    }

    /** {@code token} is the client's auth token, or null. */
    public void promote(
            Member leader, long id, @Nullable String token, long timeoutNanos, Consumer<Reply<List<Member>>> then) {
        Metadata headers = token == null ? Metadata.EMPTY : Metadata.of("Authorization", token);
        ask(
                leader,
                "POST",
                "/members/promote/" + Long.toUnsignedString(id),
                headers,
                Bytes.EMPTY,
                timeoutNanos,
                OtherMembers::promotionOf,
                then);
    }

    static Reply<List<Member>> promotionOf(Answered answer) throws IOException {
        String text = answer.body().toUtf8();
        if (answer.status() == 404) return new Reply.Refused<>(Refusal.MEMBER_NOT_FOUND);
        if (answer.status() == 412 && text.contains("can only promote a learner member which is in sync with leader")) {
            return new Reply.Refused<>(Refusal.LEARNER_NOT_READY);
        }
        if (answer.status() == 412 && text.contains("membership: can only promote a learner member")) {
            return new Reply.Refused<>(Refusal.MEMBER_NOT_LEARNER);
        }
        // a client certificate cannot be forwarded, so such a client must call the leader
        if (answer.status() == 403) {
            return new Reply.Refused<>(
                    text.contains("invalid auth token") ? Refusal.INVALID_AUTH_TOKEN : Refusal.NOT_LEADER);
        }
        if (answer.status() != 200) return unknown(answer);
        return new Reply.Got<>(members(answer.body()));
    }

    /**
     * Parses a member list in the peer port's format.
     *
     * @throws IOException if the JSON is not a member list
     */
    public static List<Member> members(Bytes json) throws IOException {
        Json list = Json.parse(json);
        if (list.kind() != Json.Kind.ARRAY) throw new IOException("invalid member list: " + json.toUtf8());
        return Member.listOf(list);
    }

    /** The result is the new TTL in seconds. */
    public void renewLease(Member leader, long id, long timeoutNanos, Consumer<Reply<Long>> then) {
        LeaseKeepAliveRequest request =
                LeaseKeepAliveRequest.newBuilder().setID(id).build();
        askAboutLease(leader, "/leases", request, timeoutNanos, answer -> ttlOf(id, answer.body()), then);
    }

    /** The result has the outcome for each lease, or is empty if the leader lacks the route. */
    void renewLeases(Member leader, long[] ids, long timeoutNanos, Consumer<List<Reply<Long>>> then) {
        Reading<List<Reply<Long>>> reading = answer -> switch (answer.status()) {
            case 200 -> new Reply.Got<>(RenewalBatch.repliesOf(ids, answer.body()));
            case 404 -> new Reply.Got<>(List.of());
            default -> unknown(answer);
        };
        Consumer<Reply<List<Reply<Long>>>> forEach = whole -> then.accept(
                switch (whole) {
                    case Reply.Got(List<Reply<Long>> replies) -> replies;
                    case Reply.Refused(Refusal why) -> Collections.nCopies(ids.length, new Reply.Refused<>(why));
                    case Reply.Unreachable(String why) -> Collections.nCopies(ids.length, new Reply.Unreachable<>(why));
                });
        Bytes request = RenewalBatch.request(ids);
        ask(leader, "POST", RenewalBatch.PATH, RenewalBatch.BINARY, request, timeoutNanos, reading, forEach);
    }

    private static Reply<Long> ttlOf(long id, Bytes body) throws InvalidProtocolBufferException {
        LeaseKeepAliveResponse renewed = LeaseKeepAliveResponse.parseFrom(body.asByteBuffer());
        if (renewed.getID() != id) return new Reply.Unreachable<>("response is for a different lease");
        return new Reply.Got<>(renewed.getTTL());
    }

    public void leaseTimes(Member leader, long id, boolean keys, long timeoutNanos, Consumer<Reply<LeaseTimes>> then) {
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(keys).build();
        LeaseInternalRequest internal = LeaseInternalRequest.newBuilder()
                .setLeaseTimeToLiveRequest(request)
                .build();
        askAboutLease(leader, "/leases/internal", internal, timeoutNanos, answer -> timesOf(id, answer.body()), then);
    }

    private <T> void askAboutLease(
            Member leader,
            String path,
            MessageLite request,
            long timeoutNanos,
            Reading<T> ok,
            Consumer<Reply<T>> then) {
        Reading<T> reading = answer -> switch (answer.status()) {
            case 200 -> ok.of(answer);
            case 404 -> new Reply.Refused<>(Refusal.LEASE_NOT_FOUND);
            default -> unknown(answer);
        };
        ask(leader, "POST", path, PROTOBUF, Bytes.of(request.toByteArray()), timeoutNanos, reading, then);
    }

    private static Reply<LeaseTimes> timesOf(long id, Bytes body) throws InvalidProtocolBufferException {
        LeaseTimeToLiveResponse times =
                LeaseInternalResponse.parseFrom(body.asByteBuffer()).getLeaseTimeToLiveResponse();
        if (times.getID() != id) return new Reply.Unreachable<>("response is for a different lease");
        List<Bytes> attached = new ArrayList<>();
        for (ByteString key : times.getKeysList()) attached.add(Bytes.of(key.toByteArray()));
        return new Reply.Got<>(new LeaseTimes(times.getTTL(), times.getGrantedTTL(), attached));
    }

    private static <T> Reply<T> unknown(Answered answer) {
        return new Reply.Unreachable<>(
                "status " + answer.status() + ": " + answer.body().toUtf8().strip());
    }
}
