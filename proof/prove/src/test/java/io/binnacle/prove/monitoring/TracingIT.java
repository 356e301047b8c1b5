package io.binnacle.prove.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.wire.Outcome;
import io.binnacle.prove.wire.RawCalls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Spans of client calls reach a collector just as real etcd's do. With tracing disabled, the tracing library is not
 * loaded.
 */
@Covers(seconds = 15, paths = "etcd/tracing/")
final class TracingIT {
    private static final Duration CALL_MAX = Duration.ofSeconds(20);
    private static final String TRACE = "0af7651916cd43dd8448eb211c80%04x";
    private static final String PARENT = "b7ad6b7169203331";
    private static final String LOGGED = "[Send raft proposal, Receive raft result]";
    private static final String PUT = "/etcdserverpb.KV/Put";
    private static final byte[] PUT_REQUEST = Kv.put("a", "").build().toByteArray();

    /**
     * A call and its expected spans: the status and whether it is a server fault, the call's own events, and any nested
     * work.
     */
    private record Step(String method, ByteString request, String status, String events, String work) {
        Step(String method, MessageLite.Builder request, String status, String work) {
            this(method, request.build().toByteString(), status, "[]", work);
        }
    }

    private static final List<Step> STEPS = List.of(
            new Step("KV/Put", Kv.put("a", ""), "OK", "put {key=\"a\"} " + LOGGED),
            new Step("KV/Put", Kv.put("a", "").setLease(77), "NOT_FOUND", "put {key=\"a\"} " + LOGGED),
            new Step("KV/Put", PutRequest.newBuilder(), "INVALID_ARGUMENT", ""),
            new Step("KV/Put", ByteString.copyFrom(new byte[] {-1, -1}), "INTERNAL", "[]", ""),
            new Step(
                    "KV/Range",
                    Kv.get("a", "b").setLimit(3).setKeysOnly(true),
                    "OK",
                    "range {count_only=false keys_only=true limit=3 range_begin=\"a\" range_end=\"b\" rev=0} []"),
            new Step(
                    "KV/Range",
                    Kv.get("a").setRevision(100),
                    "OUT_OF_RANGE",
                    "range {count_only=false keys_only=false limit=0 range_begin=\"a\" range_end=\"\" rev=100} []"),
            new Step(
                    "KV/RangeStream",
                    Kv.get("a"),
                    "OK",
                    "range_streaming {count_only=false limit=0 range_begin=\"a\" range_end=\"\" rev=0} []"),
            new Step(
                    "KV/Txn",
                    TxnRequest.newBuilder()
                            .addCompare(
                                    Compare.newBuilder().setKey(Kv.bytes("a")).setTarget(Compare.CompareTarget.VERSION))
                            .addSuccess(Kv.op(Kv.put("a", "")))
                            .addFailure(Kv.op(Kv.get("a"))),
                    "OK",
                    "txn {compare_first_key=\"a\" compare_len=1 failure_len=1 read_only=false success_first_key=\"a\""
                            + " success_first_lease=0 success_first_type=\"put\" success_len=1} " + LOGGED),
            new Step(
                    "KV/Txn",
                    Kv.txn(Kv.op(Kv.get("a"))),
                    "OK",
                    "txn {compare_first_key=\"\" compare_len=0 failure_len=0 read_only=true success_first_key=\"a\""
                            + " success_first_lease=-1 success_first_type=\"range\" success_len=1} []"),
            new Step(
                    "KV/Txn",
                    TxnRequest.newBuilder(),
                    "OK",
                    "txn {compare_first_key=\"\" compare_len=0 failure_len=0 read_only=true success_first_key=\"\""
                            + " success_first_lease=-1 success_first_type=\"\" success_len=0} []"),
            new Step(
                    "KV/DeleteRange",
                    Kv.delete("a"),
                    "OK",
                    "delete_range {range_begin=\"a\" range_end=\"\"} " + LOGGED),
            new Step("KV/Compact", Kv.compact(2).setPhysical(true), "OK", "compact {is_physical=true rev=2} " + LOGGED),
            new Step("Lease/LeaseGrant", Kv.grant(7, 60), "OK", "lease_grant {id=7 ttl=60} " + LOGGED),
            new Step("Lease/LeaseRevoke", Kv.revoke(7), "OK", "lease_revoke {id=7} " + LOGGED),
            new Step("Maintenance/Alarm", AlarmRequest.getDefaultInstance().toByteString(), "OK", LOGGED, ""),
            new Step("Maintenance/Status", StatusRequest.newBuilder(), "OK", ""));

