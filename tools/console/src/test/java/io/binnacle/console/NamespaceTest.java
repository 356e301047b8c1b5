package io.binnacle.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A namespace is found under its prefixes, and comes back whole. */
@Tag("slow")
@Covers(
        seconds = 10,
        paths = {"tools/console/src/main", "lib/kubernetes/src/main"})
final class NamespaceTest extends WithMember {
    private static final String ROUTE = "/openshift.io/routes/shop/web";
    private static final String OWNED = ",\"ownerReferences\":[{\"kind\":\"%s\",\"controller\":true}]";

    private void store(String key, String version, String kind, String metadata) {
        writer.put(
                key,
                "{\"apiVersion\":\"%s\",\"kind\":\"%s\",\"metadata\":{\"name\":\"%s\"%s}}"
                        .formatted(version, kind, key.substring(key.lastIndexOf('/') + 1), metadata));
    }

    private void shop(String prefix) {
        store(prefix + "namespaces/shop", "v1", "Namespace", OWNED.formatted("Tenant"));
        store(prefix + "configmaps/shop/web", "v1", "ConfigMap", "");
    }

    private void etcdctl(Object... words) {
        Run.ofEtcdctl(endpoint, words).ok();
    }

    private Run onShop(String... line) {
        return run(Stream.concat(Stream.of(line), Stream.of("--namespace=shop")).toArray());
    }

    @Test
    void anExportHasDataBeforeItsUsersAndNamesAllThatItLacks() {
        shop("/registry/");
        store("/registry/acme.io/databases/shop/db", "acme.io/v1beta1", "Database", "");
        store("/registry/persistentvolumeclaims/shop/data", "v1", "PersistentVolumeClaim", OWNED.formatted("Database"));
        store("/registry/persistentvolumeclaims/shop/scratch", "v1", "PersistentVolumeClaim", OWNED.formatted("Pod"));
        store("/registry/secrets/shop/db", "v1", "Secret", OWNED.formatted("Database"));
        store("/registry/serviceaccounts/shop/ci", "v1", "ServiceAccount", "");
        store("/registry/resourceclaims/shop/gpu", "resource.k8s.io/v1beta2", "ResourceClaim", "");
        store("/registry/resourcequotas/shop/all", "v1", "ResourceQuota", "");
        store("/registry/pods/shop/one", "v1", "Pod", "");
        writer.fill(30, at -> "/registry/secrets/shop/a" + at, "k8s:enc:kms:v2:vault:x");

        Run export = onShop("export", "--show-secrets");
        assertThat(export.out()
                        .lines()
                        .filter(line -> line.startsWith("kind: "))
                        .map(line -> line.substring(6)))
                .containsExactly(
                        "Namespace",
                        "ServiceAccount",
                        "Secret",
                        "ConfigMap",
                        "PersistentVolumeClaim",
                        "Database",
                        "ResourceClaim",
                        "Pod",
                        "ResourceQuota");
        assertThat(export.out()).doesNotContain("ownerReferences");
        assertThat(export.refusal())
                .contains("Not exported: /registry/secrets/shop/a9 ", "KMS", "too large: 30")
                .contains("Left to its controller: /registry/persistentvolumeclaims/shop/scratch")
                .contains("Alpha or beta: /registry/resourceclaims/shop/gpu")
                .doesNotContain("databases");
        assertThat(onShop("export").err())
                .contains("Needs --show-secrets: /registry/secrets/shop/db", "may hold others");
    }

    @Test
    void bothPrefixesOfOpenShiftComeBackWhateverTheClusterStillHas() {
        shop("/kubernetes.io/");
        store(ROUTE, "route.openshift.io/v1", "Route", "");
        var before = writer.read("/", 0);
        String snapshot = "--snapshot=" + save("night.db");
        assertThat(onShop("export").ok()).contains("kind: Route");
        assertThat(Run.of("export", snapshot, "--namespace=shop").ok()).contains("kind: Route");
        assertThat(onShop("export", "--kubernetes-prefix=/kubernetes.io").err())
                .contains("/openshift.io/ are left out");
        for (String lost : List.of("/openshift.io/", "/")) {
            writer.delete(lost);
            writer.compact();
            onShop("put-back", snapshot, "-y").ok();
            assertThat(writer.read("/", 0)).isEqualTo(before);
        }
    }

    @Test
    void ofTwoClustersOnlyTheNamedOneIsWritten() {
        shop("/tenants/a/");
        shop("/tenants/b/");
        String snapshot = "--snapshot=" + save("night.db");
        String then = "--at=" + writer.revision();
        writer.delete("/tenants/a/configmaps/");
        writer.delete("/tenants/b/configmaps/");
        for (Run refused :
                List.of(onShop("put-back", snapshot, "-y"), onShop("put-back", then, "-y"), onShop("export"))) {
            assertThat(refused.failure())
                    .contains("searched under /registry/", "/tenants/a/ or --kubernetes-prefix /tenants/b/");
        }
        onShop("put-back", snapshot, "-y", "--kubernetes-prefix=/tenants/b/").ok();
        assertThat(writer.read("/", 0)).hasSize(3).containsKey("/tenants/b/configmaps/shop/web");
    }

    @Test
    @LongTest
    void aUserWhoMayReadOnePrefixGetsThatOne() {
        List<String> users = List.of("registry", "tenant");
        for (String user : users) {
            shop("/" + user + "/");
            etcdctl("user", "add", user + ":pw");
            etcdctl("role", "add", user);
            etcdctl("user", "grant-role", user, user);
            etcdctl("role", "grant-permission", user, "--prefix", "readwrite", "/" + user + "/");
        }
        String snapshot = "--snapshot=" + save("night.db");
        users.forEach(user -> writer.delete("/" + user + "/configmaps/"));
        writer.compact();
        writer.requireLogin();
        for (String user : users) {
            String login = "--user=" + user + ":pw";
            assertThat(onShop("put-back", snapshot, "-y", login).ok())
                    .contains("/" + user + "/configmaps/", "1 written");
            assertThat(onShop("export", login).ok()).contains("kind: ConfigMap");
        }
    }

    @Test
    @LongTest
    void theConsoleShowsAndGuardsTheLearnedPrefixes() {
        shop("/kubernetes.io/");
        store(ROUTE, "route.openshift.io/v1", "Route", "");
        store("/kubernetes.io/pods/shop/web-1", "v1", "Pod", OWNED.formatted("ReplicaSet"));
        try (RunningConsole console = console("--allow-writes")) {
            assertThat(console.get("/api/kinds", "namespace", "shop").text()).contains("routes", "configmaps");
            assertThat(console.get("/api/about").text()).contains("[\"/kubernetes.io/\",\"/openshift.io/\"]");
            assertThat(console.get("/api/export", "namespace", "shop")
                            .ok()
                            .get("named")
                            .toString())
                    .contains("web-1");
            assertThat(console.post("/api/bulk/plan", Map.of("remove", "/openshift.io/"))
                            .text())
                    .contains("kubectl");
        }
    }
}
