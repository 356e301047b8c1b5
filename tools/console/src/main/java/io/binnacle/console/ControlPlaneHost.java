package io.binnacle.console;

import io.binnacle.yaml.YamlText;
import io.binnacle.yaml.YamlValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** How the API server of a kubeadm or k3s host reaches its store, in the console's flags. It only reads files. */
record ControlPlaneHost(Path root) {
    private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    private static final Map<String, String> TEXTS =
            Map.of("etcd-servers", "endpoints", "etcd-prefix", "kubernetes-prefix");
    private static final Map<String, String> FILES = Map.of(
            "etcd-cafile",
            "cacert",
            "etcd-certfile",
            "cert",
            "etcd-keyfile",
            "key",
            "encryption-provider-config",
            "encryption-config");

    /** Empty on any other host. */
    Map<String, String> flags() throws IOException {
        YamlValue pod = read(MANIFEST).get("spec");
        for (YamlValue container : pod.get("containers").elements()) {
            if (!container.get("name").text().equals("kube-apiserver")) continue;
            List<String> line = Stream.of("command", "args")
                    .flatMap(part -> container.get(part).elements().stream())
                    .map(YamlValue::text)
                    .toList();
            return translate(line, file -> onHost(file, pod, container));
        }
        return k3s();
    }

    private Map<String, String> k3s() throws IOException {
        YamlValue config = read("/etc/rancher/k3s/config.yaml");
        String data = config.get("data-dir").text();
        String server = (data.isEmpty() ? "/var/lib/rancher/k3s" : data) + "/server/";
        if (!exists(server + "db/etcd/member")) {
            if (exists(server + "db/state.db"))
                throw new IOException("k3s on this host keeps its data in SQLite, not in etcd");
            return Map.of();
        }
        List<String> line = new ArrayList<>(List.of(
                "etcd-servers=https://127.0.0.1:2379",
                "etcd-cafile=" + server + "tls/etcd/server-ca.crt",
                "etcd-certfile=" + server + "tls/etcd/client.crt",
                "etcd-keyfile=" + server + "tls/etcd/client.key"));
        String keys = server + "cred/encryption-config.json";
        if (exists(keys)) line.add("encryption-provider-config=" + keys);
        config.get("kube-apiserver-arg").elements().forEach(argument -> line.add(argument.text()));
        return translate(line, file -> file);
    }

    private Map<String, String> translate(List<String> line, UnaryOperator<String> onHost) {
        Map<String, String> flags = new TreeMap<>();
        for (int at = 0; at < line.size(); at++) {
            String[] parts = line.get(at).replaceFirst("^--", "").split("=", 2);
            String value = parts.length == 2 ? parts[1] : at + 1 < line.size() ? line.get(at + 1) : "";
            if (value.isEmpty()) continue;
            // The API server roots a prefix that has no leading slash.
            if (parts[0].equals("etcd-prefix") && !value.startsWith("/")) value = "/" + value;
            if (TEXTS.containsKey(parts[0])) flags.put(TEXTS.get(parts[0]), value);
            if (FILES.containsKey(parts[0]))
                flags.put(FILES.get(parts[0]), path(onHost.apply(value)).toString());
        }
        return flags;
    }

    /** Follows the deepest mount that holds a container's file. */
    private static String onHost(String file, YamlValue pod, YamlValue container) {
        NavigableMap<Path, Path> mounts = new TreeMap<>();
        for (YamlValue mount : container.get("volumeMounts").elements()) {
            Path inside = Path.of(mount.get("mountPath").text());
            for (YamlValue volume : pod.get("volumes").elements()) {
                if (!volume.get("name").equals(mount.get("name"))
                        || !Path.of(file).startsWith(inside)) continue;
                mounts.put(
                        inside,
                        Path.of(
                                volume.get("hostPath").get("path").text(),
                                mount.get("subPath").text()));
            }
        }
        return mounts.isEmpty()
                ? file
                : mounts.lastEntry()
                        .getValue()
                        .resolve(mounts.lastKey().relativize(Path.of(file)))
                        .toString();
    }

    private Path path(String file) {
        return Path.of(root.toString(), file);
    }

    /** Throws if only another user could tell. */
    private boolean exists(String file) throws IOException {
        try {
            Files.readAttributes(path(file), BasicFileAttributes.class);
            return true;
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    private YamlValue read(String file) throws IOException {
        if (!exists(file)) return new YamlValue(null);
        try {
            return YamlValue.read(path(file));
        } catch (YamlText.Malformed malformed) {
            throw new IOException(path(file) + " is not YAML", malformed);
        }
    }
}
