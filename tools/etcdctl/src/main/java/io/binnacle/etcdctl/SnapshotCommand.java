package io.binnacle.etcdctl;

import io.binnacle.api.etcdserverpb.SnapshotRequest;
import io.binnacle.api.etcdserverpb.SnapshotResponse;
import io.binnacle.base.Code;
import io.binnacle.base.FileFault;
import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.LongWork;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.ProgressBar;
import io.binnacle.io.FileModes;
import io.binnacle.io.GradualOutput;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code snapshot save}: writes to a temporary file and renames it once it is complete and durable. */
final class SnapshotCommand {
    private static final int BLOCK_BYTES = 512;
    private static final int SUM_BYTES = 32;
    /** One sync of a whole large snapshot would stall a member on the same disk. */
    private static final int SYNC_BYTES = 32 << 20;

    private final Session session;
    private final Invocation call;
    private final JsonLog log;
    private final JsonLog clientLog;

    private SnapshotCommand(Session session) {
        this.session = session;
        this.call = session.call();
        this.log = new JsonLog(call.err(), "");
        this.clientLog = new JsonLog(call.err(), "client");
    }

    static void save(Invocation call) throws CommandFailure, InterruptedException {
        if (call.arguments().size() != 1) throw Exits.badArguments("snapshot save expects one argument <filename>");
        try (Session session = Session.open(call)) {
            new SnapshotCommand(session).save(call.arguments().getFirst());
        }
    }

    private void save(String name) throws CommandFailure, InterruptedException {
        if (session.config().endpoints().size() != 1) {
            throw failed("snapshot must be requested to one selected node, not multiple ["
                    + String.join(" ", session.config().endpoints()) + "]");
        }
        Path part = call.console().file(name + ".part");
        boolean whole = false;
        try (FileChannel file = create(part, name + ".part")) {
            log.line("info", "created temporary db file", "path", name + ".part");
            String version = fetch(file);
            if (file.size() % BLOCK_BYTES != SUM_BYTES) {
                throw failed("sha256 checksum not found [bytes: " + file.size() + "]");
            }
            file.force(true);
            Files.move(
                    part,
                    call.console().file(name),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            whole = true;
            log.line("info", "saved", "path", name);
            call.out().line("Snapshot saved at " + name);
            if (!version.isEmpty()) call.out().line("Server version " + version);
        } catch (IOException e) {
            throw failed("could not write " + name + ".part (" + e.getMessage() + ")");
        } finally {
            if (!whole) remove(part);
        }
    }

    private static FileChannel create(Path part, String name) throws CommandFailure {
        try {
            return FileChannel.open(
                    part,
                    Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING),
                    FileModes.privateFile(part));
        } catch (IOException e) {
            throw failed("could not open " + name + " (open " + name + ": " + FileFault.reason(e) + ")");
        }
    }

    /** Copies the stream to the file and returns the storage version reported by the server. */
    private String fetch(FileChannel file) throws CommandFailure, InterruptedException, IOException {
        long began = System.nanoTime();
        boolean bounded = call.flags().given("command-timeout");
        long nanos = bounded ? call.flags().nanos("command-timeout") : Client.FOREVER;
        String endpoint = session.config().endpoints().getFirst();
        boolean opened = false;
        try (Client.Stream<SnapshotRequest, SnapshotResponse> stream = open(nanos)) {
            stream.send(SnapshotRequest.getDefaultInstance());
            stream.halfClose();
            SnapshotResponse part = first(stream);
            opened = true;
            String version = part == null ? "" : part.getVersion();
            log.line("info", "fetching snapshot", "endpoint", endpoint);
            if (part != null) copy(part, stream, new GradualOutput(file, SYNC_BYTES));
            clientLog.line("info", "completed snapshot read; closing");
            log.line(
                    "info",
                    "fetched snapshot",
                    "endpoint",
                    endpoint,
                    "size",
                    HumanBytes.format(file.size()),
                    "took",
                    GoDuration.format(System.nanoTime() - began),
                    "etcd-version",
                    version);
            return version;
        } catch (RpcFailure e) {
            if (opened) clientLog.line("warn", "failed to receive from snapshot stream; closing", "error", e.raw());
            throw failed(e.code() == Code.DEADLINE_EXCEEDED ? e.text() : e.raw());
        }
    }

    /** Only connecting always has a timeout, since copying a large database takes a long time. */
    private Client.Stream<SnapshotRequest, SnapshotResponse> open(long nanos) throws RpcFailure, InterruptedException {
        try {
            return session.client().stream(Rpc.snapshot(), false, call.flags().nanos("command-timeout"), nanos);
        } catch (RpcFailure e) {
            clientLog.line("error", "streamer failed to create ClientStream", "error", e.raw(), "stacktrace", "none");
            throw e;
        }
    }

    /** The first chunk shows whether the stream could be opened at all. */
    private @Nullable SnapshotResponse first(Client.Stream<SnapshotRequest, SnapshotResponse> stream)
            throws RpcFailure, InterruptedException {
        try {
            SnapshotResponse part = stream.next();
            clientLog.line("info", "opened snapshot stream; downloading");
            return part;
        } catch (RpcFailure e) {
            if (e.code() == Code.DEADLINE_EXCEEDED) {
                clientLog.line(
                        "error", "streamer failed to create ClientStream", "error", e.raw(), "stacktrace", "none");
            } else {
                clientLog.line("info", "opened snapshot stream; downloading");
                clientLog.line("warn", "failed to receive from snapshot stream; closing", "error", e.raw());
            }
            throw e;
        }
    }

    private void copy(SnapshotResponse first, Client.Stream<SnapshotRequest, SnapshotResponse> rest, GradualOutput out)
            throws IOException, RpcFailure, InterruptedException {
        long total = first.getBlob().size() + first.getRemainingBytes();
        String mode = call.flags().string("progress");
        ProgressBar bar = new ProgressBar(call.console(), mode, "saving", total);
        LongWork work = new LongWork(System::nanoTime, text -> log.line("info", "still saving", "progress", text));
        boolean logs = mode.equals("auto") && !bar.drawn();
        for (SnapshotResponse part = first; part != null; part = rest.next()) {
            out.write(part.getBlob().asReadOnlyByteBuffer());
            bar.add(part.getBlob().size());
            if (logs) work.reached(total - part.getRemainingBytes(), total);
        }
        bar.end();
    }

    private void remove(Path part) {
        try {
            Files.deleteIfExists(part);
        } catch (IOException e) {
            call.err().line("could not remove " + part + ": " + e.getMessage());
        }
    }

    private static CommandFailure failed(String message) {
        return CommandFailure.of(Exits.INTERRUPTED, message);
    }
}
