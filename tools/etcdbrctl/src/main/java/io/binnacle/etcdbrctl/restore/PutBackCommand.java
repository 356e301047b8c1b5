package io.binnacle.etcdbrctl.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.base.Bytes;
import io.binnacle.base.Threads;
import io.binnacle.base.command.Command;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Flag;
import io.binnacle.base.command.FlagValues;
import io.binnacle.base.command.Invocation;
import io.binnacle.etcdbrctl.cli.Log;
import io.binnacle.etcdbrctl.cli.Options;
import io.binnacle.etcdbrctl.cli.OutputFormat;
import io.binnacle.etcdbrctl.cluster.ClusterFlags;
import io.binnacle.etcdbrctl.inspect.ArchiveFlags;
import io.binnacle.etcdbrctl.store.Scratch;
import io.binnacle.restore.LeaseChanges;
import io.binnacle.restore.OrderedPairs;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** {@code put-back}: writes a part of the past into the live cluster. Values always return to the key they had. */
public final class PutBackCommand {
    private static final String ALLOW_UNUSED = "allow-unused-encryption-key";
    private static final int ANSWER_BYTES_MAX = 64;

    private final Invocation call;
    private final FlagValues flags;
    private final Log log;
    private final OutputFormat format;
    private final KeySelection keys;
    private final Moment moment;
    private final LeasePolicy leases;
    private final EncryptionKeys encryption;
    private final Tally tally = new Tally();
    private long newerKept;
    private long leasedOmitted;

    private PutBackCommand(Invocation call) throws CommandFailure {
        this.call = call;
        flags = call.flags();
        if (!KeySelection.isGiven(flags)) {
            throw Options.invalid("say what to put back: --etcd-key, --prefix or --namespace");
        }
        if (!Moment.isGiven(flags)) {
            throw Options.invalid("say from when: --to-revision, --to-time, --before-change-of or --latest");
        }
        log = Log.of(call);
        format = OutputFormat.of(flags);
        keys = KeySelection.read(flags);
        moment = Moment.read(flags);
        leases = LeasePolicy.read(flags);
        encryption = new EncryptionKeys(KubernetesKey.prefix(flags));
    }

    /** The command. */
    public static Command command() {
        return new Command("put-back", "Write keys of the past into the running cluster")
                .describes("""
                    Shows how a key, range, prefix or Kubernetes namespace differs from a moment of the past, asks,
                    and writes the old values. A key that changes in the meantime is reported and left alone.\
                    """)
                .flags(ArchiveFlags.flags())
                .flags(ClusterFlags.flags())
                .flags(KeySelection.flags())
                .flags(Moment.flags())
                .flags(LeasePolicy.flags())
                .flags(
                        DiffCommand.VALUES,
                        Flag.bool("yes", "write without asking").letter('y'),
                        Flag.bool("dry-run", "only show the differences"),
                        Flag.bool("delete-newer", "also delete the selected keys that did not exist at that moment"),
                        Flag.bool(ALLOW_UNUSED, "write values whose Kubernetes encryption key no live value uses"))
                .exactly(0)
                .runs(ArchiveAction.of((call, archive) -> new PutBackCommand(call).run(archive)));
    }

