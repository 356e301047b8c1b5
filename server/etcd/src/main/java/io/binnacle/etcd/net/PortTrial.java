package io.binnacle.etcd.net;

import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.rpc.netty.RpcLoops;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds and releases each address before any data is read or written. A port in use is thus reported immediately, and a
 * new directory never stores ids derived from a wrong URL.
 */
public final class PortTrial {

    private static final Logger LOG = LoggerFactory.getLogger(PortTrial.class);

    private PortTrial() {}

    /**
     * Tries all of the member's listen addresses.
     *
     * @throws StartError if a port is in use
     * @throws IOException if an address can't be bound for another reason
     */
    public static void run(ServerConfig config, RpcLoops loops) throws StartError, IOException {
        try {
            each(config.network().listenPeerUrls(), config, loops);
        } catch (StartError refused) {
            LOG.atError().addKeyValue("error", refused.getMessage()).log("creating peer listener failed");
            throw refused;
        }
        each(config.network().listenClientUrls(), config, loops);
        each(config.http().listenUrls(), config, loops);
        each(config.network().listenMetricsUrls(), config, loops);
    }

    private static void each(List<String> urls, ServerConfig config, RpcLoops loops) throws StartError, IOException {
        for (String url : urls) {
            ClientListeners.bound(ClientListeners.builder(loops, config), List.of(url))
                    .close();
        }
    }
}
