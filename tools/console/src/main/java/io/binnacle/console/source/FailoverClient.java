package io.binnacle.console.source;

import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.Code;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.client.status.Surveyor;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.etcdctl.ConnectionFlags;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cluster.ClusterConnection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The console's one client of a {@link ClusterConnection}. It stays with one member while that answers, because members
 * are at different revisions and the console reads without a quorum. Thread-safe.
 */
public final class FailoverClient implements AutoCloseable {
    /** The console's name in the members' lists of clients. */
    public static final String AGENT = "binnacle-console";

    private static final int RESPONSE_BYTES_MAX = 32 << 20;
    private static final long SURVEY_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final long TOKEN_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    /** The console takes etcdctl's flags. */
    private record EtcdctlIdentity(ClientConfig given, Console console, String agent)
            implements ClusterConnection.Identity {
        @Override
        public ClientConfig config(List<String> urls, long callNanos) {
            return given.at(urls);
        }

        @Override
        public ChannelSettings transport(ClientConfig config) throws RpcFailure {
            try {
                return named(config, console, agent);
            } catch (CommandFailure unusable) {
                throw new RpcFailure(
                        Code.UNAUTHENTICATED, Log.describe(unusable) + ": check --cert, --key and --cacert");
            }
        }

        @Override
        public String loginAdvice() {
            return "start the console with --user or --cert of a user with the root role, or with a --prefix"
                    + " that the user may read";
        }
    }

    private final ClusterConnection cluster;
    private final Surveyor surveyor;
    private final ReentrantLock dialing = new ReentrantLock();
    private volatile @Nullable Client client;
    private volatile long loginNanos = System.nanoTime();

    /** The index of the endpoint to dial next. */
    private volatile int endpoint;

    /** Checks the TLS files, and does not connect yet. */
    public FailoverClient(ClientConfig given, Console console, long callNanos, String agent) throws CommandFailure {
        var config = new ClientConfig(
                given.endpoints(),
                given.tls(),
                given.credentials(),
                given.dialNanos(),
                given.keepaliveNanos(),
                given.keepaliveTimeoutNanos(),
                given.sendBytesMax(),
                given.receiveBytesMax() > 0 ? given.receiveBytesMax() : RESPONSE_BYTES_MAX,
                given.threads());
        surveyor = new Surveyor(
                config, (one, _) -> named(one, console, agent), console, Math.min(callNanos, SURVEY_NANOS_MAX));
        cluster = new ClusterConnection(config.endpoints(), new EtcdctlIdentity(config, console, agent), callNanos);
        var _ = ConnectionFlags.transport(config, console);
    }

    private static ChannelSettings named(ClientConfig config, Console console, String agent) throws CommandFailure {
        return config.transport(ConnectionFlags.transport(config, console).tls(), agent)
                .in(console.environment());
    }

    /** A connection without a login, with one timeout for everything. */
    public static FailoverClient anonymous(
            List<String> endpoints, String cacert, Console console, long nanos, String agent) throws CommandFailure {
        TlsSettings tls = new TlsSettings(!cacert.isEmpty(), "", "", cacert, false);
        var config =
                new ClientConfig(endpoints, tls, Credentials.NOBODY, nanos, nanos, nanos, 0, 0, ClientConfig::thread);
        return new FailoverClient(config, console, nanos, agent);
    }

    /** Reaches single members. It follows the user's timeout, so that a slow cluster does not look like a lost one. */
    public Surveyor surveyor() {
        return surveyor;
    }

    public ClusterConnection cluster() {
        return cluster;
    }

    /** Makes a call. One that is safe to repeat is tried once more if its member is lost. */
    public <Q extends MessageLite, R extends MessageLite> R call(Method<Q, R> method, Q request) throws Problem {
        try {
            return attempt(method, request);
        } catch (RpcFailure failure) {
            throw problem(failure);
        }
    }

    /** Like {@link #call}, but leaves the failure for the caller to interpret. */
    <Q extends MessageLite, R extends MessageLite> R attempt(Method<Q, R> method, Q request)
            throws RpcFailure, Problem {
        for (boolean again = method.repeatable(); ; again = false) {
            Client used = client();
            try {
                used.reach(cluster.callNanos()); // a call would wait for the member to return
                return used.unary(method, request, cluster.callNanos());
            } catch (InterruptedException _) {
                throw ScanThrottle.interrupted();
            } catch (RpcFailure failure) {
                if (!isLoss(method, failure)) throw failure;
                leave(used);
                if (!again) throw failure;
            }
        }
    }

