package io.binnacle.etcd.net;

import io.binnacle.base.url.IpLiterals;
import io.binnacle.base.url.MemberUrl;
import io.binnacle.member.replication.startup.StartError;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts listen URLs to socket addresses. */
public final class Addresses {

    private Addresses() {}

    /** The addresses of validated URLs, in order and without duplicates. */
    public static List<SocketAddress> of(List<String> urls) throws StartError {
        List<SocketAddress> addresses = new ArrayList<>();
        for (String url : urls) {
            MemberUrl read = read(url);
            SocketAddress address = read.socketFile() ? file(read) : inet(read);
            if (!addresses.contains(address)) addresses.add(address);
        }
        return addresses;
    }

    private static MemberUrl read(String url) throws StartError {
        try {
            return MemberUrl.of(url);
        } catch (MemberUrl.Invalid invalid) {
            throw new StartError("listen: " + invalid.getMessage(), invalid);
        }
    }

    private static SocketAddress file(MemberUrl url) throws StartError {
        try {
            return UnixDomainSocketAddress.of(url.file());
        } catch (InvalidPathException none) {
            throw new StartError("listen unix " + url.text() + ": bind: invalid argument", none);
        }
    }

    private static InetSocketAddress inet(MemberUrl url) throws StartError {
        if (!url.hasPossiblePort()) throw new StartError("listen tcp: address " + url.port() + ": invalid port");
        try {
            return new InetSocketAddress(
                    InetAddress.getByName(url.host()), url.port().isEmpty() ? 0 : url.portNumber());
        } catch (UnknownHostException unknown) {
            throw new StartError("listen tcp: lookup " + url.host() + ": no such host", unknown);
        }
    }

    /** The host of a URL, without brackets for an IPv6 address; empty for a Unix socket. */
    static String hostOf(String url) throws StartError {
        return read(url).host();
    }

    /** Whether a URL asks for TLS. */
    public static boolean isSecure(String url) {
        return url.startsWith("https:") || url.startsWith("unixs:");
    }

    /** Formats an address for logs: {@code host:port} or the path of a Unix socket. */
    public static String text(@Nullable SocketAddress address) {
        if (!(address instanceof InetSocketAddress inet)) return String.valueOf(address);
        String host = IpLiterals.format(inet.getAddress());
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + inet.getPort();
    }
}
