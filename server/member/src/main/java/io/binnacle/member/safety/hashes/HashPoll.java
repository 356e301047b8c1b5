package io.binnacle.member.safety.hashes;

import io.binnacle.base.Bytes;
import io.binnacle.base.TimeLimit;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.replication.cluster.Countdown;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerGuard;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.cluster.Reply;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.safety.hashes.PeerHash.Source;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Metadata;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Asks the other members, etcd's too, for the hash of their keys. Thread-safe; callbacks may run on any thread. */
public final class HashPoll {

    private final long self;
    private final PeerCalls calls;
    private final Metadata headers;
    private final long timeoutNanos;

    private HashPoll(LocalMember member, PeerCalls calls, Metadata headers, long databaseBytes) {
        this.self = member.id();
        this.calls = calls;
        this.headers = PeerGuard.headers(member.clusterId()).and(headers);
        this.timeoutNanos = timeoutNanos(member, databaseBytes);
    }

    /** Asks as etcd's checks do: a peer answers at once, from a cache if it can. */
    public static HashPoll plain(LocalMember member, PeerCalls calls) {
        return new HashPoll(member, calls, PeerHttp.JSON, 0);
    }

    /**
     * Has each Binnacle peer catch up and then read all its keys, which take about this many bytes. It adds the hash of
     * its other records after the entry with this index.
     */
    public static HashPoll audit(LocalMember member, PeerCalls calls, long databaseBytes, long index) {
        Metadata headers = Metadata.of(HashHttp.AUDIT, "true", HashHttp.RECORDS, Long.toString(index));
        return new HashPoll(member, calls, headers, databaseBytes);
    }

    /** How long a peer may take to hash a database of this size. */
    public static long timeoutNanos(LocalMember member, long databaseBytes) {
        return member.setup().timing().requestTimeoutNanos() + TimeLimit.passNanos(databaseBytes);
    }

    /** Asks all of these but this member at once, and passes on their answers in the order of their ids. */
    public void ask(List<Member> members, long revision, Consumer<List<PeerHash>> then) {
        ask(members, HashHttp.PATH, new JsonObject(), revision, then);
    }

    /** The same for the slice that begins at a revision. etcd refuses that, and reads nothing. */
    public void askSlice(List<Member> members, long revision, long from, Consumer<List<PeerHash>> then) {
        ask(members, HashHttp.SLICE_PATH, new JsonObject().put("from", from), revision, then);
    }

    private void ask(
            List<Member> members, String path, JsonObject request, long revision, Consumer<List<PeerHash>> then) {
        List<Member> peers = members.stream()
                .filter(each -> each.id() != self && !each.peerUrls().isEmpty())
                .toList();
        Map<Long, PeerHash> answers = new ConcurrentSkipListMap<>(Long::compareUnsigned);
        Countdown gathering = new Countdown(peers.size(), () -> then.accept(List.copyOf(answers.values())));
        Bytes body = request.put("revision", revision).toBytes();
        for (Member peer : peers) {
            calls.call(peer.peerUrls(), "GET", path, headers, body, timeoutNanos, answer -> {
                answers.put(
                        peer.id(),
                        switch (answer) {
                            case PeerAnswer.Answered answered -> read(peer, revision, answered);
                            case PeerAnswer.Failed(String why) -> unusable(peer, why);
                        });
                gathering.arrived();
            });
        }
    }

    /** Asks one member after the other, and passes on their answers behind the earlier ones. */
    public void askInTurn(List<Member> members, long revision, List<PeerHash> earlier, Consumer<List<PeerHash>> then) {
        if (members.isEmpty()) {
            then.accept(earlier);
            return;
        }
        ask(members.subList(0, 1), revision, one -> {
            List<PeerHash> all = Stream.concat(earlier.stream(), one.stream()).toList();
            askInTurn(members.subList(1, members.size()), revision, all, then);
        });
    }

    private static PeerHash read(Member peer, long revision, PeerAnswer.Answered answer) {
        if (answer.status() != 200)
            return refused(peer, answer.status(), answer.body().toUtf8().strip());
        String origin = answer.headers().get(HashHttp.AUDIT);
        if (origin != null && !Member.hex(peer.id()).equals(answer.headers().get(HashHttp.MEMBER))) {
            return unusable(peer, "another member has its address"); // it must not be counted twice
        }
        try {
            Json json = Json.parse(answer.body());
            KeysHash keys = new KeysHash(
                    json.get("header").wholeOrZero("revision"),
                    (int) json.wholeOrZero("hash"),
                    json.wholeOrZero("compact_revision"),
                    origin == null ? revision : json.wholeOrZero("hash_revision")); // etcd 3.5 does not name it
            Source audited = HashHttp.OWN.equals(origin) ? Source.BINNACLE : Source.SECOND_HAND;
            Long records = HashHttp.records(answer.headers());
            return new PeerHash(
                    peer,
                    new Reply.Got<>(keys),
                    origin == null ? Source.ETCD : audited,
                    records == null ? OptionalInt.empty() : OptionalInt.of(records.intValue()));
        } catch (BadJson malformed) {
            return unusable(peer, "malformed response: " + malformed.getMessage());
        }
    }

    private static PeerHash refused(Member peer, int status, String text) {
        if (status != 400 || !text.contains("mvcc: required revision"))
            return unusable(peer, "status " + status + ": " + text);
        Refusal why = text.contains("compacted") ? Refusal.COMPACTED : Refusal.FUTURE_REVISION;
        return new PeerHash(peer, new Reply.Refused<>(why), Source.ETCD);
    }

    private static PeerHash unusable(Member peer, String why) {
        return new PeerHash(peer, new Reply.Unreachable<>(why), Source.ETCD);
    }
}
