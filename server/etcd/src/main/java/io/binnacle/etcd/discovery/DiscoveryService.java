package io.binnacle.etcd.discovery;

import io.binnacle.base.Release;
import io.binnacle.base.Threads;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Endpoint;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.etcd.config.DiscoveryFlags;
import io.binnacle.etcd.discovery.ServiceFounders.Refused;
import io.binnacle.etcd.net.ClientFiles;
import io.binnacle.member.replication.startup.StartError;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches the cluster's initial members from the configured discovery service. */
public final class DiscoveryService {

    private static final Logger LOG = LoggerFactory.getLogger(DiscoveryService.class);

    /** Error message prefix used when the service rejects a member. */
    public static final String REFUSED = "failed to join discovery cluster ";

    private final DiscoveryFlags flags;

    DiscoveryService(DiscoveryFlags flags) {
        this.flags = flags;
    }

    /**
     * Registers a member and waits for the others.
     *
     * @param memberId in hexadecimal
     * @param self {@code name=url,name=url}
     * @return the initial members, in {@code --initial-cluster} format
     * @throws StartError with etcd's message if this member cannot join them
     */
    String join(String memberId, String self) throws StartError, InterruptedException {
        try (Client client = connect()) {
            Registry registry = new EtcdRegistry(client, flags.requestNanos());
            return new ServiceFounders(registry, flags.token(), flags.endpoints(), memberId, TimeUnit.SECONDS::sleep)
                    .join(self);
        } catch (Refused | RpcFailure | IOException | GeneralSecurityException refused) {
            throw new StartError(REFUSED + "(" + refused.getMessage() + ")", refused);
        }
    }

    /** Uses TLS if any certificate option is set or plaintext is not allowed. */
    private Client connect() throws RpcFailure, IOException, GeneralSecurityException {
        boolean secured = !flags.insecureTransport()
                || !(flags.certificate() + flags.key() + flags.authorities() + flags.serverName()).isEmpty();
        var files = new ClientFiles(flags.certificate(), flags.key(), flags.authorities(), flags.insecureSkipVerify());
        ChannelSettings transport = new ChannelSettings(
                flags.endpoints().stream().map(Endpoint::of).toList(),
                secured ? files.context() : null,
                !flags.insecureSkipVerify(),
                flags.serverName(),
                "binnacle/" + Release.running().version(),
                Integer.MAX_VALUE,
                ChannelSettings.keepaliveMillis(flags.keepaliveNanos()),
                Math.clamp(TimeUnit.NANOSECONDS.toMillis(flags.keepaliveTimeoutNanos()), 1, Integer.MAX_VALUE),
                false,
                Threads.platform("discovery", LOG::error).daemon().factory());
        ClientConfig config = new ClientConfig(
                flags.endpoints(),
                new TlsSettings(secured, files.certificate(), files.key(), files.authorities(), files.unchecked()),
                new Credentials("", flags.user(), flags.password()),
                flags.requestNanos(),
                flags.keepaliveNanos(),
                flags.keepaliveTimeoutNanos(),
                0,
                0,
                transport.threads());
        return Client.connect(config, transport, (method, attempt, failure, peer) -> {});
    }
}
