package io.binnacle.member.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.SharedFolder;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import io.binnacle.member.replication.transport.RemoteCluster.Versions;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.safety.hashes.HashHttp;
import io.binnacle.member.safety.hashes.HashPoll;
import io.binnacle.member.safety.hashes.KeysHash;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.Metadata;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The peer port responds as etcd's does, and the calling side understands the responses. */
class PeerAnswersTest {

    /** Cases whose response bodies are specific to the recorded cluster. */
    private static final Set<String> OTHER_FACTS = Set.of("members", "hashkv", "hashkv-0", "hashkv-no-cluster");

    private static final Pattern TTL_LEFT = Pattern.compile("\u0018.\u0004"); // a 600 s TTL, a few seconds later
    private static final int REVISION_ASKED = 20;
    private static final long LEASE = 119;
    private static final Bytes LEASED = Bytes.utf8("leased");

    private final SimMember sim = new SimMember();
    private final LocalMember member;
    private final HttpHandler port;
    private final OtherMembers others;
    private final Member self;
    private @Nullable Refusal denied;

    PeerAnswersTest() throws Exception {
        member = sim.start();
        others = new OtherMembers(this::call);
        VersionMonitor.duties(member, others, TimeUnit.SECONDS.toNanos(5)).forEach(sim::add);
        Reconfiguration changes = new Reconfiguration(member, new LeaderCalls(member, others), true);
        HttpRoutes.Builder rest = HttpRoutes.builder(exchange -> PeerHttp.error(exchange, 404, "404 page not found"));
        new HashHttp(member, Runnable::run).addTo(rest);
        port = new PeerHttp(member, changes, token -> denied).routes(rest.build());
        sim.commit(Kind.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(600));
        for (int put = 0; put < REVISION_ASKED; put++) {
            sim.commit(Kind.PUT, new Put(LEASED, Bytes.utf8("v"), LEASE, false, false, false).encoded());
        }
        sim.run(() -> member.database().storageVersion().minor() == 7
                && member.published().leases().primary());
        self = member.membership().members().getFirst();
    }

    /** Routes a call to this member's own peer port. */
    private void call(
            List<String> urls,
            String method,
            String path,
            Metadata headers,
            Bytes body,
            long timeoutNanos,
            Consumer<PeerAnswer> then) {
        FakeExchange exchange = new FakeExchange(method, path, headers, body);
        port.handle(exchange);
        assertDoesNotThrow(() -> sim.run(exchange::ended));
        then.accept(new PeerAnswer.Answered(exchange.status, exchange.answered, exchange.body));
    }

    @Test
    void everyRecordedAnswerIsGivenAlike() throws Exception {
        List<String> differing = new ArrayList<>();
        int compared = 0;
        for (String cluster : new String[] {"cluster-3.7", "cluster-3.6", "cluster-mixed"}) {
            Path file = SharedFolder.etcd("peer/" + cluster + "/direct-requests.json");
            for (JsonNode row : SharedFolder.json(file)) {
                if (!isHere(row)) continue;
                Http asked = Http.parse(row.get("request").asText());
                Http told = Http.parse(row.get("response").asText());
                FakeExchange exchange =
                        new FakeExchange(asked.word(0), asked.word(1), asked.headers(member.clusterId()), asked.body());
                port.handle(exchange);
                sim.run(exchange::ended);
                compare(cluster + " " + row.get("name").asText(), exchange, told, differing);
                compared++;
            }
        }
        System.out.println("peer port: " + compared + " recorded answers compared");
        assertThat(differing).isEmpty();
        assertThat(compared).isGreaterThan(60);
    }

    /**
     * Excludes the Raft paths, which the Raft transport handles, and voter promotion, which the recording requests from
     * another member.
     */
    private static boolean isHere(JsonNode row) {
        String target = row.get("request").asText().split(" ", 3)[1];
        return !target.startsWith("/raft") && !row.get("name").asText().startsWith("promote-voter");
    }

