package io.binnacle.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.archive.history.Scope;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.LiveCluster;
import io.binnacle.toolkit.restore.LivePairs;
import io.binnacle.toolkit.restore.PutBack;
import io.binnacle.toolkit.restore.Safeguards;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The console and both commands name the same risks, and keep out of the controllers' way. */
@Tag("slow")
final class PlanRisksTest extends WithMember {
    private static final String VOLUME = "/registry/persistentvolumes/pv-1";
    private static final String POD = "/registry/pods/shop/once";

    private void put(String key, String metadata, String rest) {
        writer.put(
                key,
                "{'apiVersion':'v1','kind':'K','metadata':{%s},%s}"
                        .formatted(metadata, rest)
                        .replace('\'', '"'));
    }

    private void release(String volume, String policy, String claim) {
        String spec = "'spec':{'persistentVolumeReclaimPolicy':'%s','claimRef':{'uid':'%s'}}".formatted(policy, claim);
        put(volume, "", spec + ",'status':{'phase':'Released'}");
    }

    private void renew() {
        put("/registry/leases/kube-system/kube-controller-manager", "", "'spec':{'leaseDurationSeconds':2}");
    }

    /** Deletes a job and its pod, and returns the revision before. */
    private long loseJob() {
        long whole = putJob();
        deleteJob();
        return whole;
    }

    private long putJob() {
        put("/registry/namespaces/shop", "'uid':'n'", "'spec':{}");
        put("/registry/jobs/shop/once", "'uid':'j'", "'spec':{}");
        put(POD, "'uid':'p','ownerReferences':[{'uid':'j'}]", "'spec':{}");
        renew();
        return writer.revision();
    }

    private void deleteJob() {
        writer.delete("/registry/jobs/");
        writer.delete(POD);
    }

    private Run goBack(String program, long revision, String... flags) {
        boolean own = program.equals("binnacle");
        Object[] line = Stream.concat(
                        Stream.of(
                                "put-back",
                                live,
                                "-y",
                                "--namespace=shop",
                                (own ? "--at=" : "--to-revision=") + revision),
                        Stream.of(flags))
                .toArray();
        return own ? Run.of(line) : Run.ofBackups(backups, line);
    }

    @Test
    void allThreeNameALostVolumeAndATakenAddressAndDoNotEndAsASuccess() {
        put("/registry/namespaces/shop", "'uid':'n'", "'spec':{}");
        put("/registry/services/specs/shop/web", "'uid':'s'", "'spec':{'clusterIPs':['10.0.0.9']}");
        put("/registry/persistentvolumeclaims/shop/data", "'uid':'c1'", "'spec':{'volumeName':'pv-1'}");
        put("/registry/persistentvolumeclaims/shop/kept", "'uid':'c2'", "'spec':{'volumeName':'pv-2'}");
        long whole = writer.revision();
        writer.delete("/registry/");
        release("/registry/persistentvolumes/pv-2", "Retain", "c2");
        put("/registry/ipaddresses/10.0.0.9", "", "'spec':{'parentRef':{'namespace':'blog','name':'web'}}");
        backUp();
        try (RunningConsole console = console()) {
            JsonNode plan = console.plan(Map.of("namespace", "shop", "at", whole));
            String kinds = "By kind: persistentvolumeclaims 2, namespaces 1, services 1.";
            assertThat(plan.get("byKind").asText()).isEqualTo(kinds);
            String volume = plan.at("/losses/0").asText();
            String address = plan.at("/losses/1").asText();
            assertThat(volume).endsWith(": pv-1 of shop/data");
            assertThat(address).endsWith(": 10.0.0.9 of shop/web");
            for (String program : new String[] {"binnacle", "etcdbrctl"}) {
                Run run = goBack(program, whole);
                assertThat(run.refusal()).contains(volume, address);
                assertThat(run.out().lines().skip(1)).startsWith(kinds);
                assertThat(writer.read("/registry/persistentvolumeclaims/", 0)).hasSize(2);
                Stream.of("namespaces/", "services/", "persistentvolumeclaims/")
                        .forEach(kind -> writer.delete("/registry/" + kind));
            }
            release(VOLUME, "Delete", "c1");
            assertThat(console.plan(Map.of("namespace", "shop", "at", whole))
                            .at("/losses/0")
                            .asText())
                    .isEqualTo(volume);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"binnacle", "etcdbrctl"})
    void aCommandWritesAnObjectWithItsOwnerOnlyAfterTheControllersHaveStopped(String program) {
        long whole = loseJob();
        backUp();
        CompletableFuture<Run> command = CompletableFuture.supplyAsync(() -> goBack(program, whole));
        // The time is the subject: the Lease is renewed for longer than it lasts.
        long endNanos = System.nanoTime() + 3_000_000_000L;
        Await.until(
                () -> {
                    renew();
                    return System.nanoTime() - endNanos;
                },
                overNanos -> overNanos > 0);
        assertThat(writer.read(POD, 0)).isEmpty();
        command.join().ok();
        assertThat(writer.read(POD, 0)).hasSize(1);
    }

    @Test
    void aPageIsRefusedWhileTheControllersRunUnlessTheUserAllowsIt() {
        long whole = loseJob();
        try (RunningConsole console = console("--allow-writes")) {
            JsonNode plan = console.plan(Map.of("namespace", "shop", "at", whole));
            CompletableFuture<Caller.Answer> answer = CompletableFuture.supplyAsync(() -> console.apply(plan));
            Await.until(
                    () -> {
                        renew();
                        return answer.isDone();
                    },
                    done -> done);
            assertThat(answer.join().text()).contains("conflict", "kube-controller-manager runs");
            assertThat(writer.read(POD, 0)).isEmpty();

            JsonNode allowed = console.plan(Map.of("namespace", "shop", "at", whole, "whileControllersRun", true));
            CompletableFuture<Caller.Answer> written = CompletableFuture.supplyAsync(() -> console.apply(allowed));
            Await.until(
                    () -> {
                        renew();
                        return written.isDone();
                    },
                    done -> done);
            assertThat(written.join().numberAt("/written")).isEqualTo(2);
        }
    }

    @Test
    void nothingIsWrittenOnceTheControllersHaveStartedAgain() throws IOException {
        putJob();
        LiveCluster cluster = new LiveCluster(
                writer.connection().cluster(), writer.connection().client());
        KeySelection shop = KeySelection.namespace("shop", KubernetesPrefixes.USUAL);
        Safeguards safeguards = new Safeguards(
                new Decoder(KubernetesPrefixes.USUAL, EncryptionConfig.EMPTY), shop.shape(), _ -> false, null);
        try (PutBack writes = new PutBack(safeguards, UnaryOperator.identity(), folder)) {
            KeySelection nothing = new KeySelection(KeyRange.ALL, _ -> false, Scope.Shape.RANGE);
            writes.compare(new LivePairs(cluster, nothing), new LivePairs(cluster, shop), _ -> true);
            deleteJob();
            assertThat(writes.controllersAllow(cluster)).isTrue();
            renew();
            assertThatThrownBy(() -> writes.write(cluster, _ -> 1, (_, _) -> {}))
                    .hasMessage("kube-controller-manager has started again");
        }
        assertThat(writer.read(POD, 0)).isEmpty();
    }
}
