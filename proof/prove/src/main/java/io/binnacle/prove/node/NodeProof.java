package io.binnacle.prove.node;

import io.binnacle.base.Check;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Plays the named scenarios or all of them, each in a namespace of its own, and goes on after a failure. */
public final class NodeProof {
    private interface Scenario {
        void play(Release release) throws IOException, GeneralSecurityException;
    }

    private NodeProof() {}

    /** The first argument is {@code play}, or {@code check-names}, which needs no node. */
    public static void main(String[] args) throws IOException, GeneralSecurityException {
        List<String> words = new ArrayList<>(List.of(args).subList(1, args.length));
        long seed = take(words, "--seed", 1);
        Map<String, Scenario> scenarios = scenarios(seed, take(words, "--count", 6));
        List<String> all = List.copyOf(scenarios.keySet());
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
                Check.present(scenarios.get(word)).play(release);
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

    /** The scenarios by name, in the order in which they are played. */
    private static Map<String, Scenario> scenarios(long seed, long count) {
        Map<String, Scenario> all = new LinkedHashMap<>();
        all.put("kubeadm", release -> new KubeadmScenario(release.namespace()).run());
        all.put("install", release -> new MemberScenarios(release).install());
        all.put("scale", release -> new MemberScenarios(release).scale());
        all.put("stop", release -> new MemberScenarios(release).stop());
        all.put("shrink", release -> new MemberScenarios(release).shrink());
        all.put("volume", release -> new DataScenarios(release).loseVolumes());
        all.put("quorum", release -> new DataScenarios(release).loseQuorum());
        all.put("restart", release -> new MemberScenarios(release).restart());
        all.put("tls", release -> new TlsScenario(release).run());
        all.put("restore", release -> new DataScenarios(release).restore());
        all.put("quota", release -> new DataScenarios(release).fillQuota());
        all.put("takeover", release -> new MemberScenarios(release).takeOver());
        all.put("edit", release -> new MemberScenarios(release).edit());
        all.put("drill", release -> new CopyScenarios(release).drill());
        all.put("copy", release -> new CopyScenarios(release).copyVolumes());
        all.put("snapshot", release -> new CopyScenarios(release).restoreSnapshot());
        all.put("pairs", release -> new PairsScenario(release, true, seed).run(count));
        all.put("ephemeral", release -> new PairsScenario(release, false, seed).run(count));
        all.put("talos", release -> new DistributionScenario(release.namespace(), Distribution.TALOS).run());
        all.put("rke2", release -> new DistributionScenario(release.namespace(), Distribution.RKE2).run());
        return all;
    }
}
