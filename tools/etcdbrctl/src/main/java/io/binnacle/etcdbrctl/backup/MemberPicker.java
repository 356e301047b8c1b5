package io.binnacle.etcdbrctl.backup;

import io.binnacle.etcdbrctl.source.BackupSource;
import io.binnacle.etcdbrctl.source.MemberConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Chooses among the configured members: a follower if there is one, and not the one that just failed. Not thread-safe.
 */
final class MemberPicker {
    private final BackupSource source;

    /** The one that failed last comes last. */
    private final List<String> urls;

    private String chosen = "";
    private String lastFailed = "";

    MemberPicker(BackupSource source) {
        this.source = source;
        this.urls = new ArrayList<>(source.endpoints());
    }

    MemberConnection open() throws IOException, InterruptedException {
        chosen = hasChoice() ? best() : urls.getFirst();
        lastFailed = "";
        return source.open(chosen);
    }

    boolean hasChoice() {
        return urls.size() > 1;
    }

    /** Makes the next choice avoid the member that was opened last. */
    void failed() {
        lastFailed = chosen;
        if (urls.remove(chosen)) urls.add(chosen);
    }

    private String best() throws InterruptedException {
        String leader = null;
        for (String url : urls) {
            if (leader != null && url.equals(lastFailed)) continue;
            BackupSource.Role role = source.role(url);
            if (role == BackupSource.Role.FOLLOWER) return url;
            if (role == BackupSource.Role.LEADER) leader = url;
        }
        return leader == null ? urls.getFirst() : leader;
    }
}
