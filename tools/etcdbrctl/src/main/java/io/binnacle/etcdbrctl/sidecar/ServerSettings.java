package io.binnacle.etcdbrctl.sidecar;

import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.tls.RotatingKey;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.web.Tls;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Where the sidecar listens and how often it looks at its member.
 *
 * @param tls the server's certificate and the authorities of its clients; null for plain HTTP
 * @param outgoing how to call etcd-wrapper and the other sidecars
 * @param profiling whether to serve {@code /debug/pprof/}
 * @param pollPeriod the time between two questions to the member
 * @param pollNanos the timeout of such a question
 * @param wrapperPort the port at which etcd-wrapper restarts the member, or 0 if there is no wrapper
 */
record ServerSettings(
        InetSocketAddress address,
        @Nullable Tls tls,
        Tls outgoing,
        boolean profiling,
        Duration pollPeriod,
        long pollNanos,
        int wrapperPort) {
    private static final String POLL_TIMEOUT = "etcd-connection-timeout-leader-election";

    static Flag[] flags() {
        return new Flag[] {
            Flag.of(FlagType.UINT, "server-port", "8080", "port of the API, the same for all members")
                    .letter('p'),
            Flag.string("server-address", "address to listen on; all interfaces if empty"),
            Flag.string("server-cert", "file with the certificate for serving HTTPS"),
            Flag.string("server-key", "file with the key of that certificate"),
            Flag.bool("enable-profiling", "serve profiles of the JVM under /debug/pprof/"),
            Flag.of(FlagType.DURATION, "reelection-period", "5s", "how often to ask the member whether it leads"),
            Flag.of(FlagType.DURATION, POLL_TIMEOUT, "5s", "how long the member may take to say whether it leads"),
            Flag.bool("use-etcd-wrapper", "have etcd-wrapper restart the member when its peer URLs change"),
            Flag.of(FlagType.UINT, "etcd-wrapper-port", "9095", "port of etcd-wrapper on the member's host")
        };
    }

    static ServerSettings read(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        Duration period = aboveOneSecond(flags.nanos("reelection-period"), "reelectionPeriod");
        Duration timeout = aboveOneSecond(flags.nanos(POLL_TIMEOUT), "--" + POLL_TIMEOUT);
        InetSocketAddress address =
                WebServer.address("server-address", flags.string("server-address") + ":" + port(flags, "server-port"));
        int wrapperPort = flags.bool("use-etcd-wrapper") ? port(flags, "etcd-wrapper-port") : 0;
        try {
            RotatingKey own = key(call);
            Tls tls = own == null ? null : new Tls(own, authorities(call, ApiAccess.CLIENT_CA));
            Tls outgoing = new Tls(own, authorities(call, "cacert", ApiAccess.CLIENT_CA, "server-cert"));
            return new ServerSettings(
                    address, tls, outgoing, flags.bool("enable-profiling"), period, timeout.toNanos(), wrapperPort);
        } catch (IOException | GeneralSecurityException e) {
            throw Options.invalid("TLS enabled but a certificate or key file is invalid: " + Log.describe(e));
        }
    }

    private static Duration aboveOneSecond(long nanos, String name) throws CommandFailure {
        if (nanos <= TimeUnit.SECONDS.toNanos(1)) throw Options.invalid(name + " should be greater than 1 second");
        return Duration.ofNanos(nanos);
    }

    private static int port(FlagValues flags, String name) throws CommandFailure {
        if (Long.compareUnsigned(flags.number(name), 0xffff) > 0) {
            throw Options.invalid("--" + name + " must be at most 65535");
        }
        return (int) flags.number(name);
    }

    private static @Nullable RotatingKey key(Invocation call)
            throws CommandFailure, IOException, GeneralSecurityException {
        String certificate = call.flags().string("server-cert");
        String key = call.flags().string("server-key");
        if ((certificate + key + call.flags().string(ApiAccess.CLIENT_CA)).isEmpty()) return null;
        if (certificate.isEmpty() || key.isEmpty()) {
            throw Options.invalid("HTTPS needs both --server-cert and --server-key");
        }
        Log log = Log.of(call);
        return new RotatingKey(
                call.console().file(certificate),
                call.console().file(key),
                _ -> {},
                why -> log.warn("failed to reload the server certificate; using the previous one: " + why));
    }

    private static List<X509Certificate> authorities(Invocation call, String... flags) throws IOException {
        List<X509Certificate> all = new ArrayList<>();
        for (String flag : flags) {
            String file = call.flags().string(flag);
            if (!file.isEmpty()) all.addAll(Tls.authorities(call.console().file(file)));
        }
        return all;
    }
}
