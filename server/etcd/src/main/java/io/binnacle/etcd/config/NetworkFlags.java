package io.binnacle.etcd.config;

import io.binnacle.base.url.MemberUrl;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import java.util.List;

/**
 * The URLs that a member listens on and advertises, and the options of its sockets.
 *
 * @param defaultHost the host advertised instead of localhost, if any
 */
public record NetworkFlags(
        List<String> listenPeerUrls,
        List<String> listenClientUrls,
        List<String> listenMetricsUrls,
        boolean socketReusePort,
        DefaultHost defaultHost,
        boolean socketReuseAddress) {

    static final String PEER_URL = "http://localhost:2380";
    private static final String CLIENT_URL = "http://localhost:2379";

    static NetworkFlags of(Flags flags, HttpFlags http) throws ConfigError {
        List<String> listenPeer = flags.list("listen-peer-urls", List.of(PEER_URL));
        List<String> listenClient = flags.list("listen-client-urls", List.of(CLIENT_URL));
        List<String> listenMetrics = flags.list("listen-metrics-urls", List.of());
        checkBindable(listenPeer);
        checkBindable(listenClient);
        checkBindable(http.listenUrls());
        http.warnOfOnePort();
        checkBindable(listenMetrics);
        List<String> advertisePeer = flags.list("initial-advertise-peer-urls", List.of(PEER_URL));
        // Listen URLs without advertise URLs are an error on the command line, but not in a file.
        boolean clientGiven =
                !flags.ofFile() && flags.isSet("listen-client-urls") && !flags.isSet("advertise-client-urls");
        List<String> advertiseClient =
                flags.list("advertise-client-urls", clientGiven ? List.of() : List.of(CLIENT_URL));
        checkReachable(advertisePeer, advertiseClient);
        DefaultHost host = DefaultHost.of(listenPeer, listenClient, advertisePeer, advertiseClient);
        return new NetworkFlags(
                listenPeer,
                listenClient,
                listenMetrics,
                flags.bool("socket-reuse-port", false),
                host,
                flags.bool("socket-reuse-address", false));
    }

    /** The URLs that other members are told. */
    public List<String> advertisePeerUrls() {
        return defaultHost.peerUrls();
    }

    /** The URLs that clients are told. */
    public List<String> advertiseClientUrls() {
        return defaultHost.clientUrls();
    }

    private static void checkBindable(List<String> urls) throws ConfigError {
        for (String url : urls) {
            MemberUrl read = MemberUrl.again(url);
            if (!read.socketFile() && !read.hasAddress() && !read.host().equals("localhost")) {
                throw new ConfigError("expected IP in URL for binding (" + url + ")");
            }
        }
    }

    private static void checkReachable(List<String> peers, List<String> clients) throws ConfigError {
        for (String url : peers) {
            if (hasNoHost(url)) {
                throw new ConfigError("--initial-advertise-peer-urls \"" + String.join(",", peers)
                        + "\" must be \"host:port\" (unexpected empty host (" + url + "))");
            }
        }
        for (String url : clients) {
            if (hasNoHost(url)) {
                throw new ConfigError("--advertise-client-urls \"" + String.join(",", clients)
                        + "\" must be in the format \"host:port\", \"unix:/path/to/socket\" or"
                        + " \"unixs:/path/to/socket\" (unexpected empty host (" + url + "))");
            }
        }
    }

    private static boolean hasNoHost(String url) {
        MemberUrl read = MemberUrl.again(url);
        return !read.socketFile() && read.host().isEmpty();
    }
}