    private void compare(String name, FakeExchange exchange, Http told, List<String> differing) {
        Set<String> ours = new TreeSet<>();
        for (int at = 0; at < exchange.answered.size(); at++) {
            ours.add(exchange.answered.name(at) + ": " + exchange.answered.value(at));
        }
        String id = Member.hex(member.clusterId());
        Set<String> theirs = new TreeSet<>();
        for (String line : told.fields()) {
            boolean transport =
                    line.startsWith("Date:") || line.startsWith("Content-Length:") || line.startsWith("Connection:");
            if (!transport) theirs.add(line.replaceFirst("X-Etcd-Cluster-Id: .*", "X-Etcd-Cluster-Id: " + id));
        }
        if (exchange.status != Integer.parseInt(told.word(1)) || !ours.equals(theirs)) {
            differing.add(name + "\n ours " + exchange.status + " " + ours + "\n etcd " + told.word(1) + " " + theirs);
        }
        if (OTHER_FACTS.contains(name.substring(name.indexOf(' ') + 1))) return;
        String text = new String(exchange.body.toByteArray(), StandardCharsets.ISO_8859_1);
        String expected = new String(told.body().toByteArray(), StandardCharsets.ISO_8859_1)
                .replaceAll("3\\.[67]\\.[1-9]\\d*", SemVer.SERVER.toString())
                .replace("3.6.0", "3.7.0");
        Matcher left = TTL_LEFT.matcher(expected);
        if (name.contains("leases-internal") && left.find()) {
            text = TTL_LEFT.matcher(text).replaceFirst(left.group());
        }
        if (!text.equals(expected)) differing.add(name + "\n ours " + text + "\n etcd " + expected);
    }

    /** A recorded HTTP/1.1 message, one character per byte. */
    private record Http(String first, List<String> fields, Bytes body) {
        static Http parse(String text) {
            int head = text.indexOf("\r\n\r\n");
            List<String> lines = new ArrayList<>(List.of(text.substring(0, head).split("\r\n")));
            return new Http(
                    lines.removeFirst(),
                    lines,
                    Bytes.of(text.substring(head + 4).getBytes(StandardCharsets.ISO_8859_1)));
        }

        String word(int at) {
            return first.split(" ", 3)[at];
        }

        /** The headers, with the recorded cluster id replaced by this cluster's. Any other id stays wrong. */
        Metadata headers(long clusterId) {
            Metadata.Builder headers = Metadata.builder();
            for (String field : fields) {
                int colon = field.indexOf(": ");
                String value = field.substring(colon + 2);
                boolean cluster = field.startsWith("X-Etcd-Cluster-Id") && value.length() > 4;
                headers.add(field.substring(0, colon), cluster ? Member.hex(clusterId) : value);
            }
            return headers.build();
        }
    }

    private <T> Reply<T> told(Consumer<Consumer<Reply<T>>> question) {
        AtomicReference<Reply<T>> told = new AtomicReference<>();
        question.accept(told::set);
        return Check.present(told.get());
    }

    private Reply<KeysHash> hash(PeerCalls calls, long revision) {
        List<Member> peer = List.of(new Member(1, self.peerUrls(), false, "peer", List.of()));
        return told(then -> HashPoll.plain(member, calls)
                .ask(peer, revision, all -> then.accept(all.getFirst().reply())));
    }

    @Test
    void versionsAndHashesAreUnderstood() {
        assertThat(this.<Versions>told(then -> others.versions(self, 1, then)))
                .isEqualTo(new Reply.Got<>(new Versions(SemVer.SERVER.toString(), "3.7.0")));
        KeysHash own = KeysHash.of(member.database().hash(0));
        assertThat(hash(this::call, own.revision())).isEqualTo(new Reply.Got<>(own));
        assertThat(hash(this::call, 99)).isEqualTo(new Reply.Refused<>(Refusal.FUTURE_REVISION));
    }

