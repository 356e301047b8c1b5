package io.binnacle.etcd.config;

import io.binnacle.etcd.flags.Flags;

/**
 * What a process does only when it first opens its member. A setting that is meant for one start belongs here, where
 * no reopening can see it. A step that the member's files or its cluster show to be done, such as the first password,
 * does not: a reopening must finish it.
 *
 * @param createsMember whether a directory without a log makes it discover, found or join a cluster
 * @param checksPeers whether the peers' versions or hashes may refuse the start
 * @param defragMegabytes minimum reclaimable space for defragmenting; 0 to disable
 */
public record OneTimeSteps(boolean createsMember, boolean forceNewCluster, boolean checksPeers, long defragMegabytes) {

    static final OneTimeSteps NONE = new OneTimeSteps(false, false, false, 0);

    static OneTimeSteps of(Flags flags) {
        return new OneTimeSteps(
                true,
                flags.bool("force-new-cluster", false),
                true,
                flags.number("bootstrap-defrag-threshold-megabytes", 0));
    }
}
