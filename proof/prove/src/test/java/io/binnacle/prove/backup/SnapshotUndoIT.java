package io.binnacle.prove.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.Needs;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ProcessTool;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.RunningTool;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A namespace that Kubernetes' own controllers have deleted comes back from a plain snapshot. */
@KubernetesTest
final class SnapshotUndoIT {
    private static final String KINDS = "deployments,services,configmaps,secrets,serviceaccounts,jobs,cronjobs,roles";
    private static final String CONTENT = "get " + KINDS + " -n shop -o jsonpath={.items[*].metadata.name}"
            + "{.items[*].data}{..containers}{..ports}{..rules}{..spec.replicas}";
    private static final String IDS = "get pods,replicasets," + KINDS + " -n shop -o jsonpath={.items[*].metadata.uid}";

    @ParameterizedTest
    @ValueSource(strings = {"3.7", "ours"})
    void byUndoAndByExportAndApply(String server, @TempDir Path temp) throws Exception {
        ServerSetup setup = ServerSetup.recorded(temp.resolve("member"), List.of("--unsafe-no-fsync"));
        String endpoints = "--endpoints=" + setup.clientAddress();
        String snapshot = temp.resolve("night.db").toString();
        List<String> etcdctl = List.of(Repository.launcher("etcdctl"), endpoints);
        List<String> binnacle = List.of(Repository.launcher("binnacle"));
        try (Node member = Node.serving(Needs.server(server), setup);
                KubeApiServer api = new KubeApiServer(Needs.kubernetes(), temp, setup.clientAddress())) {
            api.await("/readyz", "ok"::equals);
            RunningTool controllers = api.startControllers(/* elected= */ true);
            populate(api);
            String content = api.run(CONTENT);
            String ids = api.run(IDS);
            ToolRun.of(etcdctl, "snapshot", "save", snapshot).output();
            delete(api);
            ToolRun.of(etcdctl, "compact", Long.toString(member.client().awaitReads()))
                    .output();

            RunningTool putBack = new ProcessTool(binnacle)
                    .start(
                            List.of("put-back", endpoints, "--snapshot", snapshot, "--namespace=shop", "--yes"),
                            System.getenv(),
                            temp,
                            new byte[0],
                            false);
            Waiting.untilText("Waiting for that", EmbeddedWriter.PATIENCE, putBack::errors);
            assertThat(api.kubectl("get namespace shop").stderr()).contains("NotFound");
            controllers.await(Duration.ZERO);
            assertThat(putBack.await(EmbeddedWriter.PATIENCE))
                    .as(putBack.errors())
                    .isZero();
            api.startControllers(/* elected= */ false);
            assertThat(api.run(CONTENT)).contains("cGFzdA==", "web:1").isEqualTo(content);
            api.run("scale deployment web -n shop --replicas=3");
            awaitPods(api, 5);
            assertThat(api.run(IDS)).contains(ids.strip().split(" ", -1));
            String address = api.run("get service web -n shop -o jsonpath={.spec.clusterIP}")
                    .strip();
            api.await("/apis/networking.k8s.io/v1/ipaddresses/" + address, _ -> true);

            delete(api);
            ToolRun export =
                    ToolRun.of(binnacle, "export", "--snapshot", snapshot, "--namespace=shop", "--show-secrets");
            api.kubectl("apply -f -", export.output()).output();
            awaitPods(api, 4);
            assertThat(api.run(CONTENT)).isEqualTo(content);
        }
    }

    private static void populate(KubeApiServer api) {
        api.run("create namespace shop");
        api.await("/api/v1/namespaces/shop/serviceaccounts/default", _ -> true);
        for (String line : List.of(
                "create deployment web --image=web:1 --replicas=2",
                "expose deployment web --port=80",
                "create service clusterip headless --clusterip=None",
                "create configmap settings --from-literal=on=yes",
                "create secret generic password --from-literal=v=past",
                "create serviceaccount robot",
                "create role reader --verb=get --resource=pods",
                "create job once --image=job:1",
                "create cronjob yearly --image=job:1 --schedule=@yearly",
                "run bare --image=bare:1")) {
            api.run(line + " -n shop");
        }
        awaitPods(api, 4);
    }

    private static void awaitPods(KubeApiServer api, int count) {
        api.await("/api/v1/namespaces/shop/pods", list -> list.split("\"phase\"", -1).length == count + 1);
    }

    private static void delete(KubeApiServer api) {
        api.run("delete namespace shop --wait=false");
        api.await("/api/v1/namespaces", list -> !list.contains("shop"));
    }
}
