package io.binnacle.rpc.netty;

import io.binnacle.base.pem.HostNames;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** Information about the remote end of a connection. */
record Peer(String address, boolean secure, List<X509Certificate> certificates) {

    static Peer of(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return new Peer(text(channel.remoteAddress()), tls != null, tls == null ? List.of() : chain(tls));
    }

    /** Formats an address as Go does. */
    static String text(@Nullable SocketAddress address) {
        if (address instanceof InetSocketAddress inet && inet.getAddress() != null) {
            String host = HostNames.text(inet.getAddress());
            return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + inet.getPort();
        }
        return "@"; // Go's format for an unnamed Unix socket
    }

    private static List<X509Certificate> chain(SslHandler tls) {
        try {
            List<X509Certificate> chain = new ArrayList<>();
            for (Certificate certificate : tls.engine().getSession().getPeerCertificates()) {
                if (certificate instanceof X509Certificate x509) chain.add(x509);
            }
            return List.copyOf(chain);
        } catch (SSLPeerUnverifiedException none) {
            return List.of(); // no client certificate was presented or requested
        }
    }
}
