package io.binnacle.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.base.text.ReportText;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Learns the prefixes of one cluster from stored pairs. Thread-safe.
 *
 * <ol>
 *   <li>Each prefix with Namespace objects is a cluster. The usual prefix is chosen if it is in use, or else the only
 *       cluster. Of several, none is. A choice stays, whatever later stores hold.
 *   <li>A top folder that is named after the API group of its objects, as {@code /openshift.io/} is, belongs to the
 *       only cluster.
 *   <li>Any other folder of objects is only named.
 * </ol>
 */
public final class PrefixSurvey {
    public static final String NAMESPACES = "namespaces/";

    private static final int PREFIXES_MAX = 1_000;
    private static final int NAMED_MAX = 5;
    /** An object states its kind and version this early. */
    private static final int HEAD_BYTES = 128;

    private static final Bytes USUAL = Bytes.utf8(KubernetesKey.USUAL_PREFIX);
    private static final Bytes ENCRYPTED = Bytes.utf8("k8s:enc:");
    private static final List<Bytes> OBJECT_STARTS = List.of(
            ProtobufReader.MAGIC,
            Content.CBOR_MAGIC,
            Compression.MAGIC,
            ENCRYPTED,
            Bytes.utf8("{\"kind\""),
            Bytes.utf8("{\"apiVersion\""));
    private static final Pattern PLAIN = Pattern.compile("[!-~]{1,256}");

    private final NavigableSet<String> clusters = new TreeSet<>();
    private final Set<String> groups = new TreeSet<>();
    private final Set<String> folders = new TreeSet<>();
    private volatile KubernetesPrefixes prefixes;
    private boolean fixed;
    private boolean chosen;

    /** Unless the prefixes are {@code given}, they only stand in until some are learned. */
    public PrefixSurvey(KubernetesPrefixes prefixes, boolean given) {
        this.prefixes = prefixes;
        fixed = given;
        chosen = given;
    }

    /** Whether a value begins as an API server writes it. */
    public static boolean isObject(Bytes value) {
        for (Bytes start : OBJECT_STARTS) {
            if (value.startsWith(start)) return true;
        }
        return false;
    }

    /** Takes pairs in any order. They count once they are {@linkplain #settle settled}. */
    public synchronized void see(Bytes key, Bytes value) {
        if (!isObject(value)) return;
        if (key.startsWith(USUAL) && clusters.contains(KubernetesKey.USUAL_PREFIX)) return;
        String text = RawText.of(key);
        if (isInCluster(text)) return;
        String parent = text.substring(0, text.lastIndexOf('/') + 1);
        if (parent.endsWith("/" + NAMESPACES) && mayState(value, "Namespace")) {
            String prefix = parent.substring(0, parent.length() - NAMESPACES.length());
            // A custom resource may be called Namespace too.
            clusters.removeIf(inner -> inner.startsWith(prefix));
            add(clusters, prefix);
            return;
        }
        String top = text.substring(0, text.indexOf('/', 1) + 1);
        KubernetesKey object = top.isEmpty() || groups.contains(top) ? null : KubernetesKey.parse(key, top);
        if (object == null || object.name().contains("/")) return;
        add(folders, top);
        if (top.contains(".") && mayState(value, top.substring(1))) add(groups, top);
    }

    private boolean isInCluster(String key) {
        String before = clusters.floor(key);
        return before != null && key.startsWith(before);
    }

    private static boolean mayState(Bytes stored, String word) {
        Bytes value = Compression.unwrapIfReadable(stored);
        return value.startsWith(ENCRYPTED)
                || Compression.isFramed(value)
                || value.slice(0, Math.min(value.length(), HEAD_BYTES)).toUtf8().contains(word);
    }

    private static void add(Set<String> known, String prefix) {
        if (known.size() < PREFIXES_MAX && PLAIN.matcher(prefix).matches()) known.add(prefix);
    }

    /** Ends the look at a store. If that was not {@code whole}, a lone cluster may not be the only one. */
    public synchronized void settle(boolean whole) {
        if (fixed) return;
        boolean alone = clusters.size() == 1 && whole;
        if (!chosen) {
            chosen = clusters.contains(prefixes.main())
                    || (alone && !strays().toList().contains(prefixes.main()));
            if (chosen && alone) prefixes = KubernetesPrefixes.of(clusters.first());
        }
        if (!chosen || !alone) return;
        List<String> all = new ArrayList<>(List.of(prefixes.main()));
        strays().filter(groups::contains).forEach(all::add);
        prefixes = new KubernetesPrefixes(List.copyOf(all));
    }

    /** Keeps the present choice from growing, for a user who may not read more. */
    public synchronized void fix() {
        fixed = chosen;
    }

    private Stream<String> strays() {
        return folders.stream()
                .filter(top -> !isInCluster(top) && clusters.stream().noneMatch(one -> one.startsWith(top)));
    }

    public KubernetesPrefixes prefixes() {
        return prefixes;
    }

    public synchronized boolean hasChosen() {
        return chosen;
    }

    /** For an error: where a namespace was looked for, and where else it may be. */
    public synchronized String searched() {
        String others = unused(clusters.stream())
                .map(other -> "--kubernetes-prefix " + ReportText.forShell(other))
                .collect(Collectors.joining(" or "));
        return "searched under " + String.join(" and ", prefixes.all())
                + (others.isEmpty() ? "; --kubernetes-prefix names another" : "; choose a cluster, such as " + others);
    }

    /** Says where a namespace may have further objects, and whether another cluster may have been meant. */
    public synchronized List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (!fixed && clusters.size() > 1) warnings.add("the store has several Kubernetes clusters: " + searched());
        unused(strays())
                .forEach(other -> warnings.add("any objects of the namespace under " + other + " are left out: "
                        + (fixed && groups.contains(other) && clusters.size() == 1
                                ? "drop --kubernetes-prefix, as a user who may read all keys"
                                : "put them back by --prefix")));
        return warnings;
    }

    private Stream<String> unused(Stream<String> known) {
        return known.filter(prefix -> !prefixes.all().contains(prefix)).limit(NAMED_MAX);
    }
}
