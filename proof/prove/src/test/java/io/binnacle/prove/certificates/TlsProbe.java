package io.binnacle.prove.certificates;

import io.binnacle.tls.CertificateMaker.Made;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * A configurable TLS client that reports the outcome: a response status, an alert name, or a closed connection.
 * Immutable.
 *
 * @param certificate the certificate to present, whatever the server requests; null for none
 * @param versions the TLS versions to offer; empty for the defaults
 * @param suites the cipher suites to offer; empty for the defaults
 * @param protocols the ALPN protocols to offer
 * @param serverName the server name to request; empty for none
 * @param trusting true to trust every server, false to trust none
 */
record TlsProbe(
        @Nullable Made certificate,
        List<String> versions,
        List<String> suites,
        List<String> protocols,
        String serverName,
        boolean trusting) {
    private static final Pattern ALERT = Pattern.compile("fatal alert: (\\w+)");
    private static final int ANSWER_MILLIS_MAX = 10_000;

    static TlsProbe with(@Nullable Made certificate) {
        return new TlsProbe(certificate, List.of(), List.of(), List.of(), "", true);
    }

    TlsProbe versions(String... offered) {
        return new TlsProbe(certificate, List.of(offered), suites, protocols, serverName, trusting);
    }

    TlsProbe suites(String... offered) {
        return new TlsProbe(certificate, versions, List.of(offered), protocols, serverName, trusting);
    }

    TlsProbe protocols(String... offered) {
        return new TlsProbe(certificate, versions, suites, List.of(offered), serverName, trusting);
    }

    TlsProbe asking(String name) {
        return new TlsProbe(certificate, versions, suites, protocols, name, trusting);
    }

    TlsProbe distrustful() {
        return new TlsProbe(certificate, versions, suites, protocols, serverName, false);
    }

    /** Requests {@code /version}. */
    String ask(InetAddress host, int port) {
        try (PatientSocket plain = new PatientSocket()) {
            plain.connect(new InetSocketAddress(host, port), ANSWER_MILLIS_MAX);
            plain.setSoTimeout(ANSWER_MILLIS_MAX);
            SSLSocket socket =
                    (SSLSocket) context().getSocketFactory().createSocket(plain, host.getHostAddress(), port, false);
            socket.setSSLParameters(parameters(socket));
            try {
                socket.startHandshake();
                return answer(socket);
            } catch (SSLException | SocketException failed) {
                if (!trusting) plain.awaitEnd();
                return worded(failed);
            }
        } catch (IOException | GeneralSecurityException broken) {
            throw new IllegalStateException(broken);
        }
    }

    private static String answer(SSLSocket socket) throws IOException {
        String protocol = socket.getApplicationProtocol();
        socket.getOutputStream()
                .write("GET /version HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                        .getBytes(StandardCharsets.US_ASCII));
        // Read only the start of the status line: etcd's peer port sometimes closes five seconds late.
        String text = new String(socket.getInputStream().readNBytes(12), StandardCharsets.ISO_8859_1);
        return text.isEmpty() ? "closed" : (protocol + " " + text).strip();
    }

    private static String worded(IOException failed) {
        Matcher alert = ALERT.matcher(String.valueOf(failed.getMessage()));
        return alert.find() ? "alert " + alert.group(1) : "closed";
    }

    private SSLParameters parameters(SSLSocket socket) {
        SSLParameters parameters = socket.getSSLParameters();
        if (!versions.isEmpty()) parameters.setProtocols(versions.toArray(String[]::new));
        if (!suites.isEmpty()) parameters.setCipherSuites(suites.toArray(String[]::new));
        if (!protocols.isEmpty()) parameters.setApplicationProtocols(protocols.toArray(String[]::new));
        parameters.setServerNames(serverName.isEmpty() ? List.of() : List.of(new SNIHostName(serverName)));
        return parameters;
    }

    private SSLContext context() throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                new KeyManager[] {new Shows(certificate)},
                new TrustManager[] {new Trusts(trusting)},
                new SecureRandom());
        return context;
    }

    /** Sends non-TLS bytes, or an old TLS version, and describes the response. */
    static String raw(InetAddress host, int port, byte[] bytes) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), ANSWER_MILLIS_MAX);
            socket.setSoTimeout(ANSWER_MILLIS_MAX);
            socket.getOutputStream().write(bytes);
            byte[] answer = socket.getInputStream().readNBytes(7); // the length of an alert record
            if (answer.length == 0) return "no answer";
            return answer[0] == 21 && answer.length == 7 ? "alert " + answer[6] : "answer " + answer.length;
        } catch (IOException failed) {
            return "no answer";
        }
    }

    /** Presents one certificate, or none. */
    private record Shows(@Nullable Made certificate) implements X509KeyManager {

        @Override
        public @Nullable String chooseClientAlias(String[] kinds, Principal[] issuers, Socket socket) {
            return certificate == null ? null : "own";
        }

        @Override
        public X509Certificate @Nullable [] getCertificateChain(String alias) {
            return certificate == null ? null : new X509Certificate[] {certificate.certificate()};
        }

        @Override
        public @Nullable PrivateKey getPrivateKey(String alias) {
            return certificate == null ? null : certificate.key();
        }

        @Override
        public String @Nullable [] getClientAliases(String kind, Principal[] issuers) {
            return null;
        }

        @Override
        public String @Nullable [] getServerAliases(String kind, Principal[] issuers) {
            return null;
        }

        @Override
        public @Nullable String chooseServerAlias(String kind, Principal[] issuers, Socket socket) {
            return null;
        }
    }

    /** Trusts all servers, or none. */
    private record Trusts(boolean all) implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            if (!all) throw new CertificateException("nobody is trusted");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
            throw new CertificateException("a probe has no clients");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
