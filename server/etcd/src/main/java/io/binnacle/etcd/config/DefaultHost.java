package io.binnacle.etcd.config;

import io.binnacle.base.url.MemberUrl;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The URLs to advertise when a member listens on all addresses and has the default advertise URLs. As in etcd, the
 * default route's address replaces {@code localhost}. Linux only; no address is detected elsewhere.
 *
 * @param peerUrls peer URLs to advertise
 * @param clientUrls client URLs to advertise
 * @param found the detected address; empty for none
 * @param failure why detection failed; empty if it succeeded or was not needed
 */
public record DefaultHost(List<String> peerUrls, List<String> clientUrls, String found, String failure) {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultHost.class);
    private static final Path ROUTES = Path.of("/proc/net/route");
    private static final String ANYWHERE = "00000000";
    private static final String ALL = "0.0.0.0";

    /** Detects the address if it is needed. */
    static DefaultHost of(
            List<String> listenPeer, List<String> listenClient, List<String> peers, List<String> clients) {
        boolean peer = peers.equals(List.of("http://localhost:2380")) && listensOnAll(listenPeer);
        boolean client = clients.equals(List.of("http://localhost:2379")) && listensOnAll(listenClient);
        if (!peer && !client) return new DefaultHost(peers, clients, "", "");
        try {
            String host = address();
            return new DefaultHost(
                    peer ? List.of("http://" + host + ":" + port(listenPeer)) : peers,
                    client ? List.of("http://" + host + ":" + port(listenClient)) : clients,
                    host,
                    "");
        } catch (IOException none) {
            return new DefaultHost(peers, clients, "", String.valueOf(none.getMessage()));
        }
    }

    /** Logs the detection result. */
    public void log() {
        if (!found.isEmpty()) LOG.atInfo().addKeyValue("host", found).log("detected default host for advertise");
        if (!failure.isEmpty()) LOG.atInfo().addKeyValue("error", failure).log("failed to detect default host");
    }

    private static boolean listensOnAll(List<String> urls) {
        return ALL.equals(MemberUrl.again(urls.getFirst()).host());
    }

    private static String port(List<String> urls) {
        return MemberUrl.again(urls.getFirst()).port();
    }

    private static String address() throws IOException {
        for (String line : Files.readAllLines(ROUTES)) {
            String[] columns = line.split("\\s+", -1);
            if (columns.length < 8 || !columns[1].equals(ANYWHERE) || !columns[7].equals(ANYWHERE)) continue;
            NetworkInterface device = NetworkInterface.getByName(columns[0]);
            if (device == null) continue;
            for (InetAddress address : Collections.list(device.getInetAddresses())) {
                if (address instanceof Inet4Address) return address.getHostAddress();
            }
        }
        throw new IOException("could not find default route");
    }
}
