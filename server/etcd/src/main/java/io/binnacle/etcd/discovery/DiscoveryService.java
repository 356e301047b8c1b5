package io.binnacle.etcd.discovery;

import io.binnacle.base.Release;
import io.binnacle.base.Threads;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Endpoint;
import io.binnacle.etcd.config.DiscoveryFlags;
import io.binnacle.etcd.discovery.Registry.Unanswered;
import io.binnacle.etcd.discovery.ServiceFounders.Refused;
import io.binnacle.etcd.net.ClientFiles;
import io.binnacle.member.replication.startup.StartError;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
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
        try (EtcdRegistry registry =
                EtcdRegistry.open(settings(), flags.requestNanos(), flags.user(), flags.password())) {
            return new ServiceFounders(registry, flags.token(), flags.endpoints(), memberId, TimeUnit.SECONDS::sleep)
                    .join(self);
        } catch (Refused | Unanswered | IOException | GeneralSecurityException refused) {
            throw new StartError(REFUSED + "(" + refused.getMessage() + ")", refused);
        }
    }

    private ChannelSettings settings() throws IOException, GeneralSecurityException {
        return new ChannelSettings(
                flags.endpoints().stream().map(Endpoint::of).toList(),
                tls(),
                !flags.insecureSkipVerify(),
                flags.serverName(),
                "binnacle/" + Release.running().version(),
                Integer.MAX_VALUE,
                ChannelSettings.keepaliveMillis(flags.keepaliveNanos()),
                millis(flags.keepaliveTimeoutNanos()),
                false,
                Threads.platform("discovery", LOG::error).daemon().factory());
    }

    private static int millis(long nanos) {
        return Math.clamp(TimeUnit.NANOSECONDS.toMillis(nanos), 1, Integer.MAX_VALUE);
    }

    /** Uses TLS if any certificate option is set or plaintext is not allowed. */
    private @Nullable SSLContext tls() throws IOException, GeneralSecurityException {
        boolean said = !(flags.certificate() + flags.key() + flags.authorities() + flags.serverName()).isEmpty();
        if (!said && flags.insecureTransport()) return null;
        return new ClientFiles(flags.certificate(), flags.key(), flags.authorities(), flags.insecureSkipVerify())
                .context();
    }
}
