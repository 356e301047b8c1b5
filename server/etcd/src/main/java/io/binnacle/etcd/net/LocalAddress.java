package io.binnacle.etcd.net;

import io.binnacle.base.url.IpLiterals;
import io.binnacle.base.url.MemberUrl;
import io.binnacle.etcd.config.ServerConfig;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The source address for connections to peers. With the SetMemberLocalAddr gate, this is the first advertised host that
 * is an IP address and is neither loopback nor a wildcard.
 */
public final class LocalAddress {

    private static final Logger LOG = LoggerFactory.getLogger(LocalAddress.class);

    private LocalAddress() {}

    /** The address; null for any. */
    public static @Nullable InetAddress of(ServerConfig config) {
        if (!config.gates().isOn("SetMemberLocalAddr")) return null;
        List<String> urls = config.network().advertisePeerUrls();
        LOG.atInfo()
                .addKeyValue("advertise-peer-urls", urls)
                .log("searching for a suitable member local address in AdvertisePeerURLs");
        for (String url : urls) {
            InetAddress address = literal(MemberUrl.again(url).host());
            if (address == null || address.isLoopbackAddress() || address.isAnyLocalAddress()) continue;
            LOG.atInfo().addKeyValue("LocalAddr", address.getHostAddress()).log("setting member local address");
            return address;
        }
        LOG.atWarn()
                .addKeyValue("advertise-peer-urls", urls)
                .log("unable to set a member local address due to lack of suitable local addresses");
        return null;
    }

    private static @Nullable InetAddress literal(String host) {
        try {
            return IpLiterals.parse(host);
        } catch (IllegalArgumentException invalid) {
            return null; // a host name
        }
    }
}
