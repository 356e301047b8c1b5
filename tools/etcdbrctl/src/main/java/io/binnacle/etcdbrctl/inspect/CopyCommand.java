package io.binnacle.etcdbrctl.inspect;

import io.binnacle.archive.Archive;
import io.binnacle.archive.ArchiveHealth;
import io.binnacle.archive.Copier;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.Keyring;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.cli.OutputFormat;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.KeyFlags;
import io.binnacle.toolkit.store.StoreFlags;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code copy}: brings backups into another store, where they form an archive of their own. */
public final class CopyCommand {
    private static final String COUNT = "max-backups-to-copy";
    private static final String AGE = "max-backup-age";
    private static final String PARALLEL = "max-parallel-copy-operations";
    private static final String WAIT = "wait-for-final-snapshot";
    private static final String WAIT_TIMEOUT = WAIT + "-timeout";
    private static final int PARALLEL_MAX = 32;
    private static final long POLL_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long POLL_NANOS_MAX = TimeUnit.SECONDS.toNanos(15);

    private CopyCommand() {}

    public static Command command() {
        Flag[] stores = Stream.of(
                        StoreFlags.PRIMARY.flags(),
                        StoreFlags.SOURCE.flags(),
                        KeyFlags.PRIMARY.flags(),
                        KeyFlags.SOURCE.flags())
                .flatMap(List::stream)
                .toArray(Flag[]::new);
        return new Command("copy", "Copy the backups that another store lacks, encrypting them anew if a key is given")
                .flags(stores)
                .flags(
                        Flag.of(
                                FlagType.INT,
                                COUNT,
                                "-1",
                                "number of the newest bases to copy, with their deltas; -1 for all"),
                        Flag.of(FlagType.INT, AGE, "-1", "leave out bases older than this many days; -1 for no limit"),
                        Flag.of(FlagType.INT, PARALLEL, "10", "small objects to copy at a time, up to " + PARALLEL_MAX),
                        Flag.bool(WAIT, "first wait until the source ends with a final base"),
                        Flag.of(
                                FlagType.DURATION,
                                WAIT_TIMEOUT,
                                "0s",
                                "copy anyway after waiting this long; 0 for no limit"))
                .runs(CopyCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure, InterruptedException {
        FlagValues flags = call.flags();
        OutputFormat format = OutputFormat.of(flags);
        int count = atLeast(flags, COUNT, -1);
        int days = atLeast(flags, AGE, -1);
        int parallel = Math.min(PARALLEL_MAX, atLeast(flags, PARALLEL, 1));
        Duration patience = RetentionFlags.duration(flags, WAIT_TIMEOUT);
        Keyring.Source keys = KeyFlags.PRIMARY.read(call, () -> Keyring.NONE);
        Log log = Log.of(call).actor("copier");
        Copier.Result result;
        List<ArchiveHealth.Fault> faults = List.of();
        try (Archive from = open(call, StoreFlags.SOURCE, KeyFlags.SOURCE.read(call, keys));
                Archive to = open(call, StoreFlags.PRIMARY, keys)) {
            if (from.location().equals(to.location())) {
                throw Options.invalid("the source and the destination are both " + to.location());
            }
            if (flags.bool(WAIT)) awaitFinal(from, patience, log);
            result = new Copier(from, to, parallel)
                    .copy(count, days < 0 ? Instant.MIN : Instant.now().minus(Duration.ofDays(days)));
            if (result.copied() + result.present() + result.damaged().size() == 0) {
                log.warn("No source backups found in " + from.location());
            } else {
                faults = to.health().faults();
            }
        } catch (IOException failed) {
            throw CommandFailure.of(1, "cannot copy the backups: " + Log.describe(failed));
        }
        if (format == OutputFormat.JSON) {
            call.out()
                    .line(new JsonObject()
                            .put("copied", result.copied())
                            .put("bytes", result.bytes())
                            .put("present", result.present())
                            .list(
                                    "damaged",
                                    Stream.concat(result.damaged().stream(), result.passedOver().stream())
                                            .toList())
                            .toString());
        }
        report(result, faults, log);
    }

    private static void report(Copier.Result result, List<ArchiveHealth.Fault> faults, Log log) throws CommandFailure {
        String summary = result.copied() + " new (" + HumanBytes.format(result.bytes()) + "), " + result.present()
                + " already there";
        for (String reason : result.passedOver()) log.warn("left out, but the newest state does without it: " + reason);
        result.damaged().forEach(log::error);
        if (!result.damaged().isEmpty()) {
            throw CommandFailure.of(
                    1,
                    "the copy is incomplete: " + summary + ", "
                            + result.damaged().size() + " left out; in the source, " + ArchiveHealth.NEW_BASE);
        }
        if (!faults.isEmpty()) {
            throw CommandFailure.of(1, "the copy (" + summary + ") cannot be relied on: " + faults.getFirst());
        }
        log.info("Backups copied: " + summary);
    }

    private static Archive open(Invocation call, StoreFlags role, Keyring.Source keys) throws CommandFailure {
        return new Archive(
                ArchiveFlags.store(call, role), new Archive.Settings(Codec.GZIP, keys, "", InstantSource.system()));
    }

    private static int atLeast(FlagValues flags, String name, int least) throws CommandFailure {
        if (flags.number(name) < least) throw Options.invalid("parameter " + name + " must not be less than " + least);
        return (int) Math.min(Integer.MAX_VALUE, flags.number(name));
    }

    private static void awaitFinal(Archive source, Duration patience, Log log)
            throws IOException, InterruptedException {
        log.info("Waiting for a final base in " + source.location());
        long start = System.nanoTime();
        for (long pause = POLL_NANOS_MIN;
                !isFinal(source.catalog().current());
                pause = Math.min(2 * pause, POLL_NANOS_MAX)) {
            long left = patience.isZero() ? Long.MAX_VALUE : patience.toNanos() - (System.nanoTime() - start);
            if (left <= 0) {
                log.warn("No final base appeared in " + GoDuration.format(patience.toNanos())
                        + "; copying what there is");
                return;
            }
            TimeUnit.NANOSECONDS.sleep(Math.min(pause, left));
        }
    }

    /** A scheduled base may follow the final one at the same revision. */
    private static boolean isFinal(@Nullable Timeline timeline) {
        return timeline != null
                && timeline.bases().stream()
                        .anyMatch(base -> base.name().isFinal()
                                && base.last() == timeline.bases().getLast().last());
    }
}
