package io.binnacle.cli;

import io.binnacle.api.audit.AuditHistory;
import io.binnacle.api.audit.AuditSearch;
import io.binnacle.api.audit.KeyChange;
import io.binnacle.base.Bytes;
import io.binnacle.base.FileFault;
import io.binnacle.base.text.RawText;
import io.binnacle.base.text.ReportText;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** {@code audit}: who changed a key, by the audit logs of any members. */
final class AuditCommand {
    private static final int EXIT_GAPS = 2;

    private AuditCommand() {}

    static Command command() {
        return new Command("audit KEY FILE...", "Says who changed a key, from audit logs")
                .describes("""
                    Joins the audit logs of any members, and prints each change of the key once. Then it says which
                    entries the files account for, and names every gap. A directory stands for the files in it.

                    Exits with 0 if the files show one history without gaps, with 2 if not, and with 1 on an error.\
                    """)
                .example("binnacle audit /config/db /var/log/etcd/audit*.log")
                .runs(AuditCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure {
        List<String> words = call.arguments();
        if (words.size() < 2 || words.getFirst().isEmpty())
            throw CommandFailure.of(1, "give a key and at least one file");
        if (call.flags().string("write-out").equals("json"))
            throw CommandFailure.of(1, "audit has no format json; the files themselves are JSON");
        AuditSearch search = new AuditSearch(Bytes.of(RawText.bytes(words.getFirst())));
        for (String file : words.subList(1, words.size())) {
            try {
                AuditSearch.read(call.console().file(file), search::add);
            } catch (IOException unreadable) {
                throw CommandFailure.of(1, file + ": " + FileFault.reason(unreadable));
            }
        }
        List<AuditHistory> histories = search.histories();
        if (histories.isEmpty()) throw CommandFailure.of(1, "these files hold no line of an audit log");
        for (AuditHistory history : histories) {
            if (!history.equals(histories.getFirst())) {
                call.out()
                        .line("")
                        .line("Another history: after a restore, of another cluster, or with no entry in common.");
            }
            for (String line : lines(history)) call.out().line(ReportText.printable(line));
        }
        if (histories.size() > 1 || !histories.getFirst().gaps().isEmpty()) throw CommandFailure.silent(EXIT_GAPS);
    }

    private static List<String> lines(AuditHistory history) {
        List<String> lines = new ArrayList<>();
        for (KeyChange change : history.changes()) {
            lines.add(time(change.time()) + "  revision " + change.revision() + "  " + change.sentence());
        }
        if (lines.isEmpty()) lines.add("No change of this key is recorded.");
        for (AuditHistory.Span gap : history.gaps()) lines.add("Gap: " + span(gap));
        if (history.extent().after() < history.extent().last()) {
            lines.add((history.gaps().isEmpty() ? "No gaps in " : "No other gaps in ") + span(history.extent()));
        }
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
