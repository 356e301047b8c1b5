package io.binnacle.console;

import io.binnacle.api.audit.AuditHistory;
import io.binnacle.api.audit.AuditSearch;
import io.binnacle.api.audit.KeyChange;
import io.binnacle.base.Bytes;
import io.binnacle.base.FileFault;
import io.binnacle.base.text.RawText;
import io.binnacle.base.text.ReportText;
import io.binnacle.cli.Binnacle;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.console.source.AuditFiles;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** {@code audit}: who changed a key, by the audit logs of any members. */
final class AuditCommand {
    private static final int EXIT_INCOMPLETE = 2;

    private AuditCommand() {}

    static Command command() {
        return Binnacle.placeholder("audit").describes("""
            Joins the audit logs of any members, and prints each change of the key once. Then it says which
            entries the files account for and up to when they know, and names every gap.

            A directory stands for the files in it, and - for standard input. Files may be packed, and may be
            containers' logs. Each file that is skipped is named.

            Exits with 0 if the files show one history without gaps, with 2 if they do not or one cannot be
            read, and with 1 on an error.\
            """).example("""
                  binnacle audit /config/db /var/log/etcd
                  kubectl logs etcd-0 | binnacle audit /config/db -\
                """).runs(AuditCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure {
        List<String> words = call.arguments();
        if (words.size() < 2 || words.getFirst().isEmpty())
            throw CommandFailure.of(1, "give a key and at least one file");
        if (call.flags().string("write-out").equals("json"))
            throw CommandFailure.of(1, "audit has no format json; the files themselves are JSON");
        AuditSearch search = new AuditSearch(Bytes.of(RawText.bytes(words.getFirst())));
        List<AuditFiles.Skipped> skipped = read(call, words.subList(1, words.size()), search);
        for (AuditFiles.Skipped file : skipped) call.err().line(file.sentence());
        List<AuditHistory> histories = search.histories();
        if (histories.isEmpty()) throw CommandFailure.of(1, "these files hold no line of an audit log in UTF-8");
        for (AuditHistory history : histories) {
            if (!history.equals(histories.getFirst())) {
                call.out()
                        .line("")
                        .line("Another history: after a restore, of another cluster, or with no entry in common.");
            }
            for (String line : lines(history)) call.out().line(ReportText.printable(line));
        }
        if (histories.size() > 1
                || !histories.getFirst().gaps().isEmpty()
                || skipped.stream().anyMatch(AuditFiles.Skipped::unreadable)) {
            throw CommandFailure.silent(EXIT_INCOMPLETE);
        }
    }

    private static List<AuditFiles.Skipped> read(Invocation call, List<String> names, AuditSearch search)
            throws CommandFailure {
        AuditFiles files = new AuditFiles(search::add);
        for (String name : names) {
            try {
                if (name.equals("-")) {
                    files.read("standard input", call.console().in());
                } else {
                    files.read(call.console().file(name));
                }
            } catch (IOException unreadable) {
                throw CommandFailure.of(1, name + ": " + FileFault.reason(unreadable));
            }
        }
        return files.skipped();
    }

    private static List<String> lines(AuditHistory history) {
        List<String> lines = new ArrayList<>();
        for (KeyChange change : history.changes()) {
            lines.add(time(change.time()) + "  revision " + change.revision() + "  " + change.sentence());
        }
        if (lines.isEmpty())
            lines.add("No change of this key is recorded. Keys that only begin with it were not searched.");
        for (AuditHistory.Span gap : history.gaps()) lines.add("Gap: " + span(gap));
        if (history.hasDiverged()) {
            lines.add("A standby found other keys on the voters, as after a rollback. Any of these changes may have"
                    + " been undone, and others may be missing.");
        } else if (history.extent().after() < history.extent().last()) {
            lines.add((history.gaps().isEmpty() ? "No gaps in " : "No other gaps in ") + span(history.extent()));
        }
        if (history.extent().after() > 0)
            lines.add("Changes before " + time(history.extent().began().plusMillis(999)) + " may be missing.");
        Instant known = history.knownUpTo();
        lines.add(
                known == null
                        ? "These files do not say up to when they know. Changes after entry "
                                + history.extent().last() + " may be missing."
                        : "These files know up to " + time(known) + ". Later changes may be missing.");
        if (!history.skipped().isEmpty())
            lines.add("Changes by " + String.join(", ", history.skipped()) + " were skipped.");
        return lines;
    }

    private static String span(AuditHistory.Span span) {
        return "entries " + (span.after() + 1) + " to " + span.last() + ", from " + time(span.began()) + " to "
                + time(span.ended()) + ".";
    }

    private static Instant time(Instant exact) {
        return exact.truncatedTo(ChronoUnit.SECONDS);
    }
}
