package io.binnacle.prove.frames;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.SnapshotRequest;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;

/**
 * Generates one connection's bytes from a seed: the HTTP/2 preface, then gRPC call frames in random order, with a few
 * bytes finally overwritten (RFC 9113 §4.1 for frames, §6 for their types; RFC 7541 §6.2.2 for headers without
 * indexing). Not thread-safe; single use.
 */
final class FrameWriter {
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int WINDOW_UPDATE = 8;
    private static final int CONTINUATION = 9;
    private static final int END_HEADERS = 4;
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
            frame(
                    HEADERS,
                    0,
                    lastStream,
                    ByteBuffer.allocate(cut).put(bytes, 0, cut).array());
            frame(
                    CONTINUATION,
                    END_HEADERS,
                    lastStream,
                    ByteBuffer.allocate(bytes.length - cut)
                            .put(bytes, cut, bytes.length - cut)
                            .array());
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
        byte[] bytes = request().toByteArray();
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

    private MessageLite request() {
        ByteString key = ByteString.copyFromUtf8("k" + random.nextInt(50));
        return switch (random.nextInt(8)) {
            case 0, 1 ->
                RangeRequest.newBuilder()
                        .setKey(key)
                        .setRangeEnd(random.nextBoolean() ? ByteString.copyFromUtf8("l") : ByteString.EMPTY)
                        .build();
            case 2 -> DeleteRangeRequest.newBuilder().setKey(key).build();
            case 3 ->
                WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder().setKey(key).setStartRevision(random.nextInt(5)))
                        .build();
            case 4 ->
                LeaseKeepAliveRequest.newBuilder().setID(random.nextInt(3)).build();
            case 5 -> random.nextBoolean() ? SnapshotRequest.getDefaultInstance() : StatusRequest.getDefaultInstance();
            case 6 ->
                CompactionRequest.newBuilder().setRevision(random.nextInt(10)).build();
            default ->
                PutRequest.newBuilder()
                        .setKey(key)
                        .setValue(ByteString.copyFrom(junk(300)))
                        .build();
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

    private static void field(ByteArrayOutputStream block, String name, String value) {
        block.write(0); // literal, not indexed; name and value are plain strings under 127 bytes
        block.write(name.length());
        block.writeBytes(name.getBytes(StandardCharsets.US_ASCII));
        block.write(value.length());
        block.writeBytes(value.getBytes(StandardCharsets.US_ASCII));
    }

    private void frame(int type, int flags, int stream, byte... payload) {
        out.write(0);
        out.write(payload.length >> 8);
        out.write(payload.length);
        out.write(type);
        out.write(flags);
        out.writeBytes(number(stream));
        out.writeBytes(payload);
    }
}
