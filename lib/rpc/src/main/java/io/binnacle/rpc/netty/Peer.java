package io.binnacle.rpc.netty;

import io.binnacle.base.Bytes;
import io.binnacle.base.url.IpLiterals;
import io.binnacle.tls.PemFile;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Information about the remote end of a connection.
 *
 * @param mayAsk whether a request with this target is served; see {@link SpareConnections}
 */
record Peer(String address, boolean secure, List<X509Certificate> certificates, Predicate<CharSequence> mayAsk) {

    static Peer of(Channel channel) {
        return of(channel, target -> true);
    }

    static Peer of(Channel channel, Predicate<CharSequence> mayAsk) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return new Peer(text(channel.remoteAddress()), tls != null, tls == null ? List.of() : chain(tls), mayAsk);
    }

    /** Formats an address as Go does. */
    static String text(@Nullable SocketAddress address) {
        if (address instanceof InetSocketAddress inet && inet.getAddress() != null) {
            String host = IpLiterals.format(inet.getAddress());
            return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + inet.getPort();
        }
        return "@"; // Go's format for an unnamed Unix socket
    }

    /** Netty would leave BoringSSL's certificates to the JDK's parser, which refuses some that etcd takes. */
    static List<X509Certificate> parsed(Certificate[] chain) throws CertificateException {
        List<X509Certificate> all = new ArrayList<>();
        for (Certificate each : chain) all.add(PemFile.certificate(Bytes.of(each.getEncoded())));
        return List.copyOf(all);
    }

    static List<X509Certificate> chain(SslHandler tls) {
        try {
            return parsed(tls.engine().getSession().getPeerCertificates());
        } catch (CertificateException impossible) {
            throw new IllegalStateException("a certificate that was verified cannot be parsed", impossible);
        } catch (SSLPeerUnverifiedException none) {
            return List.of(); // no client certificate was presented or requested
        }
    }
}
