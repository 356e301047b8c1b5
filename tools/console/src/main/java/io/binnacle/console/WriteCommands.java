package io.binnacle.console;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.ReportText;
import io.binnacle.cli.Binnacle;
import io.binnacle.cli.status.PastedFlags;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.console.api.BulkRoutes;
import io.binnacle.console.api.Plans;
import io.binnacle.console.api.UndoRoutes;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.contract.PlanContract;
import io.binnacle.console.export.KeysJson;
import io.binnacle.console.kubernetes.DiffRoute;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.PrefixSearch;
import io.binnacle.console.source.Preparing;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.SnapshotCatalog;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.toolkit.cli.Confirmation;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.Approval;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.Omission;
import io.binnacle.toolkit.restore.PutBack;
import io.binnacle.toolkit.restore.Revisions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code put-back} and {@code import}: print a plan of the console, ask, and apply it. */
final class WriteCommands {
    private static final List<String> REPEATED = List.of(
            "snapshot",
            "store",
            "store-folder",
            "storage-provider",
            "store-container",
            "store-prefix",
            "store-endpoint-override",
            "store-cacert",
            "store-login",
            "encryption-config",
            "kubernetes-prefix");

    private WriteCommands() {}

    static Command putBack() {
        return common(Binnacle.placeholder("put-back"))
                .describes("""
                    Shows how a key, a prefix or a namespace differs from the past, asks, and writes the old values.
                    Without --at, the past is the newest snapshot that has it. A key that changes meanwhile is left alone.
                    A namespace or a deletion gets back only the keys that are missing.
                    Objects that return with their owners wait until kube-controller-manager has stopped.
                    Exits with 1 if a key that you named or that the same request deleted, or a volume, stays lost.\
                    """)
                .example("binnacle put-back --endpoints 10.0.0.1:2379 --snapshot night.db.gz --namespace shop")
                .flags(
                        Flag.string("etcd-key", "this key"),
                        Flag.string("prefix", "the keys with this prefix"),
                        Flag.string("namespace", "this Kubernetes namespace and its objects"),
                        SourceFlags.AT,
                        Revisions.DELETION,
                        Flag.string("undo", "reverse the changes of these revisions, such as 12-15,17"),
                        Approval.OVERWRITE.flag(),
                        Approval.REPLACE_RECREATED.flag(),
                        Approval.DELETE_NEWER.flag(),
                        Approval.WHILE_CONTROLLERS_RUN.flag(),
                        Approval.WITH_LEASED.flag(),
                        Flag.of(FlagType.STRINGS, "without-kind", "", "leave out these kinds, such as pods"))
                .exactly(0)
                .runs(WriteCommands::runPutBack);
    }

    static Command importing() {
        return common(Binnacle.placeholder("import")).describes("""
            Shows how the keys in a file of binnacle export or etcdctl get -w json differ from the cluster's,
            asks, and writes them. The file - is standard input, and needs --yes or --dry-run.\
            """).exactly(1).runs(WriteCommands::runImport);
    }

    private static Command common(Command command) {
        return command.flags(SourceFlags.flags())
                .flags(
                        Approval.ONLY_MISSING.flag(),
                        Approval.WITH_HELD.flag(),
                        Flag.bool("show-diff", "print the lines that differ, with secrets masked"),
                        Flag.of(FlagType.STRINGS, "without-key", "", "leave out these keys"),
                        Flag.bool("force", "write although the plan names a danger"),
                        Flag.bool("dry-run", "only show the differences"),
                        Flag.bool("yes", "write without asking").letter('y'));
    }

    /**
     * The command that makes the same plan as a page of this console. Null if no argument can hold the key, or if the
     * console's prefix has narrowed the plan.
     */
    static @Nullable String line(Invocation console, Bytes prefix, Query query, String when) throws Problem {
        if (!QueryFlags.canWrite(query) || !subject(console, query).startsWith(prefix)) return null;
        Stream<String> source = REPEATED.stream()
                .filter(console.flags()::given)
                .map(name ->
                        "--" + name + "=" + ReportText.forShell(console.flags().string(name)));
        return new PastedFlags(console)
                .apply(Stream.concat(source, QueryFlags.write(query).stream())
                        .collect(Collectors.joining(" ", "binnacle put-back ", " " + when)));
    }

    /** What all keys of a plan begin with. */
    private static Bytes subject(Invocation call, Query query) throws Problem {
        if (query.has("namespace"))
            return Bytes.utf8(KeySelection.kubernetes(call.flags()).main());
        return query.prefix(query.has("key") ? "key" : "prefix");
    }

    private static void runPutBack(Invocation call) throws CommandFailure, InterruptedException {
        Query query = QueryFlags.read(call.flags());
        long subjects =
                Stream.of("key", "prefix", "namespace").filter(query::has).count();
        if (subjects > 1 || (subjects == 0 && !query.has("undo") && !query.has("deletion")))
            throw CommandFailure.of(1, "give one of --etcd-key, --prefix and --namespace");
        long whens = QueryFlags.WHENS.stream().filter(query::has).count();
        if (whens > 1) throw CommandFailure.of(1, "give only one of --at, --deletion and --undo");
        if (whens == 0 && !query.flag("fromSnapshot")) throw CommandFailure.of(1, "say from when: --snapshot or --at");
        try (Source source = SourceFlags.openAt(call, subjects == 0 ? null : subject(call, query), true);
                Plans plans = new Plans(source, Log.of(call), new PastedFlags(call), (plan, writes) -> {
                    printHead(call, plan);
                    call.out().line("Back to " + describe(plan.shown(), source));
                    print(call, source, writes);
                })) {
            if (query.has("namespace")) new PrefixSearch(source).widen();
            new PrefixSearch(source).learn();
            if (query.has("deletion") || query.has("undo")) {
                if (subjects > 0) source.widen(); // to see what else the same requests deleted
                source.follow();
            }
            PlanContract.UndoPlan plan =
                    Preparing.await(() -> new UndoRoutes(source, plans, (_, _) -> null).plan(query));
            apply(call, source, plans, plan);
        } catch (IOException failure) {
            throw CommandFailure.of(1, Log.describe(failure));
        }
    }

