package io.binnacle.member.serving.service;

import io.binnacle.member.replication.consensus.LocalMember;
import io.binnacle.member.serving.admission.Identities;
import io.binnacle.member.state.credentials.TokenScheme;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Base class for calls made by tests. */
abstract class TestCall implements Call {

    /** The final status; null until the call ends. */
    @Nullable
    Status status;

    static Services services(LocalMember member, int requestBytesMax, int txnOpsMax, long slowNanos) {
        Identities identities = new Identities(member, new TokenScheme.Simple(new SecureRandom()), false);
        return new Services(member, identities, requestBytesMax, txnOpsMax, slowNanos);
    }

    @Override
    public String path() {
        return "";
    }

    @Override
    public Metadata headers() {
        return Metadata.EMPTY;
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
    public void responseHeaders(Metadata headers) {}

    @Override
    public void sendHeaders() {}

    @Override
    public boolean writable() {
        return true;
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
