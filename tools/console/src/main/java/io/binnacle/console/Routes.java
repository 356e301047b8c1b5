package io.binnacle.console;

import io.binnacle.base.Bytes;
import io.binnacle.base.Release;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.command.Invocation;
import io.binnacle.console.api.Heat;
import io.binnacle.console.api.Leases;
import io.binnacle.console.api.Pairs;
import io.binnacle.console.api.Search;
import io.binnacle.console.api.TimeTravel;
import io.binnacle.console.api.Tree;
import io.binnacle.console.api.Undo;
import io.binnacle.console.api.Usage;
import io.binnacle.console.api.Users;
import io.binnacle.console.cluster.Observer;
import io.binnacle.console.cluster.Overview;
import io.binnacle.console.cluster.Traffic;
import io.binnacle.console.kubernetes.Comparison;
import io.binnacle.console.kubernetes.KeyDiff;
import io.binnacle.console.kubernetes.KeyHistory;
import io.binnacle.console.kubernetes.PodLife;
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

/** The one list of what the pages can ask. {@code api.ts} of the pages describes each route. */
final class Routes implements Closeable {
    private final Source source;
    private final boolean writable;
    private final String about;
    private final Log log;
    private final Observer observer;
    private final Undo undo;

    Routes(Source source, boolean demo, boolean writable, boolean decrypts, Invocation call) {
        this.source = source;
        this.writable = writable;
        Backups backups = source.backups();
        about = new JsonWriter(new StringBuilder())
                .open('{')
                .field("version", Release.running())
                .field("source", demo ? "demo" : source.connection() == null ? "snapshot" : "cluster")
                .field("name", source.name())
                .field("backups", backups == null ? null : backups.location())
                .field("writable", writable)
                .field("decrypts", decrypts)
                .field("kubernetesPrefix", Keys.text(Bytes.utf8(source.decoder().prefix())))
                .close('}')
                .toString();
        log = Log.of(call);
        observer = new Observer(source, call.console(), log);
        undo = new Undo(source, log);
    }

    Map<String, Route> table() {
        Pairs pairs = new Pairs(source, log);
        TimeTravel travel = new TimeTravel(source);
        Map<String, Route> routes = new HashMap<>();
        routes.put("GET /api/about", Route.json(_ -> about));
        routes.put("GET /api/cluster", Route.json(new Overview(source, observer)));
        routes.put("GET /api/series", Route.json(_ -> observer.series()));
        routes.put("GET /api/load", Route.json(new Traffic(observer)));
        routes.put("GET /api/tree", Route.json(new Tree(source)));
        routes.put("GET /api/key", Route.json(pairs::get));
        routes.put("GET /api/search", new Search(source));
        routes.put("GET /api/changes", Route.json(travel::changes));
        routes.put("GET /api/leases", Route.json(new Leases(source)));
        routes.put("GET /api/access", Route.json(new Users(source)));
        routes.put("GET /api/history", Route.json(new KeyHistory(source)::answer));
        routes.put("GET /api/diff", Route.json(new KeyDiff(source)::answer));
        routes.put("GET /api/life", Route.json(new PodLife(source)::answer));
        routes.put("GET /api/compare", Route.json(new Comparison(source)::answer));
        routes.put("GET /api/timeline", Route.json(travel::timeline));
        routes.put("GET /api/moment", Route.json(travel::moment));
        routes.put("GET /api/usage", Route.json(new Usage(source)));
        routes.put("GET /api/heat", Route.json(new Heat(source)));
        routes.put("POST /api/undo/plan", Route.json(undo::plan));
        routes.put("POST /api/undo/apply", writing(undo::apply));
        routes.put("POST /api/put", writing(pairs::put));
        routes.put("POST /api/delete", writing(pairs::delete));
        return routes;
    }

    private Route writing(Route.Answer answer) {
        return Route.json(query -> {
            if (writable) return answer.answer(query);
            throw new Problem(Problem.Kind.FORBIDDEN, "this console is read-only: start it with --allow-writes");
        });
    }

    @Override
    public void close() throws IOException {
        observer.close();
        undo.close();
    }
}
