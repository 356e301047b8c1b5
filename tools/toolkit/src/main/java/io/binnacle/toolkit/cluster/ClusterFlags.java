package io.binnacle.toolkit.cluster;

import io.binnacle.base.TimeLimit;
import io.binnacle.base.text.GoQuote;
import io.binnacle.client.Endpoint;
import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The flags for the connection to the cluster. */
public final class ClusterFlags {
    /** Keeps deadlines from overflowing. */
    private static final long TIMEOUT_NANOS_MAX = TimeUnit.DAYS.toNanos(3650);

    private ClusterFlags() {}

    public static Flag[] flags() {
        return new Flag[] {
            Flag.of(FlagType.STRINGS, "endpoints", "http://127.0.0.1:2379", "client URLs of the members")
                    .letter('e'),
            Flag.of(FlagType.STRINGS, "service-endpoints", "", "load-balanced URLs for calls to the whole cluster"),
            Flag.string("etcd-username", "user to log in as; backups need the root role"),
            Flag.string("etcd-password", "that user's password, visible in the process list"),
            Flag.string("etcd-password-file", "file with that user's password"),
            Flag.string("user", "--etcd-username as etcdctl spells it: NAME or NAME:PASSWORD"),
            Flag.string("password", "--etcd-password as etcdctl spells it"),
            Flag.string("cert", "file with the client certificate to present to the members"),
            Flag.string("key", "file with the key of the client certificate"),
            Flag.string("cacert", "file with the CAs that signed the members' certificates"),
            Flag.of(FlagType.BOOL, "insecure-transport", "true", "use plain text for endpoints without a scheme"),
            Flag.bool("insecure-skip-tls-verify", "accept any certificate from the members"),
            Flag.of(FlagType.DURATION, "etcd-connection-timeout", "30s", "how long a member may take to respond"),
            Flag.of(
                    FlagType.DURATION,
                    "etcd-snapshot-timeout",
                    "15m0s",
                    "how long a member may take to send a snapshot; unless given, how long it may pause"),
            Flag.of(
                    FlagType.DURATION,
                    "etcd-defrag-timeout",
                    "8m0s",
                    "how long a member may take to defragment; unless given, it grows with the database")
        };
    }

    /** Checks the flags and the files they name, without connecting. */
    public static ClusterConnection read(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        long callNanos = timeout(flags, "connection");
        long snapshotNanos = timeout(flags, "snapshot");
        if (snapshotNanos < callNanos) {
            throw CommandFailure.of(
                    1,
                    "--etcd-snapshot-timeout: snapshot timeout should be greater than or equal to connection timeout");
        }
        TlsSettings tls = tls(call);
        List<String> endpoints = endpoints(flags, "endpoints", tls);
        if (endpoints.isEmpty()) throw CommandFailure.of(1, "--endpoints is empty: give a member's client URL");
        List<String> service = endpoints(flags, "service-endpoints", tls);
        return new ClusterConnection(
                endpoints,
                service.isEmpty() ? endpoints : service,
                new ClientIdentity(call, tls),
                callNanos,
                new TimeLimit(snapshotNanos, flags.given("etcd-snapshot-timeout")),
                new TimeLimit(timeout(flags, "defrag"), flags.given("etcd-defrag-timeout")));
    }

    private static long timeout(FlagValues flags, String kind) throws CommandFailure {
        String name = "etcd-" + kind + "-timeout";
        if (flags.nanos(name) <= 0) {
            throw CommandFailure.of(1, "--" + name + ": " + kind + " timeout should be greater than zero");
        }
        return Math.min(flags.nanos(name), TIMEOUT_NANOS_MAX);
    }

    private static List<String> endpoints(FlagValues flags, String name, TlsSettings tls) throws CommandFailure {
        List<String> urls = flags.strings(name).stream().map(String::strip).toList();
        for (String url : urls) {
            Endpoint endpoint = Endpoint.of(url);
            if (!endpoint.socketFile() && url.contains("@")) {
                throw CommandFailure.of(1, "--" + name + " cannot hold a login: use --etcd-username");
            }
            if (!endpoint.flaw().isEmpty()) {
                throw CommandFailure.of(
                        1, "--" + name + ": " + GoQuote.quote(url) + " is not a URL such as https://10.0.0.1:2379");
            }
            if (endpoint.secured(tls.configured())
                    != Endpoint.of(urls.getFirst()).secured(tls.configured())) {
                throw CommandFailure.of(1, "--" + name + " mixes URLs with and without TLS: use one kind");
            }
        }
        return urls;
    }

    private static TlsSettings tls(Invocation call) {
        FlagValues flags = call.flags();
        String certificate = flags.string("cert");
        String authority = flags.string("cacert");
        boolean configured = !certificate.isEmpty() || !authority.isEmpty() || !flags.bool("insecure-transport");
        return new TlsSettings(
                configured, certificate, flags.string("key"), authority, flags.bool("insecure-skip-tls-verify"));
    }
}
