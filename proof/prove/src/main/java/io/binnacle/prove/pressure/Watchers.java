package io.binnacle.prove.pressure;

import io.binnacle.api.etcdserverpb.CompactionResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.pressure.Role.Pace;
import io.binnacle.prove.pressure.Tally.Refusal;
import io.binnacle.prove.pressure.Tally.WrongResponse;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Writes a script and watches it, each watcher on a stream of its own. A watcher is served if it gets every event once,
 * in order, and with the revision that its write was acknowledged with.
 *
 * <p>Fast watchers keep up on any machine, because the writer waits until they have got one write before it makes the
 * next. So no compaction may cancel them. The others lag on purpose, and are also served by such a cancellation.
 */
final class Watchers implements Clients {
    private static final int TXN_PUTS_MAX = 128;

    private final Script script;
    private final boolean previous;
    private final boolean past;
    private final boolean keepUp;
    private final AtomicLong compacted;
    private final CountDownLatch written = new CountDownLatch(1);
    /** For each write, its revision once it is acknowledged. */
    private final List<CompletableFuture<Long>> revisions;
    /** For each watcher, a permit for its creation and for each event, and plenty once it has ended. */
    private final List<Semaphore> progress;

    private volatile boolean writerFailed;

    private Watchers(Script script, int watchers, boolean previous, boolean past, Pace pace, AtomicLong compacted) {
        this.script = script;
        this.previous = previous;
        this.past = past;
        this.keepUp = pace == Pace.FAST && !past;
        this.compacted = compacted;
        revisions =
                script.writes.stream().map(_ -> new CompletableFuture<Long>()).toList();
        progress = Stream.generate(() -> new Semaphore(0)).limit(watchers).toList();
    }

    /** {@code compacted} is the latest compaction that any role has asked for. */
    static Watchers of(Role.Watches role, String prefix, AtomicLong compacted) {
        Script script = new Script(prefix);
        for (int write = 0; write < role.writes(); write++) script.put(0, role.keys(), role.valueBytes());
        return new Watchers(
                script,
                role.watchers(),
                role.previous(),
                role.past(),
                role.access().pace(),
                compacted);
    }

    static Watchers of(Role.Deletions role, String prefix, AtomicLong compacted) {
        Script script = new Script(prefix);
        for (int round = 0; round < role.rounds(); round++) {
            for (int first = 0; first < role.keys(); first += TXN_PUTS_MAX) {
                script.put(first, Math.min(TXN_PUTS_MAX, role.keys() - first), role.valueBytes());
            }
            script.deleteAll();
        }
        return new Watchers(
                script, role.watchers(), role.previous(), false, role.access().pace(), compacted);
    }

    static WatchRequest request(String prefix, long startRevision, boolean previous) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(Kv.bytes(prefix))
                        .setRangeEnd(Kv.count(prefix).getRangeEnd())
                        .setStartRevision(startRevision)
                        .setPrevKv(previous))
                .build();
    }

    @Override
    public void prepare(Connection writer) throws IOException, InterruptedException {
        for (int write = 0; past && write < revisions.size(); write++) write(writer, write);
    }

    @Override
    public void run(Group group, GrpcConnection writer, Tally tally) {
        Group.together(progress.size() + (past ? 0 : 1), client -> {
            if (client < progress.size()) {
                tally.count(() -> watchUnlessWriterFails(group, client));
                progress.get(client).release(Integer.MAX_VALUE / 2);
            } else if (!tally.passes(() -> writeAll(writer))) {
                writerFailed = true;
                revisions.forEach(each -> each.completeExceptionally(new IOException("the writer failed")));
                group.abandon();
            }
        });
    }

    private void writeAll(Connection writer) throws IOException, InterruptedException {
        for (Semaphore watcher : progress) watcher.acquire();
        for (int write = 0; write < revisions.size(); write++) {
            write(writer, write);
            if (!keepUp) continue;
            for (Semaphore watcher : progress)
                watcher.acquire(script.writes.get(write).events());
        }
    }

    private void write(Connection writer, int index) throws IOException, InterruptedException {
        Script.Write write = script.writes.get(index);
        TxnResponse done = writer.call("KV/Txn", write.request(), TxnResponse.getDefaultInstance())
                .next();
        revisions.get(index).complete(done.getHeader().getRevision());
        if (index == revisions.size() - 1) written.countDown();
        if (!write.deletes()) return;
        // A compaction keeps the events of its own revision, so it needs a later one.
        PutResponse later = writer.call("KV/Put", Kv.put("later", "").build(), PutResponse.getDefaultInstance())
                .next();
        compacted.set(later.getHeader().getRevision());
        var compaction = Kv.compact(compacted.get());
        writer.call("KV/Compact", compaction.build(), CompactionResponse.getDefaultInstance())
                .next();
    }

    /** The writer's own failure tells whether it was refused clearly. */
    private void watchUnlessWriterFails(Group group, int watcher) throws IOException, InterruptedException {
        try {
            watch(group, watcher);
        } catch (IOException failed) {
            throw writerFailed && !(failed instanceof WrongResponse) ? new Refusal("the writer failed") : failed;
        }
    }

    private void watch(Group group, int watcher) throws IOException, InterruptedException {
        WatchRequest request = request(script.prefix, past ? revision(0) : 0, previous);
        var responses = group.connection(watcher).call("Watch/Watch", request, WatchResponse.getDefaultInstance());
        for (int position = 0; position < script.changes.size(); ) {
            WatchResponse response = responses.next();
            if (response.getCompactRevision() > 0) {
                if (response.getCompactRevision() > compacted.get()) throw new WrongResponse("nobody has compacted");
                if (!keepUp) return;
                throw new Refusal("cancelled by a compaction");
            }
            if (response.getCanceled()) throw new Refusal("cancelled: " + response.getCancelReason());
            for (Event event : response.getEventsList()) {
                script.check(position, event, previous, compacted.get());
                long acknowledged = revision(script.changes.get(position++).write());
                if (event.getKv().getModRevision() != acknowledged) {
                    throw new WrongResponse("revision " + event.getKv().getModRevision() + " for " + acknowledged);
                }
            }
            progress.get(watcher).release(response.getEventsCount() + (response.getCreated() ? 1 : 0));
            group.awaitReading(written);
        }
    }

    private long revision(int write) throws IOException, InterruptedException {
        try {
            return revisions.get(write).get();
        } catch (ExecutionException failed) {
            throw new IOException("the writer failed", failed);
        }
    }
}
