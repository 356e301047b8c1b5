package io.binnacle.etcd.flags;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * etcd's feature gates as set by {@code --feature-gates}. Immutable.
 *
 * @param set the gates that were set, directly or through AllAlpha or AllBeta
 */
public record FeatureGates(Map<String, Boolean> set) {

    private static final List<String> ALPHA = List.of(
            "CompactHashCheck",
            "InitialCorruptCheck",
            "LeaseCheckpoint",
            "LeaseCheckpointPersist",
            "PriorityRequest",
            "SetMemberLocalAddr",
            "StopGRPCServiceOnDefrag");
    private static final List<String> BETA = List.of("FastLeaseKeepAlive", "TxnModeWriteWithSharedBuffer");
    /** The gates that have an effect in this implementation. */
    private static final List<String> OBEYED = List.of(
            "AllAlpha",
            "AllBeta",
            "CompactHashCheck",
            "InitialCorruptCheck",
            "PriorityRequest",
            "SetMemberLocalAddr",
            "StopGRPCServiceOnDefrag");

    /** Reads the flag's value, which was validated during flag parsing. Later entries win. */
    public static FeatureGates of(String words) {
        Map<String, Boolean> named = new TreeMap<>();
        for (String item : words.split(",", -1)) {
            int equals = item.indexOf('=');
            if (equals < 0) continue;
            String value = item.substring(equals + 1).strip();
            boolean on = value.equals("1") || value.toLowerCase(Locale.ROOT).startsWith("t");
            named.put(item.substring(0, equals).strip(), on);
        }
        Map<String, Boolean> set = new TreeMap<>();
        if (named.containsKey("AllAlpha")) ALPHA.forEach(gate -> set.put(gate, named.get("AllAlpha")));
        if (named.containsKey("AllBeta")) BETA.forEach(gate -> set.put(gate, named.get("AllBeta")));
        set.putAll(named); // individually named gates take precedence
        return new FeatureGates(Map.copyOf(set));
    }

    /** Whether etcd has a gate of this name. */
    static boolean isKnown(String gate) {
        return gate.equals("AllAlpha") || gate.equals("AllBeta") || ALPHA.contains(gate) || BETA.contains(gate);
    }

    /** Whether the gate is enabled, explicitly or by default. */
    public boolean isOn(String gate) {
        return set.getOrDefault(gate, BETA.contains(gate));
    }

    /** Whether the leader compares compaction hashes. */
    public boolean compactHashCheck() {
        return isOn("CompactHashCheck");
    }

    /** Whether a restarting member first compares its keys with those of its peers. */
    public boolean initialCorruptCheck() {
        return isOn("InitialCorruptCheck");
    }

    /** The gates that were set, formatted as in etcd's log. */
    public String text() {
        List<String> words = new ArrayList<>();
        new TreeMap<>(set).forEach((gate, on) -> words.add(gate + "=" + on));
        return String.join(",", words);
    }

    /** A gate's stage and whether it is enabled. */
    public record State(String stage, boolean on) {}

    /** All known gates, keyed by name. */
    public Map<String, State> all() {
        Map<String, State> all = new TreeMap<>();
        all.put("AllAlpha", new State("ALPHA", set.getOrDefault("AllAlpha", false)));
        all.put("AllBeta", new State("BETA", set.getOrDefault("AllBeta", false)));
        ALPHA.forEach(gate -> all.put(gate, new State("ALPHA", set.getOrDefault(gate, false))));
        BETA.forEach(gate -> all.put(gate, new State("BETA", set.getOrDefault(gate, true))));
        return all;
    }

    /** Gates set to a value that this release ignores. */
    public List<String> withoutEffect() {
        List<String> names = new ArrayList<>();
        new TreeMap<>(set).forEach((gate, on) -> {
            if (!OBEYED.contains(gate) && on != BETA.contains(gate)) names.add(gate);
        });
        return names;
    }
}
