package io.binnacle.etcdbrctl.backup;

import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.etcdbrctl.cluster.Calls;
import io.binnacle.etcdbrctl.cluster.Cluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Chooses among the configured members: a follower if there is one, and not the one that just failed. Not thread-safe.
 */
final class Members {
    private static final long STATUS_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    private enum Role {
        FOLLOWER,
        LEADER,
        UNFIT
    }

    private final Cluster cluster;
    /** The one that failed last comes last. */
    private final List<String> urls;

    private String chosen = "";
    private String shunned = "";

    Members(Cluster cluster) {
        this.cluster = cluster;
        this.urls = new ArrayList<>(cluster.endpoints());
    }

    Member open() throws IOException, InterruptedException {
        chosen = urls.size() == 1 ? urls.getFirst() : best();
        shunned = "";
        return Member.open(cluster.at(chosen));
    }

    /** Makes the next choice avoid the member that was opened last. */
    void failed() {
        shunned = chosen;
        if (urls.remove(chosen)) urls.add(chosen);
    }

    private String best() throws InterruptedException {
        String leader = null;
        for (String url : urls) {
            if (leader != null && url.equals(shunned)) continue;
            Role role = role(url);
            if (role == Role.FOLLOWER) return url;
            if (role == Role.LEADER) leader = url;
        }
        return leader == null ? urls.getFirst() : leader;
    }

    private Role role(String url) throws InterruptedException {
        try {
            StatusResponse status = new Calls(cluster, List.of(url), STATUS_NANOS_MAX).status();
            if (status.getIsLearner() || status.getLeader() == 0) return Role.UNFIT;
            return status.getLeader() == status.getHeader().getMemberId() ? Role.LEADER : Role.FOLLOWER;
        } catch (IOException e) {
            return Role.UNFIT; // if all are, opening the first one tells why
        }
    }
}
