package io.binnacle.cloud.http;

import io.binnacle.base.url.ProxyRules;
import io.binnacle.base.url.ProxyRules.Forwarder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses proxies by {@code HTTP_PROXY}, {@code HTTPS_PROXY} and {@code NO_PROXY}. Immutable. */
public final class Proxies extends ProxySelector {
    private final ProxyRules rules;
    private final @Nullable Forwarder http;
    private final @Nullable Forwarder https;

    /** Fails if a variable does not name a usable proxy. */
    public Proxies(Map<String, String> environment) throws IOException {
        rules = new ProxyRules(environment);
        http = rules.named(false);
        https = rules.named(true);
    }

    @Override
    public List<Proxy> select(URI target) {
        return List.of(proxy(target)
                .map(via -> new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(via.host(), via.port())))
                .orElse(Proxy.NO_PROXY));
    }

    /** The value of {@code Proxy-Authorization}, if the target's proxy has a user. */
    public Optional<String> authorization(URI target) {
        return proxy(target).map(Forwarder::authorization);
    }

    /** Names the target, and its proxy, for a message. */
    String route(URI target) {
        return target.getHost() + ":" + port(target)
                + proxy(target).map(via -> " through the proxy " + via).orElse("");
    }

    private Optional<Forwarder> proxy(URI target) {
        return Optional.ofNullable(target.getScheme().equals("https") ? https : http)
                .filter(unused -> !rules.exempts(target.getHost(), port(target)));
    }

    private static int port(URI url) {
        if (url.getPort() >= 0) return url.getPort();
        return url.getScheme().equals("https") ? 443 : 80;
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
        // The request fails and says why; there is no other proxy to try.
    }
}
