package io.binnacle.etcdbrctl.backup;

import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.etcdbrctl.source.Source;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses among the configured members: a follower if there is one, and not the one that just failed. Not thread-safe.
 */
final class Members {
    private final Source source;

    /** The one that failed last comes last. */
    private final List<String> urls;

    private String chosen = "";
    private String shunned = "";

    Members(Source source) {
        this.source = source;
        this.urls = new ArrayList<>(source.endpoints());
    }

    MemberConnection open() throws IOException, InterruptedException {
        chosen = hasChoice() ? best() : urls.getFirst();
        shunned = "";
        return source.open(chosen);
    }

    boolean hasChoice() {
        return urls.size() > 1;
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
            Source.Role role = source.role(url);
            if (role == Source.Role.FOLLOWER) return url;
            if (role == Source.Role.LEADER) leader = url;
        }
        return leader == null ? urls.getFirst() : leader;
    }
}
