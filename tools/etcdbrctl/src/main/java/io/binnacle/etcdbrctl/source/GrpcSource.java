package io.binnacle.etcdbrctl.source;

import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.toolkit.cluster.ClusterConnection;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A real cluster. */
public record GrpcSource(ClusterConnection cluster) implements BackupSource {
    private static final long STATUS_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    @Override
    public List<String> endpoints() {
        return cluster.endpoints();
    }

    @Override
    public Role role(String url) throws InterruptedException {
        try {
            StatusResponse status = cluster.at(List.of(url), STATUS_NANOS_MAX).status();
            if (status.getIsLearner() || status.getLeader() == 0) return Role.UNFIT;
            return status.getLeader() == status.getHeader().getMemberId() ? Role.LEADER : Role.FOLLOWER;
        } catch (IOException e) {
            return Role.UNFIT; // opening it tells why
        }
    }

    @Override
    public MemberConnection open(String url) throws IOException, InterruptedException {
        return GrpcMember.open(cluster.at(List.of(url)));
    }

    @Override
    public long callNanos() {
        return cluster.callNanos();
    }

    @Override
    public long snapshotNanos() {
        return cluster.snapshotLimit().nanos();
    }
}