    /**
     * Whether a failure means that another member should be tried. A timeout counts only for a read of keys, because
     * without a quorum the other calls time out at every member.
     */
    private static boolean isLoss(Method<?, ?> method, RpcFailure failure) {
        if (failure.is("etcdserver: rpc not supported for learner")) return true;
        if (failure.code() == Code.DEADLINE_EXCEEDED) return method.equals(Rpc.range());
        return (failure.code() == Code.UNAVAILABLE || failure.code() == Code.CANCELLED)
                && !failure.description().startsWith("etcdserver: ");
    }

    /** The client of the current member, or of the next one that answers. The caller must not close it. */
    public Client client() throws Problem {
        Client current = client;
        if (current != null) return current;
        try {
            if (!dialing.tryLock(cluster.callNanos(), TimeUnit.NANOSECONDS)) {
                if (logsIn()) throw noLogin();
                throw new Problem(Problem.Kind.UNAVAILABLE, "no member answers at " + cluster.name());
            }
            try {
                current = client;
                if (current == null) current = dialAny();
                client = current;
                return current;
            } finally {
                dialing.unlock();
            }
        } catch (InterruptedException _) {
            throw ScanThrottle.interrupted();
        }
    }

    /** A token that every member takes, or the empty text. A member forgets one that it has not seen for minutes. */
    public String token() throws Problem {
        Client current = client();
        try {
            if (cluster.config().credentials().login() && System.nanoTime() - loginNanos > TOKEN_NANOS_MAX) {
                current.login(cluster.callNanos());
                loginNanos = System.nanoTime();
            }
            return current.token();
        } catch (RpcFailure failure) {
            throw problem(failure);
        }
    }

    private Client dialAny() throws Problem, InterruptedException {
        boolean reached = false;
        for (int left = cluster.endpoints().size(); ; left--) {
            int at = endpoint;
            endpoint = (at + 1) % cluster.endpoints().size();
            try {
                return dial(at);
            } catch (RpcFailure failure) {
                reached |= !failure.isDialError()
                        && (failure.code() == Code.DEADLINE_EXCEEDED || failure.code() == Code.UNAVAILABLE);
                if (left == 1) throw reached && logsIn() ? noLogin() : problem(failure);
            }
        }
    }

    private boolean logsIn() {
        return surveyor.config().credentials().login();
    }

    private Problem noLogin() {
        return new Problem(
                Problem.Kind.UNAVAILABLE,
                "no login at " + cluster.name()
                        + " has finished. No member answers, or too few: a login needs a quorum. Without one, give"
                        + " --snapshot with a snapshot or a stopped member's directory");
    }

    private Client dial(int at) throws RpcFailure, InterruptedException {
        return cluster.at(List.of(cluster.endpoints().get(at))).reach();
    }

    /** Gives up a member that has no leader, if another one has. */
    void seekLeader(Client leaderless) throws InterruptedException {
        for (int at = 0; at < cluster.endpoints().size(); at++) {
            try (Client other = dial(at)) {
                StatusResponse status =
                        other.unary(Rpc.status(), StatusRequest.getDefaultInstance(), cluster.callNanos());
                if (status.getLeader() == 0 || status.getIsLearner()) continue;
            } catch (RpcFailure _) {
                continue; // it is no better
            }
            endpoint = at;
            leave(leaderless);
            return;
        }
    }

    /** Gives up a member, so that the next call goes to another one if there is any. */
    void leave(Client lost) {
        dialing.lock();
        try {
            if (lost.equals(client)) client = null;
        } finally {
            dialing.unlock();
        }
        lost.close();
    }

    /** Says where a call failed, why, and what to do. */
    Problem problem(RpcFailure failure) {
        String said = failure.description();
        if (said.endsWith("required revision has been compacted")) {
            return new Problem(Problem.Kind.GONE, "the cluster has just compacted that moment: choose it again");
        }
        if (failure.isDenied()) {
            return new Problem(
                    Problem.Kind.FORBIDDEN, said + ": " + cluster.identity().loginAdvice());
        }
        if (failure.code() == Code.INVALID_ARGUMENT) return Problem.invalid(said);
        String hint = failure.hint();
        if (hint.isEmpty() && failure.code() == Code.DEADLINE_EXCEEDED) hint = "the cluster may have no quorum";
        return new Problem(Problem.Kind.UNAVAILABLE, failure.explain(cluster.endpoints(), hint));
    }

    @Override
    public void close() {
        Client current = client;
        if (current != null) leave(current);
    }
}
