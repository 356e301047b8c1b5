package io.binnacle.client.status;

import io.binnacle.api.status.Space;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Endpoint;
import io.binnacle.client.HttpPage;
import io.binnacle.client.diagnosis.BackupStatus;
import io.binnacle.client.diagnosis.Checkup;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.HashCheck;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Observes one cluster. It keeps no connection between calls, and is thread-safe. Its methods throw
 * {@link CommandFailure} only if the TLS files are unusable.
 *
 * @param reachNanos how long a member may take to accept a connection
 * @param nanos how long it may take for each answer
 */
public record Surveyor(ClientConfig config, Transports transports, Console console, long reachNanos, long nanos) {

    /** Says how to reach an endpoint. A member's URL may call for TLS although the given endpoints do not. */
    @FunctionalInterface
    public interface Transports {
        /** The settings for the configuration's endpoints. */
        ChannelSettings of(ClientConfig config, Console console) throws CommandFailure;
    }

    /** Gives a member the same time to connect as to answer. */
    public Surveyor(ClientConfig config, Transports transports, Console console, long nanos) {
        this(config, transports, console, nanos, nanos);
    }

    /** A copy that gives up on a member that has not connected within the configured dial timeout. */
    public Surveyor hasty() {
        return new Surveyor(config, transports, console, config.dialNanos() > 0 ? config.dialNanos() : nanos, nanos);
    }

    /** A copy that begins with other endpoints. */
    public Surveyor at(List<String> endpoints) {
        return new Surveyor(config.at(endpoints), transports, console, reachNanos, nanos);
    }

    /** One look. It adds an entry to the log for each voter. */
    public ClusterStatus status() throws CommandFailure, InterruptedException {
        try (Survey survey = new Survey(this)) {
            return survey.ask();
        }
    }

    /** Two looks, this far apart. Without a quorum nothing changes, and there is only one. */
    public Checkup checkup(Duration pause, @Nullable BackupStatus backup) throws CommandFailure, InterruptedException {
        try (Survey survey = new Survey(this)) {
            ClusterStatus first = survey.ask();
            long began = System.nanoTime();
            List<Space.Prefix> prefixes = prefixes(first);
            if (first.healthyVoters() == 0 || pause.isZero()) return new Checkup(first, null, prefixes, backup, null);
            Thread.sleep(pause.minusNanos(System.nanoTime() - began));
            return new Checkup(survey.askAgain(), first, prefixes, backup, null);
        }
    }

    /** Has each voter that serves read all its keys, and compares their hashes. */
    public HashCheck hashes(ClusterStatus status) throws CommandFailure {
        List<HashComparison.Voter> serving = status.members().stream()
                .filter(MemberStatus::commits)
                .map(each -> new HashComparison.Voter(each.label(), each.endpoint()))
                .toList();
        return HashComparison.of(this, serving, status.voters());
    }

    /**
     * The largest prefixes as a member counts them, or else an estimate from a follower's keys. Empty if no member
     * lets its keys be read.
     */
    public List<Space.Prefix> prefixes(ClusterStatus status) throws CommandFailure {
        List<Space.Prefix> refused = new ArrayList<>();
        List<MemberStatus> readable = new ArrayList<>();
        for (MemberStatus member : status.members()) {
            MemberReport sample = member.sample();
            if (sample == null) continue;
            List<Space.Prefix> own = sample.space().prefixes();
            // Unless root asks, a member with authentication names only those that have a limit.
            if (own.stream().anyMatch(each -> !each.refused() && each.limitBytes() == 0)) return own;
            if (refused.isEmpty()) own.stream().filter(each -> !each.isHidden()).forEach(refused::add);
            if (member.commits() || member.state() == MemberStatus.State.LEADERLESS) readable.add(member);
        }
        if (readable.isEmpty()
                || (status.healthyVoters() == 0 && config.credentials().login())) return refused;
        readable.sort(Comparator.comparing(MemberStatus::state).thenComparing(each -> each.id() == status.leader()));
        try (Client client = open(readable.getFirst().endpoint())) {
            login(client);
            return PrefixScan.of(client, nanos, refused);
        } catch (RpcFailure unreadable) {
            return refused;
        }
    }

    /** Asks {@code etcdbrctl} at each address until one takes the backups. An address without a scheme is HTTP. */
    public BackupStatus backup(List<String> addresses) throws CommandFailure, InterruptedException {
        List<String> problems = new ArrayList<>();
        for (String address : addresses) {
            String url = address.contains("://") ? address : "http://" + address;
            try {
                BackupStatus backup = Scrape.parse(HttpPage.get(transport(url), "/metrics", reachNanos))
                        .backup(address);
                if (backup != null) return backup;
                problems.add(address + " takes no backups");
            } catch (IOException silent) {
                problems.add(address + " does not answer");
            }
        }
        return new BackupStatus(String.join(",", addresses), null, String.join(", ", problems));
    }

    /** Which program answers at an endpoint, by its metrics. */
    public MemberReport.Server server(String endpoint) throws CommandFailure, InterruptedException {
        try {
            Scrape scrape = Scrape.of(HttpPage.get(transport(endpoint), "/metrics", nanos));
            return scrape == null ? MemberReport.Server.UNKNOWN : scrape.server();
        } catch (IOException unserved) {
            return MemberReport.Server.UNKNOWN; // it may serve HTTP on another port
        }
    }

    /** A client of one member, which has neither connected nor logged in. */
    public Client open(String endpoint) throws CommandFailure {
        return Client.open(config.at(List.of(endpoint)), transport(endpoint), (method, attempt, failure, peer) -> {});
    }

    /** Logs a client in, if a user is configured. */
    public void login(Client client) throws RpcFailure {
        if (config.credentials().login()) client.login(nanos);
    }

    /** How to reach one member. Each call reads the TLS files again. */
    public ChannelSettings transport(String endpoint) throws CommandFailure {
        return transports.of(config.at(List.of(endpoint)), console);
    }

    /** Whether the port of this URL takes a connection within the given time. */
    public static boolean isOpen(String url, long nanos) {
        Endpoint endpoint = Endpoint.of(url);
        if (endpoint.socketFile()) return false;
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            int millis = Math.clamp(TimeUnit.NANOSECONDS.toMillis(nanos), 1, Integer.MAX_VALUE);
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), millis);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }
}
