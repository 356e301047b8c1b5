package io.binnacle.client.diagnosis;

import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * One thing that is wrong, or worth a note.
 *
 * @param verdict the cluster's health if this were the only finding; {@code HEALTHY} for a note
 * @param check the rule that found it, for programs
 * @param text what, where, and what to do; for people, so its words may change
 * @param cure shell commands, in which words in capitals are to be filled in; empty if no command helps
 */
public record HealthFinding(ClusterHealth verdict, String check, String text, List<String> cure) {
    static final Comparator<HealthFinding> WORST_FIRST =
            Comparator.comparing(HealthFinding::verdict).reversed();

    public HealthFinding {
        cure = List.copyOf(cure);
    }

    public HealthFinding(ClusterHealth verdict, String check, String text, String... cure) {
        this(verdict, check, text, List.of(cure));
    }

    public HealthFinding withCure(UnaryOperator<String> rewrite) {
        return new HealthFinding(
                verdict, check, text, cure.stream().map(rewrite).toList());
    }
}