    @Test
    void ourMemberSendsWhatEtcdSends(@TempDir Path temp) throws Exception {
        sendsWhatIsExpected(Needs.ourServer(), temp);
    }

    @LongTest
    @Test
    void whatIsExpectedOfOursIsWhatRealEtcdSends(@TempDir Path temp) throws Exception {
        sendsWhatIsExpected(Needs.etcd37().server(), temp);
    }

    private static void sendsWhatIsExpected(ServerCommand command, Path temp) throws Exception {
        try (TestCollector collector = new TestCollector()) {
            ServerSetup setup = ServerSetup.recorded(temp.resolve("data"), flags(collector.address(), 0));
            try (ServerProcess server = ServerProcess.start(command, setup);
                    RawCalls calls = new RawCalls(setup.clientAddress())) {
                for (int at = 0; at < STEPS.size(); at++) {
                    Map<String, String> metadata = Map.of(
                            "traceparent", "00-" + TRACE.formatted(at) + "-" + PARENT + "-01", "tracestate", "k=v");
                    calls.unary(
                            "/etcdserverpb." + STEPS.get(at).method(),
                            STEPS.get(at).request().toByteArray(),
                            metadata,
                            CALL_MAX);
                }
                calls.unary(PUT, PUT_REQUEST, Map.of(), CALL_MAX);
                calls.unary(
                        PUT,
                        PUT_REQUEST,
                        Map.of("traceparent", "00-" + TRACE.formatted(999) + "-" + PARENT + "-00"),
                        CALL_MAX);
                server.stop(); // flushes the remaining spans
            }
            for (int at = 0; at < STEPS.size(); at++) {
                assertThat(collector.spans(TRACE.formatted(at)))
                        .as("step %s", at)
                        .isEqualTo(expected(STEPS.get(at)));
            }
            assertThat(collector.traces())
                    .as("only what clients have decided on")
                    .isEqualTo(STEPS.size());
            assertThat(collector.senders()).containsExactly("service.instance.id=\"inst\" service.name=\"svc\"");
        }
    }

    private static List<String> expected(Step step) {
        String method = "etcdserverpb." + step.method();
        String call =
                method + " in " + PARENT + " {rpc.method=\"" + method + "\" rpc.response.status_code=\"" + step.status()
                        + "\" rpc.system.name=\"grpc\" server.address=\"127.0.0.1\"} " + step.events() + " SERVER "
                        + (step.status().equals("INTERNAL") ? "ERROR" : "UNSET") + " 301 k=v";
        if (step.work().isEmpty()) return List.of(call);
        int name = step.work().indexOf(' ');
        return List.of(
                call,
                step.work().substring(0, name) + " in " + method + step.work().substring(name)
                        + " INTERNAL UNSET 101 k=v");
    }

    private static List<String> flags(String address, int rate) {
        return List.of(
                "--enable-distributed-tracing",
                "--distributed-tracing-address=" + address,
                "--distributed-tracing-service-name=svc",
                "--distributed-tracing-instance-id=inst",
                "--distributed-tracing-sampling-rate=" + rate);
    }

    @LongTest
    @Test
    void aMemberWhoseCollectorIsAbsentServesAndEnds(@TempDir Path temp) throws Exception {
        String nobody = ServerSetup.LOOPBACK + ":" + ServerSetup.freePort();
        ServerSetup setup = ServerSetup.recorded(temp.resolve("data"), flags(nobody, 1_000_000));
        try (ServerProcess server = ServerProcess.start(Needs.ourServer(), setup);
                RawCalls calls = new RawCalls(setup.clientAddress())) {
            for (int at = 0; at < 3_000; at++) { // more than the export queue holds
                assertThat(calls.unary(PUT, PUT_REQUEST, Map.of(), CALL_MAX)).isInstanceOf(Outcome.Message.class);
            }
            assertThat(server.stop()).isIn(0, 143);
        }
    }

    @Test
    void withoutTracingNothingOfItsLibraryIsLoaded(@TempDir Path temp) throws Exception {
        Path loaded = temp.resolve("classes");
        ServerCommand ours = Needs.ourServerLoggingClassesTo(loaded);
        try (Node member = Node.serving(ours, temp.resolve("data"))) {
            member.client().put("a", "").orThrow();
            member.stop();
        }
        try (Stream<String> classes = Files.lines(loaded)) {
            List<String> ofInterest = classes.filter(name ->
                            name.contains("io.opentelemetry") || name.contains("binnacle.etcd.config.TracingFlags"))
                    .toList();
            assertThat(ofInterest).as("the flags' class alone").hasSize(1);
        }
    }
}
