package io.binnacle.console;

import io.binnacle.cli.Binnacle;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.console.contract.ExportContract;
import io.binnacle.console.export.Export;
import io.binnacle.console.source.PrefixSearch;
import io.binnacle.console.source.Preparing;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;

/** {@code export}: prints a namespace as manifests, or a prefix as JSON. */
final class ExportCommand {
    private ExportCommand() {}

    static Command command() {
        return Binnacle.placeholder("export")
                .describes("""
                    Prints a namespace as YAML for kubectl create, without status, ids and what controllers make,
                    or a prefix as JSON for binnacle import. Standard error names each key that is left out.\
                    """)
                .example("""
                    binnacle export --snapshot night.db.gz --namespace shop --show-secrets > shop.yaml
                    binnacle export --prefix /config/ > config.json\
                    """)
                .flags(
                        Flag.string("namespace", "this Kubernetes namespace"),
                        Flag.string("prefix", "the keys with this prefix"),
                        Flag.bool("show-secrets", "also export what looks like a secret"),
                        SourceFlags.AT)
                .flags(SourceFlags.flags())
                .exactly(0)
                .runs(ExportCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure {
        Query query = QueryFlags.read(call.flags());
        try (Source source = SourceFlags.openAt(call, query.prefix("prefix"), false)) {
            if (query.has("namespace")) new PrefixSearch(source).widen();
            Export.Listener names = (note, subject) -> call.err().line(note.label() + ": " + subject);
            Export export = Preparing.await(() -> new Export(source, query, call.out()::print, names));
            WriteCommands.warnOfSnapshots(call, source, export.revision());
            ExportContract.Exported done = export.write();
            call.out().flush();
            call.err().line("Exported from " + WriteCommands.describe(done.shown(), source) + ": " + done.count());
            done.notes().forEach((note, count) -> call.err().line(note + ": " + count));
            done.warnings().forEach(warning -> call.err().line("Warning: " + warning));
            if (!query.flag("reveal"))
                call.err().line("Only what looks like a secret is left out. The file may hold others.");
            if (done.failed() > 0)
                throw CommandFailure.of(1, "the file lacks what is named as not exported: use put-back for that");
        } catch (IOException failure) {
            throw CommandFailure.of(1, Log.describe(failure));
        }
    }
}
