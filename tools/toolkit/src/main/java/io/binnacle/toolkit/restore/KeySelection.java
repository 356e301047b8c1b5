package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.Range;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.kubernetes.PrefixSurvey;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.toolkit.cli.Options;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * The keys that a command works on.
 *
 * @param range encloses them
 * @param filter picks them from the range
 * @param shape how they were named
 */
public record KeySelection(KeyRange range, Predicate<Bytes> filter, Scope.Shape shape) {
    public static final KeySelection ALL = new KeySelection(KeyRange.ALL, _ -> true, Scope.Shape.RANGE);
    public static final Flag KUBERNETES_PREFIX = Flag.of(
            FlagType.STRING,
            "kubernetes-prefix",
            "/registry",
            "only this --etcd-prefix of an API server, in place of those that the keys show");

    private static final List<String> WAYS = List.of("etcd-key", "prefix", "namespace");

    public static Flag[] flags() {
        return new Flag[] {
            Flag.string("etcd-key", "only this key, or the keys from it to --range-end"),
            Flag.string("range-end", "the first key after the range that begins at --etcd-key"),
            Flag.string("prefix", "only the keys with this prefix"),
            Flag.string("namespace", "only this Kubernetes namespace and the objects in it"),
            KUBERNETES_PREFIX
        };
    }

    public static boolean isGiven(FlagValues flags) {
        return WAYS.stream().anyMatch(flags::given);
    }

    public static KeySelection read(FlagValues flags, KubernetesPrefixes prefixes) throws CommandFailure {
        List<String> given = WAYS.stream().filter(flags::given).toList();
        if (given.size() > 1) throw Options.invalid("give only one of --etcd-key, --prefix and --namespace");
        if (flags.given("range-end") && !flags.given("etcd-key")) throw Options.invalid("--range-end needs --etcd-key");
        if (given.isEmpty()) return ALL;
        String value = flags.string(given.getFirst());
        // An unset shell variable must not select everything.
        if (value.isEmpty()) throw Options.invalid("--" + given.getFirst() + " is empty");
        if (flags.given("prefix")) return prefix(value);
        if (flags.given("namespace")) return namespace(value, prefixes);
        KeyRange range = KeyRange.of(bytes(value), bytes(flags.string("range-end")));
        if (range.isEmpty()) throw Options.invalid("--range-end must come after --etcd-key");
        return new KeySelection(
                range, _ -> true, flags.string("range-end").isEmpty() ? Scope.Shape.KEY : Scope.Shape.RANGE);
    }

    /** The flag's value. */
    public static KubernetesPrefixes kubernetes(FlagValues flags) {
        String prefix = flags.string(KUBERNETES_PREFIX.name());
        return KubernetesPrefixes.of(prefix.endsWith("/") ? prefix : prefix + "/");
    }

    /** Learns the prefixes unless the flag is given. */
    public static PrefixSurvey survey(FlagValues flags) {
        return new PrefixSurvey(kubernetes(flags), flags.given(KUBERNETES_PREFIX.name()));
    }

    static KeySelection prefix(String prefix) {
        return new KeySelection(
                KeyRange.of(bytes(prefix), Range.prefixEnd(bytes(prefix))), _ -> true, Scope.Shape.RANGE);
    }

    /** A Kubernetes namespace and its objects. */
    public static KeySelection namespace(String name, KubernetesPrefixes prefixes) {
        Predicate<Bytes> inside = key -> {
            KubernetesKey parsed = prefixes.parse(key);
            return parsed != null && parsed.namespace().equals(name);
        };
        List<Bytes> starts = prefixes.bytes();
        KeyRange range = KeyRange.of(Collections.min(starts), Range.prefixEnd(Collections.max(starts)));
        return new KeySelection(range, inside, Scope.Shape.NAMESPACE);
    }

    private static Bytes bytes(String text) {
        return Bytes.of(RawText.bytes(text));
    }

    public Scope scope(KubernetesPrefixes prefixes) {
        return new Scope(this::contains, shape, prefixes);
    }

    /**
     * Why to think twice before putting back a range that has all objects of a living Kubernetes; empty for other keys.
     *
     * @param deletes whether the keys that did not exist then are deleted
     */
    public String breadthDanger(KubernetesPrefixes prefixes, LiveCluster cluster, boolean deletes) throws IOException {
        if (shape != Scope.Shape.RANGE) return "";
        Bytes end = range.to();
        for (Bytes registry : prefixes.bytes()) {
            boolean encloses = range.contains(registry) && (end == null || !end.startsWith(registry));
            if (encloses && new LivePairs(cluster, prefix(RawText.of(registry))).next() != null) {
                return "this would " + (deletes ? "delete newer" : "write old")
                        + " objects all over Kubernetes: choose a namespace or a longer prefix";
            }
        }
        return "";
    }

    public boolean contains(Bytes key) {
        return range.contains(key) && filter.test(key);
    }
}
