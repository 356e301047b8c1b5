package io.binnacle.embedded;

import io.binnacle.base.url.MemberUrl;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.rpc.HttpTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** How one member is started, each time. */
record MemberPlan(List<String> flags, ServerConfig config, boolean inMemory) {

    /** A member would wait for ever for a locked database, as etcd does. */
    void checkUnlocked() throws IOException {
        Path directory = config.directories().dataDir();
        if (!inMemory && Footprint.isInUse(directory, config.directories().walDir())) throw Footprint.inUse(directory);
    }

    /** Whether other members reach this one at the target. */
    boolean isAt(HttpTarget target) {
        for (String url : config.network().advertisePeerUrls()) {
            MemberUrl own = MemberUrl.again(url);
            boolean same = own.socketFile()
                    ? own.file().equals(target.host())
                    : own.host().equals(target.host()) && own.portNumber() == target.port();
            if (same) return true;
        }
        return false;
    }
}
