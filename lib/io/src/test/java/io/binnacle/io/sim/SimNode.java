package io.binnacle.io.sim;

import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A file or directory on a {@link SimDisk}, independent of its names. Guarded by the disk's lock. */
final class SimNode {

    /** Null for a directory. */
    final @Nullable SimContent content;
    /** A directory's entries: those visible to the program, and those that are durable. */
    final TreeMap<String, SimNode> entries = new TreeMap<>();

    final TreeMap<String, SimNode> durableEntries = new TreeMap<>();

    @Nullable
    SimFile ofdHolder;

    @Nullable
    SimFile flockHolder;

    final Set<SimFile> flockSharers = new HashSet<>();

    SimNode(@Nullable SimContent content) {
        this.content = content;
    }

    boolean isDirectory() {
        return content == null;
    }

    /** Returns a deep copy of this node, without its file locks. */
    SimNode copy(IdentityHashMap<SimNode, SimNode> copies) {
        SimNode known = copies.get(this);
        if (known != null) return known;
        SimNode copy = new SimNode(content == null ? null : content.copy());
        copies.put(this, copy);
        for (Map.Entry<String, SimNode> entry : entries.entrySet()) {
            copy.entries.put(entry.getKey(), entry.getValue().copy(copies));
        }
        for (Map.Entry<String, SimNode> entry : durableEntries.entrySet()) {
            copy.durableEntries.put(entry.getKey(), entry.getValue().copy(copies));
        }
        return copy;
    }
}
