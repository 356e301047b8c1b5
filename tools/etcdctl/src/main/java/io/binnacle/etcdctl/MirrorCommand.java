package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.text.GoQuote;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import io.binnacle.command.ProgressBar;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** {@code make-mirror}: copies a prefix to another cluster, then mirrors every change indefinitely. */
final class MirrorCommand {
    private static final long PAGE_KEYS_MAX = 1_000;
    private static final long FIRST_PAGE_KEYS = 16;
    /** Target size of one read, estimated from the pairs read before. */
    private static final long PAGE_BYTES = 16 << 20;

    private static final long COUNT_MILLIS = 30_000;

    private final Client source;
    private final Client target;
    private final FlagValues flags;
    private final Output err;
    private final AtomicLong mirrored = new AtomicLong();
    private final ProgressBar progress;
    private final ByteString prefix;
    private ByteString targetPrefix;

    private MirrorCommand(Client source, Client target, Invocation call) {
        this.source = source;
        this.target = target;
        this.flags = call.flags();
        this.err = call.err();
        this.progress = new ProgressBar(call, "mirroring", 0);
        this.prefix = KeyRanges.bytes(flags.string("prefix"));
        this.targetPrefix = KeyRanges.bytes(flags.string("dest-prefix"));
    }

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        if (call.arguments().size() != 1) throw Exits.badArguments("make-mirror takes one destination argument");
        FlagValues flags = call.flags();
        TlsSettings tls = new TlsSettings(
                !flags.string("dest-cert").isEmpty()
                        || !flags.string("dest-key").isEmpty()
                        || !flags.string("dest-cacert").isEmpty()
                        || !flags.bool("dest-insecure-transport"),
                flags.string("dest-cert"),
                flags.string("dest-key"),
                flags.string("dest-cacert"),
                false);
        tls.check(call.console());
        Credentials who = Session.Settings.credentials(
                call, flags.string("dest-user"), flags.string("dest-password"), "Destination Password: ");
        ClientConfig config = Session.Settings.config(flags, call.arguments(), tls, who);
        try (Client target = Connector.open(config, call.console());
                Session session = Session.open(call)) {
            if (!flags.string("dest-prefix").isEmpty() && flags.bool("no-dest-prefix")) {
                throw Exits.badArguments(
                        "`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one");
            }
            MirrorCommand mirror = new MirrorCommand(session.client(), target, call);
            Thread counting = Thread.ofVirtual().start(() -> mirror.count(call));
            try {
                mirror.mirror();
            } finally {
                counting.interrupt();
            }
            throw Exits.error("<nil>");
        } catch (RpcFailure e) {
            throw e.exit(Exits.ERROR);
        }
    }

    private void count(Invocation call) {
        try {
            while (true) { // until the command ends
                Thread.sleep(COUNT_MILLIS);
                call.out().line(Long.toString(mirrored.get())).flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void count(KeyValue pair) {
        mirrored.incrementAndGet();
        progress.add(pair.getKey().size() + pair.getValue().size());
    }

    private void mirror() throws RpcFailure, CommandFailure, InterruptedException {
        long revision = flags.number("rev");
        if (revision <= 1) {
            revision = source.unary(
                            Rpc.range(),
                            RangeRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8("foo"))
                                    .build(),
                            Client.FOREVER)
                    .getHeader()
                    .getRevision();
            if (!flags.bool("no-dest-prefix") && targetPrefix.isEmpty()) {
                targetPrefix = prefix; // only on this path, as in etcd
            }
            copyAll(revision);
            revision++;
        }
        follow(revision);
    }

    private void copyAll(long revision) throws RpcFailure {
        ByteString from = prefix.isEmpty() ? KeyRanges.ZERO : prefix;
        ByteString end = KeyRanges.prefixEnd(prefix);
        boolean more = true;
        long keys = FIRST_PAGE_KEYS;
        while (more) {
            RangeResponse page;
            try {
                page = source.unary(
                        Rpc.range(),
                        RangeRequest.newBuilder()
                                .setKey(from)
                                .setRangeEnd(end)
                                .setLimit(keys)
                                .setRevision(revision)
                                .build(),
                        Client.FOREVER);
            } catch (RpcFailure e) {
                if (keys == 1 || !tooLarge(e)) throw e;
                keys /= 2; // exceeded --max-recv-bytes
                continue;
            }
            for (KeyValue pair : page.getKvsList()) {
                PutRequest put = PutRequest.newBuilder()
                        .setKey(renamed(pair.getKey()))
                        .setValue(pair.getValue())
                        .build();
                try {
                    target.unary(Rpc.put(), put, Client.FOREVER);
                } catch (RpcFailure e) {
                    throw named(put.getKey(), put.getSerializedSize(), e);
                }
                count(pair);
                from = pair.getKey().concat(KeyRanges.ZERO);
            }
            more = page.getMore();
            keys = Math.clamp(
                    PAGE_BYTES * page.getKvsCount() / Math.max(1, page.getSerializedSize()), 1, PAGE_KEYS_MAX);
        }
    }

    private void follow(long revision) throws RpcFailure, CommandFailure, InterruptedException {
        WatchCreateRequest request = WatchCreateRequest.newBuilder()
                .setKey(prefix.isEmpty() ? KeyRanges.ZERO : prefix)
                .setRangeEnd(KeyRanges.prefixEnd(prefix))
                .setStartRevision(revision)
                .build();
        try (Watcher watcher = Watcher.patient(source, request)) {
            for (WatchResponse reply = watcher.next(); reply != null; reply = watcher.next()) {
                if (reply.getCanceled()) {
                    throw Exits.error(
                            reply.getCompactRevision() != 0
                                    ? "etcdserver: mvcc: required revision has been compacted"
                                    : reply.getCancelReason());
                }
                apply(reply);
            }
        }
    }

    /** Applies each revision's changes in one transaction, unless there are too many. */
    private void apply(WatchResponse reply) throws RpcFailure {
        List<RequestOp> ops = new ArrayList<>();
        long revision = 0;
        for (Event event : reply.getEventsList()) {
            long next = event.getKv().getModRevision();
            if ((next != revision && revision != 0) || ops.size() == flags.number("max-txn-ops")) {
                commit(ops);
                ops.clear();
            }
            revision = next;
            ByteString key = renamed(event.getKv().getKey());
            RequestOp.Builder op = RequestOp.newBuilder();
            if (event.getType() == Event.EventType.PUT) {
                op.getRequestPutBuilder().setKey(key).setValue(event.getKv().getValue());
            } else {
                op.getRequestDeleteRangeBuilder().setKey(key);
            }
            ops.add(op.build());
            count(event.getKv());
        }
        commit(ops);
    }

    /**
     * Commits in one transaction, or in as many as the destination requires, since its limits may be lower than the
     * source's.
     */
    private void commit(List<RequestOp> ops) throws RpcFailure {
        if (ops.isEmpty()) return;
        TxnRequest request = TxnRequest.newBuilder().addAllSuccess(ops).build();
        try {
            target.unary(Rpc.txn(), request, Client.FOREVER);
        } catch (RpcFailure e) {
            if (!tooLarge(e) && !e.is("etcdserver: too many operations in txn request")) throw e;
            if (ops.size() == 1) throw named(ops.getFirst().getRequestPut().getKey(), request.getSerializedSize(), e);
            commit(ops.subList(0, ops.size() / 2));
            commit(ops.subList(ops.size() / 2, ops.size()));
        }
    }

    private static boolean tooLarge(RpcFailure e) {
        return e.is("etcdserver: request is too large") || e.description().contains("message larger than max");
    }

    /** Reports which key the destination rejected as too large. */
    private RpcFailure named(ByteString key, int bytes, RpcFailure e) {
        if (tooLarge(e)) {
            err.line("the destination rejected the " + bytes + " bytes of " + GoQuote.quote(key.toByteArray())
                    + ": raise --max-request-bytes on both the destination and this command");
        }
        return e;
    }

    private ByteString renamed(ByteString key) {
        ByteString rest = key.substring(Math.min(prefix.size(), key.size()));
        return targetPrefix.concat(rest);
    }
}
