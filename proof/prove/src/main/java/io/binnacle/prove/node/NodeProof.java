package io.binnacle.prove.node;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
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
        TAKEOVER;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private NodeProof() {}

    /** The first argument is {@code play}, or {@code check-names}, which needs no node. */
    public static void main(String[] args) throws IOException, GeneralSecurityException {
        List<String> all = Stream.of(Scenario.values()).map(Scenario::word).toList();
        List<String> chosen = args.length == 1 ? all : List.of(args).subList(1, args.length);
        if (!all.containsAll(chosen)) {
            System.err.println("usage: bin/prove node [" + String.join("|", all) + "]...");
            System.exit(2);
        }
        if (!args[0].equals("play")) return;
        boolean held = true;
        for (String word : chosen) {
            long began = Instant.now().getEpochSecond();
            System.out.println(word + ": its pods' logs are kept/" + word + "-" + began + "_* among the node's");
            try (Namespace namespace = Namespace.create(word + "-" + began);
                    Release release = new Release(namespace)) {
                play(Scenario.values()[all.indexOf(word)], release);
                System.out.println(word + ": holds (" + (Instant.now().getEpochSecond() - began) + " s)");
            } catch (IllegalStateException refuted) {
                held = false;
                System.out.print(word + ": FAILED: ");
                refuted.printStackTrace(System.out);
            }
        }
        System.exit(held ? 0 : 1);
    }

    private static void play(Scenario scenario, Release release) throws IOException, GeneralSecurityException {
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
        }
    }
}
