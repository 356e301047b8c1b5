package io.binnacle.rpc.netty;

import io.netty.channel.Channel;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The reason a handshake failed, worded as in Go's TLS because people search logs for those messages.
 *
 * @param text the reason; empty if the client simply disconnected
 * @param presented the client's certificates, if they caused the failure
 */
record TlsFailure(String text, List<X509Certificate> presented) {

    private static final String VERSIONS = "tls: client offered only unsupported versions";
    private static final String REMOTE = "remote error: tls: ";
    private static final String SUITES = "tls: no cipher suite supported by both client and server";
    private static final String KEY_USAGE =
            "tls: the certificate's key usage lacks digitalSignature; it will be accepted when this host tries again";
    /** Maps substrings of BoringSSL and JDK messages to Go's messages. The first match wins. */
    private static final List<Map.Entry<String, String>> TEXTS = List.of(
            Map.entry("connection closed while ssl/tls handshake", ""),
            Map.entry("peer_did_not_return_a_certificate", "tls: client didn't provide a certificate"),
            Map.entry("empty client certificate chain", "tls: client didn't provide a certificate"),
            Map.entry("key_usage_bit_incorrect", KEY_USAGE),
            Map.entry("unsupported_protocol", VERSIONS),
            Map.entry("is not enabled or supported in server context", VERSIONS),
            Map.entry("no_shared_cipher", SUITES),
            Map.entry("no cipher suites in common", SUITES),
            alert("bad_certificate", "bad certificate"),
            alert("unknown_ca", "unknown certificate authority"),
            alert("certificate_expired", "expired certificate"),
            alert("certificate_revoked", "revoked certificate"),
            alert("unsupported_certificate", "unsupported certificate"),
            alert("certificate_required", "certificate required"),
            alert("certificate_unknown", "unknown certificate"),
            alert("handshake_failure", "handshake failure"),
            alert("protocol_version", "protocol version not supported"),
            alert("insufficient_security", "insufficient security level"),
            alert("internal_error", "internal error"),
            alert("illegal_parameter", "illegal parameter"),
            alert("access_denied", "access denied"),
            alert("decode_error", "error decoding message"),
            alert("decrypt_error", "error decrypting message"),
            alert("user_cancelled", "user canceled"),
            alert("unrecognized_name", "unrecognized name"),
            alert("unexpected_message", "unexpected message"),
            alert("no_application_protocol", "no application protocol"));

    private static final int CAUSES_MAX = 16;

    private static Map.Entry<String, String> alert(String name, String text) {
        return Map.entry(name, REMOTE + text);
    }

    /** Describes the failed handshake of an incoming connection. */
    static TlsFailure ofClient(Throwable failure, ClientHello hello, Channel channel) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) { // the reason may be a nested cause
            if (cause instanceof PeerTrustManager.Rejected rejected) {
                return new TlsFailure(prefixed(String.valueOf(rejected.getMessage())), rejected.presented());
            }
            String text = named(cause, channel);
            if (text != null) return new TlsFailure(text, List.of());
            cause = cause.getCause();
        }
        String text = worded(failure, channel);
        return new TlsFailure(
                switch (text) {
                    case VERSIONS -> text + ": " + hello.offeredVersions();
                    case SUITES -> text + "; client offered: " + hello.offeredSuites();
                    default -> text;
                },
                List.of());
    }

    /** Describes the failure of an outgoing connection. Never empty. */
    static String ofServer(Throwable failure, Channel channel) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            if (cause instanceof PeerTrustManager.Rejected rejected) return String.valueOf(rejected.getMessage());
            if (cause instanceof NotSslRecordException notTls) return notTls(notTls);
            if (cause instanceof SslHandshakeTimeoutException) return "net/http: TLS handshake timeout";
            if (cause instanceof ClosedChannelException) return "EOF";
            cause = cause.getCause();
        }
        String text = worded(failure, channel);
        return text.isEmpty() ? "EOF" : text;
    }

    /** A non-TLS reply may be HTTP, which shows in the first bytes that Netty quotes in hex. */
    private static String notTls(NotSslRecordException failure) {
        boolean http = String.valueOf(failure.getMessage()).contains("485454502f"); // HTTP/
        return http
                ? "http: server gave HTTP response to HTTPS client"
                : "tls: first record does not look like a TLS handshake";
    }

    /** Only x509 errors get the prefix; a disallowed name does not. */
    private static String prefixed(String flaw) {
        return flaw.startsWith("x509:") ? "tls: failed to verify certificate: " + flaw : flaw;
    }

    /** The message for failures identified by their type alone; null for all others. */
    private static @Nullable String named(Throwable failure, Channel channel) {
        if (failure instanceof NotSslRecordException) return "tls: first record does not look like a TLS handshake";
        if (failure instanceof SslHandshakeTimeoutException) return reading(channel) + "i/o timeout";
        return failure instanceof ClosedChannelException ? "" : null;
    }

    private static String worded(Throwable failure, Channel channel) {
        String said = String.valueOf(failure.getMessage());
        String lower = said.toLowerCase(Locale.ROOT);
        for (Map.Entry<String, String> text : TEXTS) {
            boolean alert = !text.getValue().startsWith(REMOTE) || lower.contains("alert");
            if (alert && lower.contains(text.getKey())) return text.getValue();
        }
        boolean reset = failure instanceof IOException && lower.contains("connection reset");
        return reset ? reading(channel) + "read: connection reset by peer" : "tls: " + said;
    }

    private static String reading(Channel channel) {
        return "read tcp " + Peer.text(channel.localAddress()) + "->" + Peer.text(channel.remoteAddress()) + ": ";
    }
}
