package io.binnacle.prove.node;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Plays the named scenarios or all of them, each in a namespace of its own, and goes on after a failure. */
public final class NodeProof {
    private enum Scenario {
        KUBEADM,
        INSTALL,
        SCALE,
        STOP,
        SHRINK,
        VOLUME,
        QUORUM,
        RESTART,
        TLS,
        RESTORE,
        QUOTA,
        TAKEOVER,
        EDIT,
        DRILL,
        COPY,
        SNAPSHOT,
        PAIRS,
        EPHEMERAL,
        TALOS,
        RKE2;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private NodeProof() {}

    /** The first argument is {@code play}, or {@code check-names}, which needs no node. */
    public static void main(String[] args) throws IOException, GeneralSecurityException {
        List<String> all = Stream.of(Scenario.values()).map(Scenario::word).toList();
        List<String> words = new ArrayList<>(List.of(args).subList(1, args.length));
        long seed = take(words, "--seed", 1);
        long count = take(words, "--count", 6);
        List<String> chosen = words.isEmpty() ? all : words;
        if (!all.containsAll(chosen)) {
            System.err.println("usage: bin/prove node [" + String.join("|", all) + "]... [--seed N] [--count N]");
            System.exit(2);
        }
        if (!args[0].equals("play")) return;
        boolean held = true;
        for (String word : chosen) {
            long began = Instant.now().getEpochSecond();
            System.out.println(word + ": its pods' logs are kept/" + word + "-" + began + "_* among the node's");
            try (Namespace namespace = Namespace.create(word + "-" + began);
                    Release release = new Release(namespace)) {
                play(Scenario.values()[all.indexOf(word)], release, seed, count);
                System.out.println(word + ": holds (" + (Instant.now().getEpochSecond() - began) + " s)");
            } catch (IllegalStateException refuted) {
                held = false;
                System.out.print(word + ": FAILED: ");
                refuted.printStackTrace(System.out);
            }
        }
        System.exit(held ? 0 : 1);
    }

    /** Removes a flag and its number from the words. Without a number it stays, and is taken for a scenario. */
    private static long take(List<String> words, String flag, long usual) {
        int at = words.indexOf(flag);
        if (at < 0 || at + 1 == words.size() || !words.get(at + 1).matches("[0-9]{1,18}")) return usual;
        words.remove(at);
        return Long.parseLong(words.remove(at));
    }

    private static void play(Scenario scenario, Release release, long seed, long count)
            throws IOException, GeneralSecurityException {
        switch (scenario) {
            case KUBEADM -> new KubeadmScenario(release.namespace()).run();
            case INSTALL -> new MemberScenarios(release).install();
            case SCALE -> new MemberScenarios(release).scale();
            case STOP -> new MemberScenarios(release).stop();
            case SHRINK -> new MemberScenarios(release).shrink();
            case RESTART -> new MemberScenarios(release).restart();
            case TAKEOVER -> new MemberScenarios(release).takeOver();
            case VOLUME -> new DataScenarios(release).loseVolumes();
            case QUORUM -> new DataScenarios(release).loseQuorum();
            case RESTORE -> new DataScenarios(release).restore();
            case QUOTA -> new DataScenarios(release).fillQuota();
            case TLS -> new TlsScenario(release).run();
            case EDIT -> new MemberScenarios(release).edit();
            case DRILL -> new CopyScenarios(release).drill();
            case COPY -> new CopyScenarios(release).copyVolumes();
            case SNAPSHOT -> new CopyScenarios(release).restoreSnapshot();
            case PAIRS -> new PairsScenario(release, true, seed).run(count);
            case EPHEMERAL -> new PairsScenario(release, false, seed).run(count);
            case TALOS -> new DistributionScenario(release.namespace(), Distribution.TALOS).run();
            case RKE2 -> new DistributionScenario(release.namespace(), Distribution.RKE2).run();
        }
    }
}
