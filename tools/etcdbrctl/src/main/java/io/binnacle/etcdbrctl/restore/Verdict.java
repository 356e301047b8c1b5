package io.binnacle.etcdbrctl.restore;

import java.util.List;

/**
 * What a trial restore found.
 *
 * @param revision the revision it aimed at
 * @param hashRevision where its HashKV was compared with the live cluster's; 0 if no hash was recorded
 * @param faults what is wrong; these never name a key
 */
public record Verdict(long revision, long hashRevision, List<String> faults) {
    /** Whether the backup can be restored. */
    public boolean sound() {
        return faults.isEmpty();
    }

    /** Whether a hash of the live cluster was there to compare with. */
    public boolean hashCompared() {
        return hashRevision > 0;
    }

    /** The faults in one line; empty if there are none. */
    public String failure() {
        return String.join("; ", faults);
    }
}
