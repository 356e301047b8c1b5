package io.binnacle.proxy.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Ports;
import io.binnacle.base.Seed;
import io.binnacle.base.TcpRelay;
import io.binnacle.client.Call;
import io.binnacle.etcd.MemberUnderTest;
import io.binnacle.server.boot.EmbeddedMember;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests reads that a proxy serves locally, in front of a real member. */
@Timeout(120)
@Covers(seconds = 10, paths = "proxy/grpc/")
class LeasingKvTest {

    private static final ProxySettings SETTINGS = new ProxySettings("ns/", "host", "", "", 0, 0, false, "leasing/");
    /** The minimum for the test to be meaningful. */
    private static final long HELD_READS_MIN = 100;

    private static final long WRITING_NANOS_MIN = TimeUnit.SECONDS.toNanos(6);
    private static final long WRITING_NANOS_MAX = TimeUnit.SECONDS.toNanos(60);

    private final int port = Ports.reserve();

    @AutoClose
    private final EmbeddedMember member;

    LeasingKvTest(@TempDir Path directory) throws Exception {
        member = MemberUnderTest.start(directory, Ports.reserve(), port);
    }

    private ProxyUnderTest proxy() throws Exception {
        return proxy(port);
    }

    private static ProxyUnderTest proxy(int memberPort) throws Exception {
        ProxyUnderTest proxy = new ProxyUnderTest(SETTINGS, List.of("127.0.0.1:" + memberPort));
        proxy.proxy().start();
        return proxy;
    }

    private static byte[] ask(ProxyUnderTest proxy, String method, MessageLite.Builder request)
            throws InterruptedException {
        Call call = proxy.client()
                .start("/etcdserverpb." + method, Map.of(), System.nanoTime() + TimeUnit.SECONDS.toNanos(30));
        call.send(request.build().toByteArray(), true);
        byte[] reply = call.take();
        if (reply == null) throw new AssertionError(method + ": " + call.status());
        return reply;
    }

    /** The key's value; empty if the key does not exist. */
    private static String read(ProxyUnderTest proxy, String key) throws Exception {
        RangeResponse found = RangeResponse.parseFrom(
                ask(proxy, "KV/Range", RangeRequest.newBuilder().setKey(utf8(key))));
        if (found.getKvsCount() == 0) return "";
        assertThat(found.getKvs(0).getKey()).isEqualTo(utf8(key));
        return found.getKvs(0).getValue().toStringUtf8();
    }

