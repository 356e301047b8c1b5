package io.binnacle.member.serving.service;

import io.binnacle.base.Bytes;
import io.binnacle.member.replication.consensus.LocalMember;
import io.binnacle.member.serving.admission.Identities;
import io.binnacle.member.state.credentials.TokenScheme;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.rpc.MessageBody;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.io.ByteArrayOutputStream;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A call that records its response. A test that reads the response in another way extends it. */
class TestCall implements Call {
    private static final int PIECE_BYTES = 1 << 16;

    private final Metadata headers;
    private final ManualLoop loop;
    private String path = "";

    /** The latest message. */
    Bytes answer = Bytes.EMPTY;

    /** Whether the client takes further messages. */
    boolean reads = true;

    /** The final status; null until the call ends. */
    @Nullable
    Status status;

    TestCall() {
        this(Metadata.EMPTY, new ManualLoop());
    }

    TestCall(Metadata headers, ManualLoop loop) {
        this.headers = headers;
        this.loop = loop;
    }

    /** Calls a method with one message. */
    static TestCall of(List<RpcMethod> methods, String path, Metadata headers, Bytes message) {
        TestCall call = new TestCall(headers, new ManualLoop());
        call.path = path;
        RpcMethod method = methods.stream()
                .filter(one -> one.path().equals(path))
                .findFirst()
                .orElseThrow();
        method.handler().start(call).message(message);
        return call;
    }

    static Services services(LocalMember member, int requestBytesMax, int txnOpsMax, long slowNanos) {
        Identities identities = new Identities(member, new TokenScheme.Simple(new SecureRandom()), false);
        return new Services(member, identities, requestBytesMax, txnOpsMax, slowNanos);
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public Metadata headers() {
        return headers;
    }

    @Override
    public ManualLoop loop() {
        return loop;
    }

    @Override
    public void send(Bytes message) {
        answer = message;
    }

    @Override
    public void send(long length, MessageBody body) {
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        try (body) {
            while (whole.size() < length)
                whole.writeBytes(body.next(PIECE_BYTES).toByteArray());
        }
        answer = Bytes.of(whole.toByteArray());
    }

    @Override
    public long deadlineNanos() {
        return Long.MAX_VALUE;
    }

    @Override
    public String remoteAddress() {
        return "127.0.0.1:1";
    }

    @Override
    public boolean secure() {
        return false;
    }

    @Override
    public List<X509Certificate> peerCertificates() {
        return List.of();
    }

    @Override
    public void responseHeaders(Metadata unused) {}

    @Override
    public void sendHeaders() {}

    @Override
    public boolean writable() {
        return reads;
    }

    @Override
    public void request(int messages) {}

    @Override
    public void finish(Status last, Metadata trailers) {
        if (status == null) status = last;
    }

    @Override
    public boolean ended() {
        return status != null;
    }
}
