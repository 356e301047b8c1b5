package io.binnacle.base.url;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/** URLs of members with names resolved to addresses, so that two spellings of one place compare as equal. */
public final class ResolvedUrls {

    private ResolvedUrls() {}

    /**
     * The URLs, sorted. Socket files stay as they are, and so does {@code localhost}: for etcd it is another place than
     * its address.
     */
    public static List<String> of(List<String> urls) throws UnknownHostException {
        List<String> resolved = new ArrayList<>();
        for (String url : urls) resolved.add(of(MemberUrl.again(url)));
        resolved.sort(null);
        return resolved;
    }

    private static String of(MemberUrl url) throws UnknownHostException {
        if (url.socketFile() || url.hasAddress() || url.host().equals("localhost")) return url.text();
        String address = InetAddress.getByName(url.host()).getHostAddress();
        return url.scheme() + "://" + (address.indexOf(':') < 0 ? address : "[" + address + "]") + ":" + url.port();
    }
}
