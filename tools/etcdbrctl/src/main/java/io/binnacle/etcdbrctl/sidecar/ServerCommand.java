package io.binnacle.etcdbrctl.sidecar;

import io.binnacle.archive.Archive;
import io.binnacle.base.json.JsonObject;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.backup.Backups;
import io.binnacle.etcdbrctl.defrag.Defragmenter;
import io.binnacle.etcdbrctl.initialize.EtcdConfig;
import io.binnacle.etcdbrctl.initialize.Initializer;
import io.binnacle.etcdbrctl.initialize.OwnMembership;
import io.binnacle.etcdbrctl.kubernetes.SnapshotLeases;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.etcdbrctl.report.Worker;
import io.binnacle.etcdbrctl.sidecar.ApiAccess.Purpose;
import io.binnacle.etcdbrctl.snapshot.BackupFlags;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cluster.ClusterConnection;
import io.binnacle.toolkit.cluster.ClusterFlags;
import io.binnacle.toolkit.store.StoreFlags;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code etcdbrctl server}: prepares a member's starts, and takes the backups while that member leads. */
public final class ServerCommand {
    private ServerCommand() {}

    public static Command command() {
        return new Command("server", "Run beside a member: prepare its starts, and take backups while it leads")
                .describes("""
                    Runs beside a member, prepares its starts over HTTP, and takes backups while it leads.

                    ETCD_CONF names the etcd configuration file. In Kubernetes, also set POD_NAME and POD_NAMESPACE.\
                    """)
                .flags(ConfigFile.FLAG)
                .flags(ServerSettings.flags())
                .flags(ApiAccess.flags())
                .flags(BackupFlags.flags())
                .flags(Initializer.flags())
                .flags(Defragmenter.flags())
                .flags(SnapshotLeases.flags())
                .flags(LeaseRenewal.flags())
                .flags(Monitor.flags())
                .runs(ServerCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure {
        ConfigFile.apply(call);
        ServerSettings settings = ServerSettings.read(call);
        boolean hasStore = StoreFlags.PRIMARY.read(call.flags(), call.console()).isConfigured();
        try (Monitor monitor = Monitor.open(call);
                Backups backups = hasStore ? BackupFlags.open(call) : null) {
            if (!hasStore) {
                monitor.log().warn("No snapstore storage provider configured. Will not start backup schedule.");
            }
            serve(call, settings, backups, monitor);
        } catch (IOException e) {
            throw CommandFailure.of(1, Log.describe(e));
        }
    }

    /** Checks the remaining flags, and serves until the thread is interrupted. Without a store there are no backups. */
    private static void serve(Invocation call, ServerSettings settings, @Nullable Backups backups, Monitor monitor)
            throws CommandFailure, IOException {
        ClusterConnection cluster = ClusterFlags.read(call);
        Archive archive = backups == null ? null : backups.archive();
        ClusterConnection member = cluster.at(cluster.endpoints().subList(0, 1), settings.pollNanos());
        var access = new ApiAccess(call);
        var defragmenter = new Defragmenter(call, cluster, monitor);
        var leases = new LeaseRenewal(call, EtcdConfig.read(call.console()), monitor);
        var membership = new OwnMembership(cluster, monitor);
        var initialization = new Initialization(new Initializer(call, archive, membership, monitor), monitor);
        var leadership = new LeaderBackup(member, settings.pollPeriod(), backups, leases, monitor);
        var duties = new MemberDuties(call.console(), settings, cluster, membership, leadership, monitor);
        var forwarder = new LeaderForwarder(cluster, settings, monitor.log());
        var snapshots = new SnapshotPaths(backups, leadership, forwarder, monitor.log());

        Map<String, WebServer.Handler> paths = new HashMap<>();
        paths.put("/healthz", _ -> health(leadership.isHealthy() && !initialization.inProgress()));
        paths.put("/metrics", _ -> monitor.metrics().page());
        paths.put("/config", access.guard(Purpose.STARTUP_QUERY, _ -> configuration(call, membership)));
        paths.put("/initialization/start", access.guard(Purpose.STARTUP_ACTION, initialization::start));
        paths.put("/initialization/status", access.guard(Purpose.STARTUP_QUERY, _ -> initialization.status()));
        paths.put("/restore/progress", access.guard(Purpose.STARTUP_QUERY, _ -> initialization.progress()));
        paths.put("/snapshot/full", access.guard(Purpose.ACTION, snapshots::full));
        paths.put("/snapshot/delta", access.guard(Purpose.ACTION, snapshots::delta));
        paths.put("/snapshot/latest", access.guard(Purpose.QUERY, snapshots::latest));
        if (settings.profiling()) {
            paths.put(ProfilePaths.PREFIX, access.guard(Purpose.QUERY, new ProfilePaths(call.line())));
        }

        try (leadership;
                var _ = WebServer.start(settings.address(), settings.tls(), paths, monitor.log());
                var _ = new Worker("initializer", monitor, initialization::step);
                var _ = new Worker("leadership", monitor, leadership::poll);
                var _ = new Worker("membership", monitor, duties::step);
                var _ = new Worker("leases", monitor, () -> leases.step(leadership.status(), settings.pollPeriod()));
                var _ = defragmenter.start(leadership::leads, () -> {})) {
            monitor.awaitStop();
        }
    }

    private static Response health(boolean healthy) {
        return Response.text(
                healthy ? 200 : 503, new JsonObject().put("health", healthy).toString());
    }

    private static Response configuration(Invocation call, OwnMembership membership)
            throws IOException, InterruptedException {
        return Response.of(200, "application/x-yaml", membership.configuration(EtcdConfig.read(call.console())));
    }
}
