package io.binnacle.member.serving.service;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.FakeExchange;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import java.io.ByteArrayOutputStream;
import java.util.List;

/** A call that records its response. */
final class FakeCall extends TestCall {

    private static final int PIECE_BYTES = 1 << 16;

    private final String path;
    private final Metadata metadata;
    Bytes answer = Bytes.EMPTY;

    private FakeCall(String path, Metadata metadata) {
        this.path = path;
        this.metadata = metadata;
    }

    /** Calls a method with one message. */
    static FakeCall of(List<RpcMethod> methods, String path, Metadata metadata, Bytes message) {
        FakeCall call = new FakeCall(path, metadata);
        RpcMethod method = methods.stream()
                .filter(one -> one.path().equals(path))
                .findFirst()
                .orElseThrow();
        method.handler().start(call).message(message);
        return call;
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public Metadata headers() {
        return metadata;
    }

    @Override
    public Loop loop() {
        return FakeExchange.INLINE;
    }

    @Override
    public void send(Bytes message) {
        answer = message;
    }

    @Override
    public void send(long length, MessageBody body) {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        try (body) {
            while (whole.size() < length) {
                whole.writeBytes(body.next(PIECE_BYTES).toByteArray());
            }
        }
        answer = Bytes.of(whole.toByteArray());
    }
}
