package io.binnacle.console;

import io.binnacle.base.Release;
import io.binnacle.base.Threads;
import io.binnacle.cli.status.PastedFlags;
import io.binnacle.command.Invocation;
import io.binnacle.console.api.AccessRoute;
import io.binnacle.console.api.AuthorRoute;
import io.binnacle.console.api.BulkRoutes;
import io.binnacle.console.api.ChangesRoute;
import io.binnacle.console.api.HeatRoute;
import io.binnacle.console.api.KeyRoutes;
import io.binnacle.console.api.LeasesRoute;
import io.binnacle.console.api.Plans;
import io.binnacle.console.api.PreviewRoute;
import io.binnacle.console.api.SearchRoute;
import io.binnacle.console.api.TimelineRoutes;
import io.binnacle.console.api.TreeRoute;
import io.binnacle.console.api.UndoRoutes;
import io.binnacle.console.api.UsageRoute;
import io.binnacle.console.cluster.ClusterMonitor;
import io.binnacle.console.cluster.ClusterRoute;
import io.binnacle.console.cluster.LoadRoute;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.contract.ContractJson;
import io.binnacle.console.export.Export;
import io.binnacle.console.kubernetes.CompareRoute;
import io.binnacle.console.kubernetes.DiffRoute;
import io.binnacle.console.kubernetes.HistoryRoute;
import io.binnacle.console.kubernetes.ObjectRoutes;
import io.binnacle.console.kubernetes.PodLifeRoute;
import io.binnacle.console.source.Backups;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Route;
import io.binnacle.toolkit.cli.Log;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The one list of what the pages can ask. {@code routes.ts} of the pages describes each route. */
final class Routes implements Closeable {
    private final Source source;
    private final boolean writable;
    private final boolean reveals;
    private final Supplier<Contract.About> about;
    private final Log log;
    private final ClusterMonitor monitor;
    private final PastedFlags pasted;
    private final Plans plans;
    private final List<Path> auditLogs;
    private final UndoRoutes undo;

    Routes(Source source, boolean demo, boolean writable, Invocation call, Log log) {
        this.source = source;
        this.writable = writable;
        reveals = !call.flags().bool("no-reveal");
        Backups backups = source.backups();
        about = () -> new Contract.About(
                Release.running().toString(),
                demo ? "demo" : source.connection() == null ? "snapshot" : "cluster",
                source.name(),
                backups == null ? null : backups.location(),
                writable,
                reveals,
                call.flags().given("encryption-config"),
                source.decoder().prefixes().bytes().getFirst(),
                source.decoder().prefixes().bytes(),
                source.prefix());
        this.log = log;
        auditLogs = call.flags().strings(AuthorRoute.FLAG.name()).stream()
                .map(call.console()::file)
                .toList();
        monitor = new ClusterMonitor(source, log);
        pasted = demo ? new PastedFlags(source.name()) : new PastedFlags(call);
        plans = new Plans(source, log, pasted, (_, _) -> {});
        undo = new UndoRoutes(
                source,
                plans,
                (query, when) -> writable ? null : WriteCommands.line(call, source.prefix(), query, when));
    }

    /** Begins what the first page would wait for: a look at the members, and the classes that write JSON. */
    void prepare() throws Problem {
        if (source.connection() != null) monitor.prepare();
        Threads.platform("prepare", log::error).daemon().start(() -> ContractJson.of(about.get()));
    }

    Map<String, Route> table() {
        KeyRoutes pairs = new KeyRoutes(source, log);
        TimelineRoutes travel = new TimelineRoutes(source);
        ObjectRoutes objects = new ObjectRoutes(source);
        BulkRoutes bulk = new BulkRoutes(source, plans);
        Map<String, Route> routes = new HashMap<>();
        routes.put("GET /api/about", Route.json(_ -> about.get()));
        routes.put("GET /api/cluster", Route.json(new ClusterRoute(source, monitor, pasted)::answer));
        routes.put("GET /api/series", Route.json(_ -> monitor.series()));
        routes.put("GET /api/load", Route.json(new LoadRoute(monitor)::answer));
        routes.put("GET /api/tree", Route.json(new TreeRoute(source)::answer));
        routes.put("GET /api/previews", Route.json(new PreviewRoute(source)::answer));
        routes.put("GET /api/key", Route.json(revealing(pairs::get)));
        routes.put("GET /api/search", new SearchRoute(source));
        routes.put("GET /api/changes", Route.json(new ChangesRoute(source)::answer));
        routes.put("GET /api/leases", Route.json(new LeasesRoute(source)::answer));
        routes.put("GET /api/access", Route.json(new AccessRoute(source)::answer));
        routes.put("GET /api/history", Route.json(new HistoryRoute(source)::answer));
        routes.put("GET /api/authors", Route.json(new AuthorRoute(auditLogs)::answer));
        routes.put("GET /api/diff", Route.json(revealing(new DiffRoute(source)::answer)));
        routes.put("GET /api/life", Route.json(new PodLifeRoute(source)::answer));
        routes.put("GET /api/compare", Route.json(new CompareRoute(source)::answer));
        routes.put("GET /api/timeline", Route.json(travel::timeline));
        routes.put("GET /api/moment", Route.json(travel::moment));
        routes.put("GET /api/usage", Route.json(new UsageRoute(source)::answer));
        routes.put("GET /api/heat", Route.json(new HeatRoute(source)::answer));
        routes.put("POST /api/undo/plan", Route.json(undo::plan));
        routes.put("POST /api/undo/apply", writing(plans::apply));
        routes.put("POST /api/put", writing(pairs::put));
        routes.put("POST /api/delete", writing(pairs::delete));
        routes.put("POST /api/bulk/plan", writing(bulk::plan));
        routes.put("POST /api/bulk/diff", writing(revealing(bulk::diff)));
        routes.put("POST /api/revoke", writing(query -> new LeasesRoute(source).revoke(query, log)));
        routes.put("GET /api/export", Route.json(revealing(query -> Export.download(source, query))));
        routes.put("GET /api/kinds", Route.json(objects::kinds));
        routes.put("GET /api/objects", Route.json(objects::table));
        routes.replaceAll((_, route) -> withinPrefix(route));
        return routes;
    }

    private Route withinPrefix(Route route) {
        return (query, reply) -> {
            if (!query.text("key").isEmpty()) source.checkVisible(query.key("key"));
            route.serve(query, reply);
        };
    }

    private Route.Answer revealing(Route.Answer answer) {
        return query -> {
            if (!query.flag("reveal")) return answer.answer(query);
            if (!reveals) throw new Problem(Problem.Kind.FORBIDDEN, "this console was started with --no-reveal");
            Record revealed = answer.answer(query);
            for (String subject : List.of("key", "prefix", "namespace")) {
                if (query.has(subject))
                    log.info("revealed " + (subject.equals("key") ? "" : subject + " ")
                            + Keys.text(query.prefix(subject)));
            }
            return revealed;
        };
    }

    private Route writing(Route.Answer answer) {
        return Route.json(query -> {
            if (writable) return answer.answer(query);
            throw new Problem(Problem.Kind.FORBIDDEN, "this console is read-only: start it with --allow-writes");
        });
    }

    @Override
    public void close() throws IOException {
        monitor.close();
        plans.close();
    }
}
