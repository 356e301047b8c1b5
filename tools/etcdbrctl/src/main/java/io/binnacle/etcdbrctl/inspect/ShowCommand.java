package io.binnacle.etcdbrctl.inspect;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.text.GoQuote;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.restore.ArchiveAction;
import io.binnacle.toolkit.cli.OutputFormat;
import io.binnacle.toolkit.store.ArchiveFlags;
import java.io.IOException;
import java.time.Instant;
import java.util.Base64;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code show}: what the journal knows of one object, or the changes in a delta. */
public final class ShowCommand {
    private ShowCommand() {}

    public static Command command() {
        return new Command("show OBJECT|REVISION|latest", "Describe a base or delta")
                .exactly(1)
                .flags(Flag.bool("changes", "print a delta's changes instead, one a line, without their values"))
                .flags(ArchiveFlags.flags())
                .runs(ArchiveAction.ofExisting(ShowCommand::run));
    }

    private static void run(Invocation call, Archive archive) throws IOException, CommandFailure {
        boolean json = OutputFormat.of(call.flags()) == OutputFormat.JSON;
        Catalog catalog = archive.catalog();
        String wanted = call.arguments().getFirst();
        Item item = find(catalog, wanted);
        if (item == null) {
            throw CommandFailure.of(
                    1,
                    "nothing in " + archive.location() + " matches " + GoQuote.quote(wanted) + "; see list --deltas");
        }
        if (call.flags().bool("changes")) {
            if (item.name().base()) {
                throw CommandFailure.of(1, "--changes needs a delta, but " + item.path() + " is a base");
            }
            try (DeltaReader reader = archive.reader().openDelta(item)) {
                for (Change change; (change = reader.next()) != null; ) {
                    call.out().line(line(change, json));
                }
            }
        } else if (json) {
            JsonWriter object = ItemText.write(new JsonWriter(new StringBuilder()), catalog, item);
            call.out().line(object.toString());
        } else {
            ItemText.fields(catalog, item).forEach((name, value) -> {
                String words = name.replaceAll("[A-Z]", " $0").toLowerCase(Locale.ROOT);
                call.out().line("%-22s %s".formatted(words + ":", ItemText.text(value.toString())));
            });
        }
    }

    /** A revision stands for the delta of the newest timeline that made it, or else for a base taken at it. */
    private static @Nullable Item find(Catalog catalog, String wanted) {
        Timeline current = catalog.current();
        if (current == null || !wanted.matches("latest|\\d{1,18}")) return catalog.find(wanted);
        long revision = wanted.equals("latest") ? current.last() : Long.parseLong(wanted);
        return Stream.concat(
                        current.deltasAfter(revision - 1).stream().filter(delta -> delta.first() <= revision),
                        current.bases().reversed().stream().filter(base -> base.last() == revision))
                .findFirst()
                .orElse(null);
    }

    private static String line(Change change, boolean json) {
        KeyValue pair = change.pair();
        String time = Instant.EPOCH.plusNanos(change.timeNanos()).toString();
        String type = change.delete() ? "DELETE" : "PUT";
        if (json) {
            return new JsonObject()
                    .put("revision", change.revision())
                    .put("time", time)
                    .put("type", type)
                    .put("key", Base64.getEncoder().encodeToString(pair.key().toByteArray()))
                    .put("valueBytes", pair.value().length())
                    .put("lease", Long.toHexString(pair.lease()))
                    .toString();
        }
        String size =
                change.delete() ? "" : " " + HumanBytes.format(pair.value().length());
        return change.revision() + " " + time + " " + type + " "
                + GoQuote.quote(pair.key().toByteArray()) + size;
    }
}
