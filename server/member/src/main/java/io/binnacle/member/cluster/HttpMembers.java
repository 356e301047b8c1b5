package io.binnacle.member.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.leasepb.LeaseInternalRequest;
import io.binnacle.api.leasepb.LeaseInternalResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.peer.PeerAnswer;
import io.binnacle.member.peer.PeerAnswer.Answered;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends requests to other members' peer ports. Thread-safe. */
public final class HttpMembers implements OtherMembers {

    private static final Metadata PROTOBUF = Metadata.of("Content-Type", "application/protobuf");

    private final PeerCalls calls;

    /** Sends through {@code calls}. */
    public HttpMembers(PeerCalls calls) {
        this.calls = calls;
    }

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
            return new Reply.Unreachable<>("malformed response: " + malformed.getMessage());
        }
    }

    @Override
    public void versions(Member of, long timeoutNanos, Consumer<Reply<Versions>> then) {
        ask(
                of,
                "GET",
                "/version",
                Metadata.EMPTY,
                Bytes.EMPTY,
                timeoutNanos,
                answer -> {
                    Json versions = Json.parse(answer.body());
                    return new Reply.Got<>(new Versions(
                            versions.get("etcdserver").text(),
                            versions.get("etcdcluster").text()));
                },
                then);
    }

    @Override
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
                HttpMembers::promotionOf,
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
        List<Member> members = new ArrayList<>();
        for (Json each : list.elements()) members.add(Member.of(each));
        return List.copyOf(members);
    }

    @Override
    public void renewLease(Member leader, long id, long timeoutNanos, Consumer<Reply<Long>> then) {
        Bytes body =
                Bytes.of(LeaseKeepAliveRequest.newBuilder().setID(id).build().toByteArray());
        ask(
                leader,
                "POST",
                "/leases",
                PROTOBUF,
                body,
                timeoutNanos,
                answer -> {
                    if (answer.status() == 404) return new Reply.Refused<>(Refusal.LEASE_NOT_FOUND);
                    if (answer.status() != 200) return unknown(answer);
                    LeaseKeepAliveResponse renewed =
                            LeaseKeepAliveResponse.parseFrom(answer.body().asByteBuffer());
                    return renewed.getID() == id
                            ? new Reply.Got<>(renewed.getTTL())
                            : new Reply.Unreachable<>("response is for a different lease");
                },
                then);
    }

    @Override
    public void leaseTimes(Member leader, long id, boolean keys, long timeoutNanos, Consumer<Reply<LeaseTimes>> then) {
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(keys).build();
        Bytes body = Bytes.of(LeaseInternalRequest.newBuilder()
                .setLeaseTimeToLiveRequest(request)
                .build()
                .toByteArray());
        ask(
                leader,
                "POST",
                "/leases/internal",
                PROTOBUF,
                body,
                timeoutNanos,
                answer -> {
                    if (answer.status() == 404) return new Reply.Refused<>(Refusal.LEASE_NOT_FOUND);
                    if (answer.status() != 200) return unknown(answer);
                    return timesOf(id, answer.body());
                },
                then);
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