    private static ByteString utf8(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static PutRequest.Builder put(String key, String value) {
        return PutRequest.newBuilder().setKey(utf8(key)).setValue(utf8(value));
    }

    private static long revisionOfPut(ProxyUnderTest proxy, String value) throws Exception {
        byte[] reply = ask(proxy, "KV/Put", put("k", value));
        return PutResponse.parseFrom(reply).getHeader().getRevision();
    }

    private static void readUntilHeld(ProxyUnderTest proxy, String key) throws Exception {
        long before = proxy.proxy().heldReads();
        while (proxy.proxy().heldReads() == before) read(proxy, key);
    }

    @Test
    void whatIsHeldIsReadWithoutTheCluster() throws Exception {
        try (TcpRelay network = new TcpRelay(port);
                ProxyUnderTest proxy = proxy(network.port())) {
            assertThat(revisionOfPut(proxy, "1")).isEqualTo(2);
            readUntilHeld(proxy, "k");
            assertThat(revisionOfPut(proxy, "2")).isGreaterThan(2);
            readUntilHeld(proxy, "k");
            readUntilHeld(proxy, "missing");

            network.unplug(); // or the member would wait for the proxy's streams to end
            member.close();

            assertThat(read(proxy, "k")).isEqualTo("2");
            assertThat(read(proxy, "missing")).isEmpty();
        }
    }

    @LongTest
    @Test
    void aKeyThatGoesWithALeaseIsNotHeld() throws Exception {
        try (ProxyUnderTest proxy = proxy();
                ProxyUnderTest other = proxy()) {
            readUntilHeld(proxy, "k");
            long lease = LeaseGrantResponse.parseFrom(ask(
                            other,
                            "Lease/LeaseGrant",
                            LeaseGrantRequest.newBuilder().setTTL(1)))
                    .getID();
            ask(proxy, "KV/Put", put("k", "leased").setLease(lease));

            // until it expires, which the member does not announce
            while (!read(proxy, "k").isEmpty()) Thread.onSpinWait();
        }
    }

    @LongTest
    @Test
    void aReaderSeesAllThatWasWrittenBeforeThroughAnyProxy() throws Exception {
        SplittableRandom random = new SplittableRandom(Seed.value());
        try (ProxyUnderTest one = proxy();
                ProxyUnderTest two = proxy();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<ProxyUnderTest> proxies = List.of(one, two);
            List<Pair> pairs = List.of(new Pair("a"), new Pair("b"));
            for (ProxyUnderTest proxy : proxies) readUntilHeld(proxy, "held by " + proxies.indexOf(proxy));
            List<Future<?>> writers = new ArrayList<>();
            for (Pair pair : pairs) {
                SplittableRandom own = random.split();
                writers.add(threads.submit(() -> write(pair, proxies, own, () -> heldReads(proxies) > HELD_READS_MIN)));
            }
            List<Future<Long>> readers = new ArrayList<>();
            for (int at = 0; at < 4; at++) {
                SplittableRandom own = random.split();
                readers.add(threads.submit(() -> {
                    long reads = 0;
                    for (; !writers.stream().allMatch(Future::isDone); reads++) {
                        pairs.get(own.nextInt(2)).check(proxies.get(own.nextInt(2)), own.nextInt(2));
                    }
                    return reads;
                }));
            }
            for (Future<?> writer : writers) writer.get();
            long reads = 0;
            for (Future<Long> reader : readers) reads += reader.get();
            System.out.println(reads + " reads, " + heldReads(proxies) + " without the cluster");
            assertThat(heldReads(proxies)).isGreaterThan(HELD_READS_MIN);
        }
    }

    /** The number of reads served without contacting the cluster. */
    private static long heldReads(List<ProxyUnderTest> proxies) {
        return proxies.stream().mapToLong(each -> each.proxy().heldReads()).sum();
    }

    /**
     * Writes through one proxy for a while, then through the other. On a busy machine, continues until enough has been
     * observed.
     */
    private static Void write(Pair pair, List<ProxyUnderTest> proxies, SplittableRandom random, BooleanSupplier enough)
            throws Exception {
        ProxyUnderTest proxy = proxies.getFirst();
        long begun = System.nanoTime();
        for (long ran = 0;
                ran < WRITING_NANOS_MIN || (ran < WRITING_NANOS_MAX && !enough.getAsBoolean());
                ran = System.nanoTime() - begun) {
            if (random.nextInt(200) == 0) proxy = proxies.get(random.nextInt(2));
            // lets readers hit the cache
            if (random.nextInt(3) == 0) TimeUnit.MILLISECONDS.sleep(random.nextInt(10));
            pair.write(proxy, random);
        }
        return null;
    }

    /** Two keys with their value histories, one writer, and any number of readers. */
    private static final class Pair {
        private final String name;
        // guarded by this
        private final List<List<String>> begun = List.of(new ArrayList<>(List.of("")), new ArrayList<>(List.of("")));
        private final int[] done = new int[2]; // guarded by this

        Pair(String name) {
            this.name = name;
        }

        private String key(int at) {
            return name + at;
        }

        void write(ProxyUnderTest proxy, SplittableRandom random) throws Exception {
            String value = String.valueOf(begun.get(0).size() + begun.get(1).size());
            int at = random.nextInt(2);
            switch (random.nextInt(500)) {
                case 0 -> { // a range delete takes both keys from their holders
                    begin(0, "");
                    begin(1, "");
                    var both =
                            DeleteRangeRequest.newBuilder().setKey(utf8(name)).setRangeEnd(utf8(name + "2"));
                    var unused = DeleteRangeResponse.parseFrom(ask(proxy, "KV/DeleteRange", both));
                }
                case 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 -> {
                    begin(at, "");
                    ask(proxy, "KV/DeleteRange", DeleteRangeRequest.newBuilder().setKey(utf8(key(at))));
                }
                case 11, 12, 13, 14, 15, 16, 17, 18, 19, 20 -> {
                    begin(0, value);
                    begin(1, value);
                    TxnResponse reply = TxnResponse.parseFrom(ask(
                            proxy,
                            "KV/Txn",
                            TxnRequest.newBuilder()
                                    .addSuccess(RequestOp.newBuilder().setRequestPut(put(key(0), value)))
                                    .addSuccess(RequestOp.newBuilder().setRequestPut(put(key(1), value)))));
                    assertThat(reply.getSucceeded()).isTrue();
                    assertThat(reply.getResponsesCount()).isEqualTo(2);
                }
                default -> {
                    begin(at, value);
                    ask(proxy, "KV/Put", put(key(at), value));
                }
            }
            end();
        }

        private synchronized void begin(int at, String value) {
            begun.get(at).add(value);
        }

        private synchronized void end() {
            for (int at = 0; at < 2; at++) done[at] = begun.get(at).size() - 1;
        }

        /** A read may see the value that was current when it began, or any value written since. */
        void check(ProxyUnderTest proxy, int at) throws Exception {
            int from;
            synchronized (this) {
                from = done[at];
            }
            String value = read(proxy, key(at));
            synchronized (this) {
                assertThat(begun.get(at).subList(from, begun.get(at).size()))
                        .as(key(at))
                        .contains(value);
            }
        }
    }
}
