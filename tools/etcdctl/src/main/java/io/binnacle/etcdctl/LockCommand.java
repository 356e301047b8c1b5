package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.base.text.RawText;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** {@code lock}: acquires a named lock and holds it until a signal arrives, or while a program runs. */
final class LockCommand {
    private static final String EXPIRED = "mutex: session is expired";

    private LockCommand() {}

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        List<String> arguments = call.arguments();
        if (arguments.isEmpty() || arguments.getFirst().isEmpty()) {
            throw Exits.badArguments("lock takes a lock name argument and an optional command to execute");
        }
        try (Session session = Session.open(call)) {
            long ttl = call.flags().number("ttl");
            if (ttl <= 0) {
                new JsonLog(call.err(), "etcd-client")
                        .line(
                                "warn",
                                "WithTTL(): TTL should be > 0, preserving current TTL",
                                "current-session-ttl",
                                LeaseSession.TTL_DEFAULT_SECONDS);
                ttl = LeaseSession.TTL_DEFAULT_SECONDS;
            }
            try (LeaseSession lease = LeaseSession.begin(session.client(), ttl)) {
                hold(session, lease, arguments);
            }
        } catch (RpcFailure e) {
            throw e.exit(Exits.ERROR);
        }
    }

    private static void hold(Session session, LeaseSession lease, List<String> arguments)
            throws RpcFailure, CommandFailure, InterruptedException {
        Claim claim = new Claim(session.client(), arguments.getFirst(), lease.lease());
        if (arguments.size() > 1) {
            run(session.call(), claim, lease, arguments.subList(1, arguments.size()));
            return;
        }
        Holding holding = Holding.begin(0);
        session.printer().range(acquire(claim, lease, holding, ByteString.EMPTY, EXPIRED));
        session.call().out().flush();
        if (!holding.awaitEnd(lease)) throw Exits.error("session expired");
        claim.release(lease.ttlNanos());
    }

    /** Runs a program under the lock. The program's own failure takes precedence over a lost lock. */
    private static void run(Invocation call, Claim claim, LeaseSession lease, List<String> words)
            throws RpcFailure, CommandFailure, InterruptedException {
        Holding holding = Holding.begin(1);
        ChildCommand run;
        try {
            acquire(claim, lease, holding, ByteString.EMPTY, EXPIRED);
            run = child(call, claim, words);
        } finally {
            holding.programEnded();
        }
        String loss = release(claim, lease);
        if (run.exit() != 0) throw CommandFailure.of(run.exit() < 0 ? Exits.ERROR : run.exit(), run.error());
        if (!loss.isEmpty()) throw Exits.error(loss);
    }

    /** Releases the lock. Returns the reason it may not have been held to the end, or an empty string if it was. */
    private static String release(Claim claim, LeaseSession lease) {
        try {
            boolean held = !lease.expired().isDone() && claim.release(lease.ttlNanos());
            return held ? "" : "session expired while the command ran: the lock may have had another holder";
        } catch (RpcFailure e) {
            return e.text();
        }
    }

    /**
     * Waits for the claim and returns its key; a signal during the wait withdraws the claim. {@code loss} is the error
     * message if the claim is lost with its lease.
     */
    static RangeResponse acquire(Claim claim, LeaseSession lease, Holding holding, ByteString value, String loss)
            throws RpcFailure, CommandFailure, InterruptedException {
        try {
            RangeResponse own = claim.acquire(value);
            holding.held();
            if (own == null || lease.expired().isDone()) throw Exits.error(loss);
            return own;
        } catch (InterruptedException | RpcFailure e) {
            boolean interrupted = Thread.interrupted(); // cleared because the code below blocks again
            boolean signalled = interrupted || holding.signalled();
            if (!signalled) throw e;
            claim.release(lease.ttlNanos());
            throw Exits.error("context canceled");
        }
    }

    private static ChildCommand child(Invocation call, Claim claim, List<String> words) throws InterruptedException {
        Map<String, String> environment = new HashMap<>();
        environment.put("ETCD_LOCK_KEY", RawText.of(claim.key().toByteArray()));
        environment.put("ETCD_LOCK_REV", Long.toString(claim.revision()));
        environment.putAll(call.console().environment()); // inherited variables take precedence
        return ChildCommand.run(words, environment, call.console());
    }
}
