package io.binnacle.client;

import io.binnacle.tls.HostNames;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.cert.CertPathValidatorException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocket;

/** Opens sockets to endpoints, with TLS if configured. Thread-safe and blocking. */
final class Dialer {
    /** The timeout for one connection attempt, and for each handshake step after it. */
    static final int STEP_MILLIS_MAX = 20_000;

    /** The protocols, by their names in a TLS handshake. */
    static final String HTTP2 = "h2";

    static final String HTTP1 = "http/1.1";
    /**
     * Key exchange groups in order of preference. The JDK sends a key share for the first group and for the next group
     * of a different type. If that were a NIST curve, building its tables alone would take a quarter of a second in a
     * cold JVM. With this order, a server without X25519 requests such a curve instead.
     */
    private static final String[] GROUPS = {"x25519", "ffdhe2048", "secp256r1", "secp384r1", "secp521r1"};

    private static final String UNVERIFIED = "tls: failed to verify certificate: ";
    private static final int CAUSES_MAX = 16;

    private Dialer() {}

    /**
     * Connects to an endpoint.
     *
     * @throws IllegalArgumentException with the Go client's error message, if the endpoint is not a valid address
     */
    static Link dial(Endpoint endpoint, ChannelSettings settings, String protocol) throws IOException {
        String flaw = endpoint.flaw();
        if (!flaw.isEmpty()) {
            throw new IllegalArgumentException((endpoint.socketFile() ? "dial unix: " : "dial tcp: ") + flaw);
        }
        Socket socket = endpoint.socketFile()
                ? new UnixSocket(Path.of(endpoint.target()))
                : Tunnel.dial(endpoint, settings, STEP_MILLIS_MAX);
        SSLContext tls = settings.tls();
        boolean secured = false;
        try {
            String remote = endpoint.socketFile() ? "@" : shown(socket.getRemoteSocketAddress());
            String local = endpoint.socketFile() ? "@" : shown(socket.getLocalSocketAddress());
            Socket outer = tls == null ? socket : secured(socket, endpoint, settings, tls, protocol);
            Link link =
                    new Link(outer, socket, new Peer(remote, local, tls == null ? "insecure" : "tls", chain(outer)));
            secured = true;
            return link;
        } finally {
            if (!secured) socket.close();
        }
    }

    private static List<X509Certificate> chain(Socket socket) throws SSLException {
        if (!(socket instanceof SSLSocket secured)) return List.of();
        List<X509Certificate> chain = new ArrayList<>();
        for (Certificate each : secured.getSession().getPeerCertificates()) chain.add((X509Certificate) each);
        return Collections.unmodifiableList(chain);
    }

    private static Socket secured(
            Socket socket, Endpoint endpoint, ChannelSettings settings, SSLContext tls, String protocol)
            throws IOException {
        String name = settings.serverName().isEmpty()
                ? (endpoint.socketFile() ? "localhost" : endpoint.host())
                : settings.serverName();
        SSLSocket secured = (SSLSocket)
                tls.getSocketFactory().createSocket(socket, name, endpoint.socketFile() ? 0 : endpoint.port(), true);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {protocol});
        parameters.setNamedGroups(GROUPS);
        secured.setSSLParameters(parameters);
        secured.setSoTimeout(STEP_MILLIS_MAX);
        forgetSessions(tls.getClientSessionContext());
        secured.startHandshake();
        if (settings.namesChecked()) checkName(secured, name);
        if (protocol.equals(HTTP2) && !protocol.equals(secured.getApplicationProtocol())) {
            throw new IOException("the server does not offer HTTP/2");
        }
        return secured;
    }

    /**
     * Verifies the host name by Go's rules, before anything is sent. The JDK's own check falls back to the common name
     * if there are no other names.
     */
    private static void checkName(SSLSocket secured, String name) throws SSLException {
        String flaw = HostNames.mismatch((X509Certificate) secured.getSession().getPeerCertificates()[0], name);
        if (!flaw.isEmpty()) throw new SSLPeerUnverifiedException(UNVERIFIED + flaw);
    }

    /** Forces a full handshake, since a resumed session would keep a client certificate that has been replaced. */
    private static void forgetSessions(SSLSessionContext sessions) {
        for (byte[] id : Collections.list(sessions.getIds())) {
            SSLSession session = sessions.getSession(id);
            if (session != null) session.invalidate();
        }
    }

    private static String shown(SocketAddress address) {
        String text = address.toString();
        return text.substring(text.lastIndexOf('/') + 1);
    }

    /** Describes a failed connection attempt, using the Go client's wording. */
    static String trouble(Endpoint endpoint, IOException e) {
        String target = endpoint.socketFile() ? "unix " + endpoint.target() : "tcp " + endpoint.target();
        String what = String.valueOf(e.getMessage());
        if (e instanceof Tunnel.Failure) return "transport: Error while dialing: " + what;
        if (e instanceof UnknownHostException) {
            return "transport: Error while dialing: dial tcp: lookup " + endpoint.host() + ": no such host";
        }
        if (what.contains("certificate_required")) { // the only rejection that arrives after the handshake
            return "error reading server preface: remote error: tls: certificate required";
        }
        if (e instanceof SSLException) return "transport: authentication handshake failed: " + refusal(e);
        if (e instanceof ConnectException || e instanceof NoRouteToHostException) {
            return "transport: Error while dialing: dial " + target + ": connect: " + what.toLowerCase(Locale.ROOT);
        }
        return "error reading server preface: " + what;
    }

    /** Describes a failed handshake: the problem with the server's certificate, or the error the server sent. */
    private static String refusal(IOException failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            if (cause instanceof CertPathValidatorException) return UNVERIFIED + cause.getMessage();
            cause = cause.getCause();
        }
        return String.valueOf(failure.getMessage());
    }
}
