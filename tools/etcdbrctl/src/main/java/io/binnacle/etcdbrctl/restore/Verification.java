package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.journal.LiveHash;
import io.binnacle.restore.Database;
import io.binnacle.restore.DatabaseFacts;
import io.binnacle.restore.MalformedDatabase;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.PlanReplayer;
import io.binnacle.toolkit.restore.Replayed;
import io.binnacle.toolkit.restore.RestoreProgress;
import io.binnacle.toolkit.store.Scratch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Proves a backup: replays it in a scratch directory, checks the file, and compares its hash with the cluster's.
 *
 * @param scratchParent needs room for the database
 * @param notes is told how far a long step has come
 */
public record Verification(Archive archive, Path scratchParent, Consumer<String> notes) {
    /**
     * What a trial restore found.
     *
     * @param revision the revision it aimed at
     * @param hashRevision where its HashKV was compared with the live cluster's; 0 if no hash was recorded
     * @param failure what is wrong, without naming a key; empty if nothing is
     */
    public record Result(long revision, long hashRevision, String failure) {
        public boolean sound() {
            return failure.isEmpty();
        }

        /** Whether a hash of the live cluster was there to compare with. */
        public boolean hashCompared() {
            return hashRevision > 0;
        }
    }

    public Verification {
        archive = archive.alone();
    }

    /**
     * Verifies exactly the plan's objects. Writes nothing to the store, and reads nothing from the secondary one.
     *
     * @throws IOException if there is no telling, as when the store is away or the disk is full
     */
    public Result replay(Plan plan) throws IOException {
        return replay(plan, PlanReplayer.Mode.LOOK, _ -> {});
    }

    /** Like {@link #replay(Plan)}, but writes a pin if the mode asks for one. */
    Result replay(Plan plan, PlanReplayer.Mode mode, Consumer<String> warnings) throws IOException {
        try (Scratch scratch = Scratch.in(scratchParent);
                Closeable _ = scratch::emptyGradually;
                Replayed past = new PlanReplayer(archive, scratch.path(), mode, RestoreProgress.logged(notes), warnings)
                        .exactly(plan)) {
            return judge(plan, past.database(), scratch.path());
        } catch (DamagedObject e) {
            return failed(plan, Log.describe(e));
        } catch (MalformedDatabase e) {
            return failed(plan, plan.base().path() + ": " + e.getMessage());
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) throw e;
            // A plain second reading tells a lasting fault of the base from a passing one, and from one of the disk.
            IOException lasting = archive.reader().breakOff(plan.base()).orElseThrow(() -> e);
            return failed(plan, plan.base().path() + " cannot be read to its end: " + Log.describe(lasting));
        }
    }

    static Result judge(Plan plan, Database database, Path scratch) throws IOException {
        int findings = database.check().size(); // their texts may quote keys
        if (findings > 0) return failed(plan, plan.base().path() + ": inconsistent pages: " + findings);
        LiveHash live = newestComparable(plan, database.facts());
        if (live == null) {
            database.checkRecords();
            return new Result(plan.revision(), 0, "");
        }
        long hash = Integer.toUnsignedLong(database.hash(live.revision(), live.compactRevision(), scratch));
        String fault = "HashKV at revision " + live.revision() + " is " + hash + " when restored from "
                + plan.base().path() + ", but the cluster reported " + live.hash();
        return new Result(plan.revision(), live.revision(), hash == live.hash() ? "" : fault);
    }

    /** A base that is compacted further than the cluster was lacks records that the cluster hashed. */
    private static @Nullable LiveHash newestComparable(Plan plan, DatabaseFacts facts) {
        return plan.hashes().stream()
                .filter(hash -> hash.revision() <= facts.revision())
                .filter(hash -> Math.max(hash.compactRevision(), 0) >= facts.compactRevision())
                .max(Comparator.comparingLong(LiveHash::revision))
                .orElse(null);
    }

    private static Result failed(Plan plan, String fault) {
        return new Result(plan.revision(), 0, fault);
    }
}