    private void run(Archive archive) throws IOException, CommandFailure, InterruptedException {
        Replayer.Mode mode = flags.bool("dry-run") ? Replayer.Mode.LOOK : Replayer.Mode.PINNED;
        try (LiveCluster cluster = new LiveCluster(ClusterFlags.read(call));
                Scratch scratch = Scratch.in(ArchiveAction.tempDirectory(call));
                Replayed past = new Replayer(archive, scratch.path(), mode, new RestoreProgress(), log::warn)
                        .reach(moment, moment.planTarget(archive))) {
            Path spool = Files.createTempFile(scratch.path(), "writes-", "");
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(spool));
                    OrderedPairs old = past.pairs(keys, scratch.path())) {
                Difference.each(new LivePairs(cluster, keys), old, difference -> consider(difference, out));
            }
            summarize(past);
            checkEncryption(cluster);
            if (flags.bool("dry-run") || tally.changes() == 0) return;
            if (!flags.bool("yes")) confirm();
            write(cluster, past, spool);
        }
    }

    private void consider(Difference difference, OutputStream spool) throws IOException {
        KeyValue old = difference.to();
        Difference.Kind kind = difference.kind();
        if (kind == Difference.Kind.UNCHANGED) {
            tally.count(kind);
        } else if (old == null && !flags.bool("delete-newer")) {
            newerKept++;
        } else if (old != null && old.lease() != 0 && leases.drop()) {
            leasedOmitted++;
        } else {
            tally.count(kind);
            if (old != null) encryption.need(old);
            call.out().line(difference.line(format, flags.bool(DiffCommand.VALUES.name())));
            GuardedWrites.spool(difference, spool);
        }
    }

    private void summarize(Replayed past) throws CommandFailure {
        if (tally.changes() + tally.remaining() + leasedOmitted == 0) {
            throw CommandFailure.of(
                    1,
                    "no such key existed at revision " + past.revision()
                            + ": check the name, or choose another moment");
        }
        Summary summary = new Summary(call)
                .put("revision", past.revision())
                .put("time", past.time().toString());
        tally.addTo(summary);
        summary.put("newerKept", newerKept).put("leasedOmitted", leasedOmitted).print(call.out());
    }

    private void checkEncryption(LiveCluster cluster) throws IOException, CommandFailure {
        List<String> unused = encryption.unused(cluster);
        if (unused.isEmpty()) return;
        String danger = "no live value is encrypted with " + String.join(" or ", unused)
                + ", so the API server may be unable to read the old ones";
        if (!flags.bool(ALLOW_UNUSED)) {
            throw CommandFailure.of(
                    1, danger + ": make sure its EncryptionConfiguration lists the key, then add --" + ALLOW_UNUSED);
        }
        log.warn(danger);
    }

    private void confirm() throws IOException, CommandFailure, InterruptedException {
        call.err().print("Write these changes to the live cluster? [y/N] ").flush();
        // A read of standard input cannot be interrupted, but the wait for it can.
        FutureTask<String> answer = new FutureTask<>(this::readAnswer);
        Threads.platform("answer", log::error).daemon().start(answer);
        try {
            if (Set.of("y", "yes").contains(answer.get())) return;
        } catch (ExecutionException e) {
            throw new IOException("cannot read the answer from standard input: add --yes", e);
        }
        throw CommandFailure.of(1, "nothing was written: answer yes, or add --yes");
    }

    private String readAnswer() throws IOException {
        StringBuilder line = new StringBuilder();
        InputStream in = call.console().in();
        for (int read; line.length() < ANSWER_BYTES_MAX && (read = in.read()) >= 0 && read != '\n'; ) {
            line.append((char) read);
        }
        return line.toString().strip().toLowerCase(Locale.ROOT);
    }

    private void write(LiveCluster cluster, Replayed past, Path spool) throws IOException, CommandFailure {
        LeaseChanges known = past.leases(leases);
        GuardedWrites.Ttls ttls = lease -> known.ttl(lease, past.database()).orElse(leases.defaultTtlSeconds());
        try (InputStream in = new BufferedInputStream(Files.newInputStream(spool))) {
            long written = new GuardedWrites(cluster, ttls, this::reportSkipped).apply(in);
            long skipped = tally.changes() - written;
            new Summary(call).put("written", written).put("skipped", skipped).print(call.out());
            if (skipped > 0) {
                throw CommandFailure.of(1, "some keys were skipped: run the command again to see their new state");
            }
        }
    }

    private void reportSkipped(Bytes key, String reason) {
        call.out()
                .line(
                        format == OutputFormat.JSON
                                ? Difference.json(key)
                                        .put("change", "skipped")
                                        .put("reason", reason)
                                        .toString()
                                : "skipped\t" + Difference.text(key) + "\t" + Summary.printable(reason));
    }
}
