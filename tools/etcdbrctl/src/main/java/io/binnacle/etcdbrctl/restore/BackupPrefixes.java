package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.history.ChangeLog;
import io.binnacle.archive.history.Scope;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.kubernetes.PrefixSurvey;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.ArchiveHistory;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.Replayed;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.nio.file.Path;

/** Learns Kubernetes' prefixes from backups, and selects a command's keys by them. Not thread-safe. */
final class BackupPrefixes {
    private static final int TAIL_REVISIONS = 100;

    private final FlagValues flags;
    private final Log log;
    private final PrefixSurvey survey;
    private boolean sawUsual;
    private boolean sawObject;

    BackupPrefixes(FlagValues flags, Log log) {
        this.flags = flags;
        this.log = log;
        survey = KeySelection.survey(flags);
    }

    BackupPrefixes learn(Replayed past) throws IOException {
        past.database().changes(1, past.revision(), (_, pair) -> survey.see(pair.key(), pair.value()));
        survey.settle(true);
        return this;
    }

    /** Fetches a database only if the latest changes hint at Kubernetes under another prefix than the usual. */
    BackupPrefixes learn(Archive archive, Timeline timeline, Path scratch) {
        if (survey.hasChosen()) return this;
        try (Scratch directory = Scratch.in(scratch)) {
            readTail(ArchiveHistory.log(archive, timeline, directory.path()), timeline.last());
            if (sawUsual || !(sawObject || flags.given("namespace"))) return this;
            log.info("reading a full snapshot to learn Kubernetes' prefixes; --kubernetes-prefix spares that");
            var plan = archive.plan(new Target.Latest(), timeline.id());
            try (Replayed past = ArchiveHistory.replay(archive, plan, directory.path(), _ -> {}, log::warn)) {
                learn(past);
            }
        } catch (IOException unreadable) {
            log.warn("cannot learn Kubernetes' prefixes, so give --kubernetes-prefix if it is not /registry: "
                    + Log.describe(unreadable));
        }
        return this;
    }

    private void readTail(ChangeLog changes, long last) throws IOException {
        long first = Math.max(changes.span(null, new Target.Latest()).first(), last - TAIL_REVISIONS);
        changes.edits(first, last, KeySelection.ALL.scope(KubernetesPrefixes.USUAL), edit -> {
            sawUsual |= edit.object() != null;
            sawObject |= PrefixSurvey.isObject(edit.pair().value());
        });
    }

    PrefixSurvey survey() {
        return survey;
    }

    KeySelection keys() throws CommandFailure {
        return KeySelection.read(flags, survey.prefixes());
    }

    Scope scope() throws CommandFailure {
        return keys().scope(survey.prefixes());
    }
}
