package io.binnacle.prove.frames;

import static io.binnacle.prove.wire.Frames.CONTINUATION;
import static io.binnacle.prove.wire.Frames.DATA;
import static io.binnacle.prove.wire.Frames.END_HEADERS;
import static io.binnacle.prove.wire.Frames.HEADERS;
import static io.binnacle.prove.wire.Frames.PING;
import static io.binnacle.prove.wire.Frames.PREFACE;
import static io.binnacle.prove.wire.Frames.RST_STREAM;
import static io.binnacle.prove.wire.Frames.SETTINGS;
import static io.binnacle.prove.wire.Frames.WINDOW_UPDATE;
import static io.binnacle.prove.wire.Frames.field;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.SnapshotRequest;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.wire.Frames;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;

/**
 * Generates one connection's bytes from a seed: the HTTP/2 preface, then gRPC call frames in random order, with a few
 * bytes finally overwritten. Not thread-safe; single use.
 */
final class FrameWriter {
    private static final int DAMAGED_BYTES_MAX = 4;
    private static final String[] PATHS = {
        "/etcdserverpb.KV/Range",
        "/etcdserverpb.KV/Put",
        "/etcdserverpb.KV/DeleteRange",
        "/etcdserverpb.KV/Txn",
        "/etcdserverpb.KV/RangeStream",
        "/etcdserverpb.KV/Compact",
        "/etcdserverpb.Watch/Watch",
        "/etcdserverpb.Lease/LeaseKeepAlive",
        "/etcdserverpb.Maintenance/Status",
        "/etcdserverpb.Maintenance/Snapshot",
        "/etcdserverpb.KV/Nope",
        "/version",
        "nope",
    };

    private final Random random;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private int lastStream = -1;

    FrameWriter(Random random) {
        this.random = random;
    }

    /** The client's bytes for a connection with the given number of frames. */
    byte[] connection(int frames) {
        out.writeBytes(PREFACE.getBytes(StandardCharsets.US_ASCII));
        frame(SETTINGS, 0, 0);
        for (int i = 0; i < frames; i++) one();
        byte[] sent = out.toByteArray();
        for (int damage = random.nextInt(DAMAGED_BYTES_MAX); damage > 0; damage--) {
            sent[PREFACE.length() + random.nextInt(sent.length - PREFACE.length())] = (byte) random.nextInt(256);
        }
        return sent;
    }

    private void one() {
        int any = lastStream < 1 ? 1 : 1 + 2 * random.nextInt((lastStream + 1) / 2);
        switch (random.nextInt(14)) {
            case 0, 1, 2, 3 -> headers();
            case 4, 5, 6 ->
                frame(DATA, random.nextInt(2), random.nextInt(3) == 0 ? any : Math.max(1, lastStream), message());
            case 7 -> frame(DATA, random.nextInt(2), any, junk(40));
            case 8 -> frame(RST_STREAM, 0, any, number(8));
            case 9 -> frame(WINDOW_UPDATE, 0, random.nextBoolean() ? 0 : any, number(1 + random.nextInt(100_000)));
            // a window of up to 64 KiB
            case 10 -> frame(SETTINGS, 0, 0, new byte[] {0, 4, 0, 0, (byte) random.nextInt(256), 0});
            case 12 -> trailers(any);
            case 11 -> frame(PING, 0, 0, new byte[8]);
            default -> {
                if (random.nextInt(20) == 0) frame(random.nextInt(12), random.nextInt(256), any, junk(20));
            }
        }
    }

    private void headers() {
        lastStream += 2;
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        field(block, ":method", random.nextInt(30) == 0 ? "GET" : "POST");
        field(block, ":scheme", "http");
        field(block, ":path", PATHS[random.nextInt(PATHS.length)]);
        field(block, "content-type", "application/grpc");
        field(block, "te", "trailers");
        switch (random.nextInt(6)) {
            case 0 -> field(block, "grpc-timeout", random.nextInt(20) + "m");
            case 1 -> field(block, "grpc-encoding", random.nextBoolean() ? "gzip" : "x");
            case 2 -> field(block, "x-bin", random.nextBoolean() ? "AAA" : "%");
            case 3 -> field(block, "token", "nobody.1");
            default -> {} // a plain call is the most common
        }
        byte[] bytes = block.toByteArray();
        if (random.nextInt(10) == 0) {
            int cut = random.nextInt(bytes.length);
            frame(HEADERS, 0, lastStream, Arrays.copyOf(bytes, cut));
            frame(CONTINUATION, END_HEADERS, lastStream, Arrays.copyOfRange(bytes, cut, bytes.length));
        } else {
            frame(HEADERS, END_HEADERS, lastStream, bytes);
        }
    }

    /** Valid trailers end the stream and contain no pseudo-headers. */
    private void trailers(int stream) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        if (random.nextInt(4) == 0) field(block, ":path", "/version");
        field(block, "x", "y");
        frame(HEADERS, END_HEADERS | (random.nextInt(4) == 0 ? 0 : 1), stream, block.toByteArray());
    }

    private byte[] message() {
        byte[] bytes = request().build().toByteArray();
        if (random.nextInt(4) == 0 && bytes.length > 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        byte[] framed = new byte[5 + bytes.length];
        int length = random.nextInt(30) == 0 ? random.nextInt() : bytes.length;
        return ByteBuffer.wrap(framed)
                .put((byte) (random.nextInt(20) == 0 ? 1 : 0))
                .putInt(length)
                .put(bytes)
                .array();
    }

    private MessageLite.Builder request() {
        String key = "k" + random.nextInt(50);
        return switch (random.nextInt(8)) {
            case 0, 1 -> Kv.get(key, random.nextBoolean() ? "l" : "");
            case 2 -> Kv.delete(key);
            case 3 -> WatchRequest.newBuilder().setCreateRequest(Kv.watch(key).setStartRevision(random.nextInt(5)));
            case 4 -> Kv.keepAlive(random.nextInt(3));
            case 5 -> random.nextBoolean() ? SnapshotRequest.newBuilder() : StatusRequest.newBuilder();
            case 6 -> Kv.compact(random.nextInt(10));
            default -> Kv.put(key, "").setValue(ByteString.copyFrom(junk(300)));
        };
    }

    private byte[] junk(int lengthMax) {
        byte[] junk = new byte[random.nextInt(lengthMax)];
        random.nextBytes(junk);
        return junk;
    }

    private static byte[] number(int value) {
        return ByteBuffer.allocate(4).putInt(value).array();
    }

    private void frame(int type, int flags, int stream, byte... payload) {
        Frames.write(out, type, flags, stream, payload);
    }
}
