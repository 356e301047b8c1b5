package io.binnacle.etcd;

import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.http.PlainAnswers;
import io.binnacle.etcd.metrics.AutopilotSeries;
import io.binnacle.etcd.net.ClientListeners;
import io.binnacle.etcd.net.HostShares;
import io.binnacle.etcd.net.TlsSide;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.safety.autopilot.membership.Placement;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.rpc.netty.RpcServer;
import io.binnacle.rpc.netty.ServerLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The ports of a process that has no member yet, because it looks for its place. They pass liveness probes and say what
 * it waits for. Confined to the startup thread.
 */
record RejoinPorts(ServerConfig config, RpcLoops loops, HostShares shares, TlsSide peerTls, TlsSide clientTls) {

    /** Keeps the ports open until the member has its new place. */
    void await(Placement placement) throws StartError, IOException, InterruptedException {
        List<RpcServer> open = new ArrayList<>();
        try {
            HttpHandler probes = exchange -> answer(exchange, placement);
            serve(config.network().listenPeerUrls(), peerTls, shares.peers(), placement.peerPort(), open);
            serve(config.network().listenClientUrls(), clientTls, shares.clients(), probes, open);
            serve(config.http().listenUrls(), clientTls, shares.clients(), probes, open);
            serve(config.network().listenMetricsUrls(), clientTls, shares.metrics(), probes, open);
            placement.await();
        } finally {
            open.forEach(RpcServer::close);
        }
    }

    private static void answer(HttpExchange exchange, Placement placement) {
        if (exchange.path().equals("/metrics")) {
            StringBuilder page = new StringBuilder();
            AutopilotSeries.waiting(page, placement.waitsFor());
            PlainAnswers.text(exchange, 200, page.toString());
            return;
        }
        boolean liveness = exchange.path().startsWith("/livez")
                || (exchange.path().equals("/health")
                        && String.valueOf(exchange.query()).contains("serializable=true"));
        PlainAnswers.text(exchange, liveness ? 200 : 503, liveness ? "ok\n" : placement.waitsFor() + "\n");
    }

    private void serve(List<String> urls, TlsSide tls, ServerLimits limits, HttpHandler handler, List<RpcServer> open)
            throws StartError, IOException {
        ClientListeners listeners = ClientListeners.bind(
                urls,
                () -> ClientListeners.builder(loops, config).limits(limits).http(handler),
                tls,
                open,
                "cannot listen on TLS for %s without a key and a certificate");
        listeners.encrypt();
        listeners.shed(true);
        listeners.serveQuietly();
    }
}
