package io.binnacle.prove.fuzz;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import io.binnacle.prove.wire.RawCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * Sends the same mutated requests in the same order to two fresh servers with the same identity. Responses must match
 * byte for byte, and errors must match in code and message, apart from decoder-specific wording. Not thread-safe;
 * single use.
 */
public final class FuzzProof {
    private static final Duration CALL_MAX = Duration.ofSeconds(20);
    // followed by decoder-specific wording
    private static final String UNDECODABLE = "grpc: error unmarshalling request: ";
    private static final int MUTATIONS_MAX = 3;

    private final ServerCommand reference;
    private final ServerCommand tested;
    private final Path directory;
    private final Random random;

    /** {@code directory} must be empty. */
    public FuzzProof(ServerCommand reference, ServerCommand tested, Path directory, long seed) {
        this.reference = reference;
        this.tested = tested;
        this.directory = directory;
        this.random = new Random(seed);
    }

    /** Sends the given number of requests. Returns the first one whose responses differ, or empty if all match. */
    public Optional<String> run(int requests) throws StartFailure {
        try (Node one = Node.serving(reference, directory.resolve("one"));
                Node two = Node.serving(tested, directory.resolve("two"));
                RawCalls left = new RawCalls(one.address());
                RawCalls right = new RawCalls(two.address())) {
            for (int i = 0; i < requests; i++) {
                int kind = random.nextInt(4);
                String path = "/etcdserverpb.KV/"
                        + List.of("Range", "Put", "DeleteRange", "Txn").get(kind);
                byte[] request = mutated(request(kind).build().toByteArray());
                OpenCall first = left.start(path, request, Map.of(), CALL_MAX); // both servers work at the same time
                OpenCall second = right.start(path, request, Map.of(), CALL_MAX);
                String expected = shown(RawCalls.answer(first, CALL_MAX));
                String actual = shown(RawCalls.answer(second, CALL_MAX));
                if (!expected.equals(actual)) {
                    return Optional.of(
                            "request " + i + " " + path + " " + HexFormat.of().formatHex(request) + ": "
                                    + reference.name() + " " + expected + ", " + tested.name() + " " + actual);
                }
            }
            return Optional.empty();
        }
    }

    /** Formats an outcome for comparison between servers, omitting decoder-specific wording. */
    public static String shown(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Message(byte[] bytes) -> HexFormat.of().formatHex(bytes);
            case Outcome.End(int code, String message) ->
                "end " + code + " " + (message.startsWith(UNDECODABLE) ? UNDECODABLE : message);
            case Outcome.Silence _ -> "silence";
        };
    }

    private String key() {
        return random.nextInt(20) == 0 ? "" : "k" + random.nextInt(10);
    }

    private MessageLite.Builder request(int kind) {
        return switch (kind) {
            case 0 ->
                Kv.get(key(), random.nextBoolean() ? key() : "")
                        .setLimit(random.nextInt(4))
                        .setRevision(random.nextInt(30) == 0 ? random.nextInt(100) : 0)
                        .setSortOrderValue(random.nextInt(3))
                        .setSortTarget(RangeRequest.SortTarget.KEY)
                        .setKeysOnly(random.nextInt(5) == 0);
            case 1 -> put();
            case 2 -> Kv.delete(key()).setPrevKv(random.nextBoolean());
            default ->
                TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setKey(Kv.bytes(key()))
                                .setTargetValue(random.nextInt(3))
                                .setResultValue(random.nextInt(4))
                                .setVersion(random.nextInt(3)))
                        .addSuccess(Kv.op(put()))
                        .addFailure(Kv.op(Kv.get(key())));
        };
    }

    private PutRequest.Builder put() {
        ByteString value = Kv.noise(random, random.nextInt(30));
        return Kv.put(key(), "").setValue(value).setPrevKv(random.nextBoolean());
    }

    /** Half of the requests are left intact, to build up state in which the servers could diverge. */
    private byte[] mutated(byte[] request) {
        byte[] bytes = request;
        int mutations = random.nextBoolean() ? 0 : 1 + random.nextInt(MUTATIONS_MAX);
        for (int i = 0; i < mutations && bytes.length > 0; i++) {
            int at = random.nextInt(bytes.length);
            switch (random.nextInt(4)) {
                case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
                case 1 -> bytes[at] = (byte) random.nextInt(256);
                case 2 -> bytes = Arrays.copyOf(bytes, at);
                default -> {
                    byte[] longer = Arrays.copyOf(bytes, bytes.length + 1 + random.nextInt(4));
                    System.arraycopy(bytes, at, longer, at + longer.length - bytes.length, bytes.length - at);
                    bytes = longer;
                }
            }
        }
        return bytes;
    }
}