    @Test
    void leasesAreRenewedAndTold() {
        assertThat(this.<Long>told(then -> others.renewLease(self, LEASE, 1, then)))
                .isEqualTo(new Reply.Got<>(600L));
        assertThat(this.<Long>told(then -> others.renewLease(self, 5, 1, then)))
                .isEqualTo(new Reply.Refused<>(Refusal.LEASE_NOT_FOUND));
        Reply<OtherMembers.LeaseTimes> times = told(then -> others.leaseTimes(self, LEASE, true, 1, then));
        assertThat(times).isInstanceOfSatisfying(Reply.Got.class, got -> {
            OtherMembers.LeaseTimes lease = (OtherMembers.LeaseTimes) got.value();
            assertThat(lease.ttlSeconds()).isBetween(590L, 600L);
            assertThat(lease.grantedSeconds()).isEqualTo(600);
            assertThat(lease.keys()).containsExactly(LEASED);
        });
        assertThat(this.<OtherMembers.LeaseTimes>told(then -> others.leaseTimes(self, 5, false, 1, then)))
                .isEqualTo(new Reply.Refused<>(Refusal.LEASE_NOT_FOUND));
    }

    @Test
    void aQuestionAboutLeasesHasABound() throws Exception {
        for (String path : new String[] {"/leases", "/leases/internal"}) {
            FakeExchange longest = new FakeExchange("POST", path, Metadata.EMPTY, Bytes.of(new byte[64 * 1024]));
            port.handle(longest);
            sim.run(longest::ended);
            assertThat(longest.status).as(path).isEqualTo(400);
            FakeExchange longer = new FakeExchange("POST", path, Metadata.EMPTY, Bytes.of(new byte[64 * 1024 + 1]));
            port.handle(longer);
            assertThat(longer.status + " " + longer.body.toUtf8()).as(path).isEqualTo("413 request body too large\n");
        }
    }

    @Test
    void promotionsAreRefusedInWordsThatAreUnderstood() {
        assertThat(this.<List<Member>>told(then -> others.promote(self, 1234, null, 1, then)))
                .isEqualTo(new Reply.Refused<>(Refusal.MEMBER_NOT_FOUND));
        assertThat(this.<List<Member>>told(then -> others.promote(self, self.id(), null, 1, then)))
                .isEqualTo(new Reply.Refused<>(Refusal.MEMBER_NOT_LEARNER));
    }

    @Test
    void whoeverTheLeaderDoesNotKnowIsSentToIt() {
        denied = Refusal.USER_EMPTY; // identified by certificate at the receiving member
        assertThat(this.<List<Member>>told(then -> others.promote(self, 1234, null, 1, then)))
                .isEqualTo(new Reply.Refused<>(Refusal.NOT_LEADER));
        denied = Refusal.INVALID_AUTH_TOKEN;
        assertThat(this.<List<Member>>told(then -> others.promote(self, 1234, "old", 1, then)))
                .isEqualTo(new Reply.Refused<>(Refusal.INVALID_AUTH_TOKEN));
    }

    @Test
    void aMalformedAnswerCountsAsUnreachable() {
        PeerCalls html = (urls, method, path, headers, body, timeout, then) ->
                then.accept(new PeerAnswer.Answered(200, Metadata.EMPTY, Bytes.utf8("<html>")));
        OtherMembers broken = new OtherMembers(html);

        assertThat(this.<Versions>told(then -> broken.versions(self, 1, then))).isInstanceOf(Reply.Unreachable.class);
        assertThat(hash(html, 1)).isInstanceOf(Reply.Unreachable.class);
        assertThat(this.<List<Member>>told(then -> broken.promote(self, 1, null, 1, then)))
                .isInstanceOf(Reply.Unreachable.class);
        assertThat(this.<Long>told(then -> broken.renewLease(self, 1, 1, then))).isInstanceOf(Reply.Unreachable.class);
    }
}