    private static void runImport(Invocation call) throws CommandFailure, InterruptedException {
        Query query = QueryFlags.read(call.flags());
        String name = call.arguments().getFirst();
        try (InputStream file = name.equals("-")
                        ? null
                        : Files.newInputStream(call.console().file(name));
                Source source = SourceFlags.open(call, null, true, false);
                Plans plans = new Plans(source, Log.of(call), new PastedFlags(call), (plan, writes) -> {
                    printHead(call, plan);
                    print(call, source, writes);
                })) {
            new PrefixSearch(source).learn();
            PlanContract.UndoPlan plan = new BulkRoutes(source, plans)
                    .plan(KeysJson.read(file == null ? call.console().in() : file), query);
            apply(call, source, plans, plan);
        } catch (IOException failure) {
            throw CommandFailure.of(1, Log.describe(failure));
        }
    }

    /** Says which snapshots are left out, and whether that of a revision may be of another history. */
    static void warnOfSnapshots(Invocation call, Source source, long revision) throws IOException {
        source.snapshots().known().someFaults().forEach(call.err()::line);
        String doubt = source.doubt(revision);
        if (!doubt.isEmpty()) call.err().line("Warning: " + doubt);
    }

    static String describe(RevisionView.Shown shown, Source source) {
        SnapshotCatalog.Saved saved = source.snapshots().holding(shown.revision());
        return "revision " + shown.revision()
                + (shown.time() == null ? "" : " of about " + shown.time().truncatedTo(ChronoUnit.SECONDS))
                + (saved == null ? "" : ", as in " + saved.name());
    }

    private static void printHead(Invocation call, PlanContract.UndoPlan plan) {
        call.out().line(plan.sentence());
        if (!plan.byKind().isEmpty()) call.out().line(plan.byKind());
        call.out().flush();
        Stream.concat(Stream.ofNullable(plan.danger()), Stream.concat(plan.losses().stream(), plan.warnings().stream()))
                .forEach(warning -> call.err().line("Warning: " + warning));
        call.err().flush();
    }

    private static void print(Invocation call, Source source, PutBack writes) throws IOException {
        writes.each((one, omission) -> {
            String key = Keys.text(one.key());
            call.out()
                    .line(
                            omission == null
                                    ? ReportText.of(one.kind()) + "\t" + key
                                    : "omitted\t" + key + "\t" + omission.text());
            if (omission == null && call.flags().bool("show-diff"))
                print(call, new DiffRoute(source).between(one.from(), one.to(), new Query(Map.of("key", key))));
        });
    }

    private static void print(Invocation call, Contract.Diff diff) {
        diff.hunks().forEach(hunk -> hunk.lines().forEach(line -> call.out().line("    " + line.op() + line.text())));
        if (diff.truncated()) call.out().line("    (too long to compare in full)");
    }

    private static void apply(Invocation call, Source source, Plans plans, PlanContract.UndoPlan plan)
            throws IOException, CommandFailure, InterruptedException {
        FlagValues flags = call.flags();
        Contract.Counts counts = plan.counts();
        call.out()
                .line("%d to add, %d to overwrite, %d to delete; %d unchanged, %d newer and kept, %d omitted"
                        .formatted(
                                counts.added(),
                                counts.changed(),
                                counts.removed(),
                                plan.unchanged(),
                                plan.newerKept(),
                                plan.choices().omitted()))
                .flush();

        if (flags.bool("dry-run")) return;
        boolean refused = plan.choices().omittedKeys().stream().anyMatch(row -> row.omission() == Omission.UNREADABLE);
        if (plan.id() == null && refused) throw CommandFailure.of(1, "nothing was written: " + plan.danger());
        if (plan.id() != null) write(call, source, plans, plan, plan.id());
        PutBack.checkWhole(plan.shortfall(), plan.losses());
    }

    private static void write(Invocation call, Source source, Plans plans, PlanContract.UndoPlan plan, String id)
            throws IOException, CommandFailure, InterruptedException {
        FlagValues flags = call.flags();
        if (plan.danger() != null && !flags.bool("force"))
            throw CommandFailure.of(1, "nothing was written: " + plan.danger() + ". Heed that, or add --force");
        if (!flags.bool("yes")) Confirmation.require(call, "Write this to " + source.name() + "?");
        Query confirmed = new Query(Map.of("id", id, "force", "true"));
        plans.awaitControllers(confirmed);
        PlanContract.UndoResult result = plans.apply(confirmed);
        result.skips().forEach(skip -> call.out().line("skipped\t" + Keys.text(skip.key()) + "\t" + skip.reason()));
        call.out().line(result.written() + " written, " + result.skipped() + " skipped");
        if (result.skipped() > 0)
            throw CommandFailure.of(1, "some keys were skipped: run the command again to see their new state");
    }
}
