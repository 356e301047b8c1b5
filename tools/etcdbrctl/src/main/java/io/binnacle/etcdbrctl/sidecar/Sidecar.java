package io.binnacle.etcdbrctl.sidecar;

import io.binnacle.archive.Archive;
import io.binnacle.base.json.JsonObject;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.backup.Backups;
import io.binnacle.etcdbrctl.cluster.Calls;
import io.binnacle.etcdbrctl.cluster.ClusterFlags;
import io.binnacle.etcdbrctl.defrag.Defragmenter;
import io.binnacle.etcdbrctl.initialize.EtcdConfig;
import io.binnacle.etcdbrctl.initialize.Initializer;
import io.binnacle.etcdbrctl.initialize.OwnMembership;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.etcdbrctl.report.Worker;
import io.binnacle.etcdbrctl.sidecar.ApiAccess.Purpose;
import io.binnacle.toolkit.cluster.ClusterConnection;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Wires the parts of the server together and runs them. */
final class Sidecar {
    private final Invocation call;
    private final ServerSettings settings;
    private final Monitor monitor;
    private final ApiAccess access;
    private final OwnMembership membership;
    private final Initialization initialization;
    private final LeaseRenewal leases;
    private final LeaderBackup leadership;
    private final MemberDuties duties;
    private final Defragmenter defragmenter;
    private final SnapshotPaths snapshots;

    /** Checks the remaining flags and starts nothing. There are no backups if no store is configured. */
    Sidecar(Invocation call, ServerSettings settings, @Nullable Backups backups, Monitor monitor)
            throws CommandFailure, IOException {
        this.call = call;
        this.settings = settings;
        this.monitor = monitor;
        ClusterConnection cluster = ClusterFlags.read(call);
        Archive archive = backups == null ? null : backups.archive();
        Calls member = new Calls(cluster, cluster.endpoints().subList(0, 1), settings.pollNanos());
        access = new ApiAccess(call);
        defragmenter = new Defragmenter(call, cluster, monitor);
        leases = new LeaseRenewal(call, EtcdConfig.read(call.console()), monitor);
        membership = new OwnMembership(cluster, monitor);
        initialization = new Initialization(new Initializer(call, archive, membership, monitor), monitor);
        leadership = new LeaderBackup(member, settings.pollPeriod(), backups, leases, monitor);
        duties = new MemberDuties(call.console(), settings, cluster, membership, leadership, monitor);
        snapshots = new SnapshotPaths(
                backups, leadership, new LeaderForwarder(cluster, settings, monitor.log()), monitor.log());
    }

    /** Serves until the thread is interrupted. */
    void run() throws CommandFailure, IOException {
        try (leadership;
                var _ = WebServer.start(settings.address(), settings.tls(), paths(), monitor.log());
                var _ = new Worker("initializer", monitor, initialization::step);
                var _ = new Worker("leadership", monitor, leadership::poll);
                var _ = new Worker("membership", monitor, duties::step);
                var _ = new Worker("leases", monitor, () -> leases.step(leadership.status(), settings.pollPeriod()));
                var _ = defragmenter.start(leadership::leads, () -> {})) {
            monitor.awaitStop();
        }
    }

    private Map<String, WebServer.Handler> paths() {
        Map<String, WebServer.Handler> paths = new HashMap<>();
        paths.put("/healthz", _ -> health());
        paths.put("/metrics", _ -> monitor.metrics().page());
        paths.put("/config", access.guard(Purpose.STARTUP_QUERY, _ -> configuration()));
        paths.put("/initialization/start", access.guard(Purpose.STARTUP_ACTION, initialization::start));
        paths.put("/initialization/status", access.guard(Purpose.STARTUP_QUERY, _ -> initialization.status()));
        paths.put("/restore/progress", access.guard(Purpose.STARTUP_QUERY, _ -> initialization.progress()));
        paths.put("/snapshot/full", access.guard(Purpose.ACTION, snapshots::full));
        paths.put("/snapshot/delta", access.guard(Purpose.ACTION, snapshots::delta));
        paths.put("/snapshot/latest", access.guard(Purpose.QUERY, snapshots::latest));
        if (settings.profiling()) {
            paths.put(ProfilePaths.PREFIX, access.guard(Purpose.QUERY, new ProfilePaths(call.line())));
        }
        return paths;
    }

    private Response health() {
        boolean healthy = leadership.isHealthy() && !initialization.inProgress();
        return Response.text(
                healthy ? 200 : 503, new JsonObject().put("health", healthy).toString());
    }

    private Response configuration() throws IOException, InterruptedException {
        return Response.of(200, "application/x-yaml", membership.configuration(EtcdConfig.read(call.console())));
    }
}
