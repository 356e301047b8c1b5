package io.binnacle.console;

import io.binnacle.base.Bytes;
import io.binnacle.base.Release;
import io.binnacle.console.api.AccessRoute;
import io.binnacle.console.api.HeatRoute;
import io.binnacle.console.api.KeyRoutes;
import io.binnacle.console.api.LeasesRoute;
import io.binnacle.console.api.SearchRoute;
import io.binnacle.console.api.TimelineRoutes;
import io.binnacle.console.api.TreeRoute;
import io.binnacle.console.api.UndoRoutes;
import io.binnacle.console.api.UsageRoute;
import io.binnacle.console.cluster.ClusterMonitor;
import io.binnacle.console.cluster.ClusterRoute;
import io.binnacle.console.cluster.LoadRoute;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.kubernetes.CompareRoute;
import io.binnacle.console.kubernetes.DiffRoute;
import io.binnacle.console.kubernetes.HistoryRoute;
import io.binnacle.console.kubernetes.PodLifeRoute;
import io.binnacle.console.source.Backups;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Route;
import io.binnacle.toolkit.cli.Log;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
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
    private final UndoRoutes undo;

    Routes(Source source, boolean demo, boolean writable, boolean reveals, boolean decrypts, Log log) {
        this.source = source;
        this.writable = writable;
        this.reveals = reveals;
        Backups backups = source.backups();
        about = () -> new Contract.About(
                Release.running().toString(),
                demo ? "demo" : source.connection() == null ? "snapshot" : "cluster",
                source.name(),
                backups == null ? null : backups.location(),
                writable,
                reveals,
                decrypts,
                Bytes.utf8(source.decoder().prefix()),
                source.prefix());
        this.log = log;
        monitor = new ClusterMonitor(source, log);
        undo = new UndoRoutes(source, log);
    }

    Map<String, Route> table() {
        KeyRoutes pairs = new KeyRoutes(source, log);
        TimelineRoutes travel = new TimelineRoutes(source);
        Map<String, Route> routes = new HashMap<>();
        routes.put("GET /api/about", Route.json(_ -> about.get()));
        routes.put("GET /api/cluster", Route.json(new ClusterRoute(source, monitor)));
        routes.put("GET /api/series", Route.json(_ -> monitor.series()));
        routes.put("GET /api/load", Route.json(new LoadRoute(monitor)));
        routes.put("GET /api/tree", Route.json(new TreeRoute(source)));
        routes.put("GET /api/key", revealing(pairs::get));
        routes.put("GET /api/search", new SearchRoute(source));
        routes.put("GET /api/changes", Route.json(travel::changes));
        routes.put("GET /api/leases", Route.json(new LeasesRoute(source)));
        routes.put("GET /api/access", Route.json(new AccessRoute(source)));
        routes.put("GET /api/history", Route.json(new HistoryRoute(source)::answer));
        routes.put("GET /api/diff", revealing(new DiffRoute(source)::answer));
        routes.put("GET /api/life", Route.json(new PodLifeRoute(source)::answer));
        routes.put("GET /api/compare", Route.json(new CompareRoute(source)::answer));
        routes.put("GET /api/timeline", Route.json(travel::timeline));
        routes.put("GET /api/moment", Route.json(travel::moment));
        routes.put("GET /api/usage", Route.json(new UsageRoute(source)));
        routes.put("GET /api/heat", Route.json(new HeatRoute(source)));
        routes.put("POST /api/undo/plan", Route.json(undo::plan));
        routes.put("POST /api/undo/apply", writing(undo::apply));
        routes.put("POST /api/put", writing(pairs::put));
        routes.put("POST /api/delete", writing(pairs::delete));
        return routes;
    }

    private Route revealing(Route.Answer answer) {
        return Route.json(query -> {
            if (!query.flag("reveal")) return answer.answer(query);
            if (!reveals) throw new Problem(Problem.Kind.FORBIDDEN, "this console was started with --no-reveal");
            Record revealed = answer.answer(query);
            log.info("revealed " + Keys.text(query.key("key")));
            return revealed;
        });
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
        undo.close();
    }
}
