package io.binnacle.base.url;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/** Resolves the host names in member URLs, so that two spellings of the same endpoint compare equal. */
public final class ResolvedUrls {

    private ResolvedUrls() {}

    /**
     * The resolved URLs, sorted. Unix sockets are left unchanged, as is {@code localhost}, which etcd treats as
     * distinct from its address.
     */
    public static List<String> of(List<String> urls) throws UnknownHostException {
        List<String> resolved = new ArrayList<>();
        for (String url : urls) resolved.add(of(MemberUrl.again(url)));
        resolved.sort(null);
        return resolved;
    }

    private static String of(MemberUrl url) throws UnknownHostException {
        if (url.socketFile() || url.hasAddress() || url.host().equals("localhost")) return url.text();
        List<InetAddress> found = Lookups.ADDRESSES.find(url.host()).join().values();
        if (found.isEmpty()) throw new UnknownHostException(url.host());
        String address = found.getFirst().getHostAddress();
        return url.scheme() + "://" + (address.indexOf(':') < 0 ? address : "[" + address + "]") + ":" + url.port();
    }
}
