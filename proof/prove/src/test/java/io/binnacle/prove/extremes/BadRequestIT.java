package io.binnacle.prove.extremes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.Facts;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.client.Methods;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.fuzz.FuzzProof;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.wire.RawCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Invalid requests do no harm and get the same responses as from real etcd, which is queried in the same run. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@Covers(
        seconds = 105,
        paths = {"serving/service/", "serving/admission/", "lib/api/src/main"})
final class BadRequestIT {
    private static final Duration CALL_MAX = Duration.ofSeconds(30);
    private static final int BRIEF = 200;
    private static final String KV = "/etcdserverpb.KV/";

    /** The request bytes, keyed by the path, a space, and a description of the defect. */
    private final Map<String, byte[]> requests = new LinkedHashMap<>();

    @LongTest
    @Test
    void oversizedMalformedAndOutOfRangeRequestsAreRefusedAsByEtcd(@TempDir Path temp) throws Exception {
        keyRequests();
        transactions();
        others();
        notMessages();
        Map<String, String> expected = answers(Needs.etcd37().server(), temp.resolve("etcd"));
        Map<String, String> actual = answers(Needs.ourServer(), temp.resolve("ours"));

        System.out.println("bad requests: " + expected.size() + " compared");
        assertThat(actual).isEqualTo(expected);
    }

    private Map<String, String> answers(ServerCommand command, Path directory) throws StartFailure {
        Map<String, String> answers = new LinkedHashMap<>();
        try (Node member = Node.serving(command, directory);
                RawCalls calls = new RawCalls(member.address())) {
            member.client().write(Kv.put("a", "1"));
            requests.forEach((name, request) -> {
                String path = name.substring(0, name.indexOf(' '));
                answers.put(name, brief(FuzzProof.shown(calls.unary(path, request, Map.of(), CALL_MAX))));
            });
            member.client().write(Kv.put("z", "last"));
            Facts facts = Facts.of(member.client());
            answers.put("state", facts.revision() + " " + facts.hashes() + " " + facts.live() + " " + facts.leases());
        }
        return answers;
    }

    private static String brief(String answer) {
        return answer.length() < BRIEF
                ? answer
                : answer.substring(0, BRIEF) + "… " + answer.length() + " " + answer.hashCode();
    }

    private void add(String name, Message.Builder request) {
        requests.put(Methods.path(request) + " " + name, request.build().toByteArray());
    }

    private void keyRequests() {
        add("Put without a key", Kv.put("", "v"));
        add("Put over the request limit", Kv.put("a", "x".repeat(1_600_000)));
        add("Put just under it", Kv.put("a", "x".repeat(1_500_000)));
        add("Put over the message limit", Kv.put("a", "x".repeat(3_000_000)));
        add("Put that ignores the value it has", Kv.put("a", "v").setIgnoreValue(true));
        add(
                "Put that ignores the lease it has",
                Kv.put("a", "v").setIgnoreLease(true).setLease(7));
        add("Put that ignores the value of no key", Kv.put("none", "").setIgnoreValue(true));
        add("Put with a lease that is not there", Kv.put("a", "v").setLease(4711));
        add("Put with a negative lease", Kv.put("a", "v").setLease(-1));
        add("Range without a key", Kv.get(""));
        add("Range with an unknown sort order", Kv.get("a").setSortOrderValue(9));
        add("Range with an unknown sort target", Kv.get("a").setSortTargetValue(9));
        add("Range in the future", Kv.get("a").setRevision(1_000_000));
        add("Range before the past", Kv.get("a").setRevision(-3));
        add("Range with a negative limit", Kv.get("a").setLimit(-5));
        add("Range with negative bounds", Kv.get("a").setMinModRevision(-1).setMaxCreateRevision(-9));
        add("DeleteRange without a key", DeleteRangeRequest.newBuilder());
        add("DeleteRange with the end first", Kv.delete("b", "a"));
        add("Compact in the future", Kv.compact(1_000_000));
        add("Compact below zero", Kv.compact(-1));
    }

    private void transactions() {
        add("Txn with too many operations", Kv.puts(0, 129, key -> Kv.put("k" + key, "v")));
        RequestOp twice = Kv.op(Kv.put("k", "v"));
        add("Txn that puts a key twice", Kv.txn(twice, twice));
        add("Txn with an empty operation", Kv.txn(RequestOp.getDefaultInstance()));
        add("Txn with a comparison without key", Kv.txn().addCompare(Compare.getDefaultInstance()));
        add("Txn with a put without key", Kv.txn().addFailure(Kv.op(Kv.put("", "v"))));
        add("Txn that reads the future", Kv.txn(Kv.op(Kv.get("a").setRevision(1_000_000))));
    }

    private void others() {
        add("LeaseGrant for too long", Kv.grant(0, 10_000_000_000L));
        add("LeaseGrant for the given id", Kv.grant(5, 1000));
        add("LeaseGrant for an id that is there", Kv.grant(5, 1000));
        add("LeaseRevoke of none", Kv.revoke(99));
        add("LeaseTimeToLive of none", Kv.timeToLive(99));
        add("HashKV in the future", HashKVRequest.newBuilder().setRevision(1_000_000));
        add("HashKV below zero", HashKVRequest.newBuilder().setRevision(-1));
        add("Downgrade to no version", Kv.downgrade(DowngradeAction.VALIDATE, "x"));
        add("Alarm of an unknown kind", Kv.alarm(false, AlarmType.NONE, 1));
    }

    private void notMessages() {
        requests.put(KV + "Nope that is no method", new byte[0]);
        requests.put("/etcdserverpb.Nope/Range that is no service", new byte[0]);
        requests.put(KV + "Put of an open length", new byte[] {0x0a, 0x7f, 'k'});
        requests.put(KV + "Put of an endless number", new byte[] {0x18, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1, 1});
        requests.put(KV + "Range of a wrong wire type", new byte[] {0x0f, 1, 1});
        requests.put(KV + "Txn of an open group", new byte[] {0x0b});
        requests.put(KV + "DeleteRange of field zero", new byte[] {0, 1});
        requests.put(KV + "Range of unknown fields", new byte[] {0x0a, 1, 'a', -96, 6, 1});
    }
}
