package io.binnacle.etcdbrctl.sidecar;

import io.binnacle.base.Bytes;
import io.binnacle.command.Console;
import io.binnacle.etcdbrctl.initialize.EtcdConfig;
import io.binnacle.etcdbrctl.initialize.OwnMembership;
import io.binnacle.etcdbrctl.report.Metric;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cluster.ClusterConnection;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.WebClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

/** Promotes the member if it is a learner, and corrects its peer URLs once after the start. Owned by one thread. */
final class MemberDuties {
    private final Console console;
    private final ServerSettings settings;
    private final ClusterConnection cluster;
    private final OwnMembership membership;
    private final LeaderBackup leadership;
    private final Monitor monitor;

    private boolean urlsChecked;
    private boolean restartDue;
    private String lastComplaint = "";

    MemberDuties(
            Console console,
            ServerSettings settings,
            ClusterConnection cluster,
            OwnMembership membership,
            LeaderBackup leadership,
            Monitor monitor) {
        this.console = console;
        this.settings = settings;
        this.cluster = cluster;
        this.membership = membership;
        this.leadership = leadership;
        this.monitor = monitor;
    }

    void step() throws InterruptedException {
        try {
            EtcdConfig config = EtcdConfig.read(console);
            monitor.metrics().set(Metric.CLUSTER_SIZE, config.size());
            if (membership.isJoining() || leadership.isLearner()) {
                membership.promote(config);
            } else if (leadership.status() != null && !urlsChecked) {
                restartDue = membership.updatePeerUrls(config) && settings.wrapperPort() != 0;
                urlsChecked = true;
            }
            if (restartDue) restart();
            lastComplaint = "";
        } catch (IOException e) {
            String complaint = Log.describe(e);
            if (!complaint.equals(lastComplaint)) monitor.log().warn("cannot update the membership yet: " + complaint);
            lastComplaint = complaint;
        }
        Thread.sleep(settings.pollPeriod());
    }

    private void restart() throws IOException, InterruptedException {
        URI member = WebClient.url(cluster.endpoints().getFirst(), "with --use-etcd-wrapper, the endpoint");
        URI stop = URI.create(member.getScheme() + "://" + member.getHost() + ":" + settings.wrapperPort() + "/stop");
        try (WebClient client = new WebClient(settings.outgoing())) {
            Response response = client.send("POST", stop, Map.of(), Bytes.EMPTY, Duration.ofNanos(cluster.callNanos()));
            if (!response.succeeded()) throw new IOException(stop + " responded with status " + response.status());
        }
        restartDue = false;
        monitor.log().info("Asked etcd-wrapper to restart the member");
    }
}
