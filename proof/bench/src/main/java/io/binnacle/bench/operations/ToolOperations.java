package io.binnacle.bench.operations;

import io.binnacle.bench.process.Tool;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One call of each tool for each kind of its work, with the start of its process. */
final class ToolOperations {

    /** Long enough to build a tool on its first use. */
    private static final long SECONDS_MAX = 900;

    /** Prepares a call, and returns its arguments. */
    private interface Arguments {
        List<String> of(Client client) throws IOException, InterruptedException;
    }

    private ToolOperations() {}

    static List<Operation> of(Shape shape) {
        return List.of(
                tool("etcdctl", "get", client -> online(client, "get", Site.SMALL, "--prefix")),
                tool("etcdctl", "get with TLS", ToolOperations::secureGet),
                tool("etcdctl", "endpoint status", client -> online(client, "endpoint", "status")),
                tool(
                        "etcdctl",
                        "get of all",
                        client -> online(client, "get", shape.prefix(), "--prefix", "--command-timeout=1m")),
                tool(
                        "etcdctl",
                        "get of all as JSON",
                        client -> online(
                                client, "get", shape.prefix(), "--prefix", "--command-timeout=1m", "-w", "json")),
                tool(
                        "etcdctl",
                        "snapshot save",
                        client -> online(client, "snapshot", "save", absent(client, "saved.db"))),
                tool("etcdutl", "snapshot status", client -> List.of("snapshot", "status", snapshot(client))),
                tool("etcdutl", "snapshot restore", ToolOperations::restore),
                tool("etcdutl", "hashkv", client -> List.of("hashkv", restored(client) + "/member/snap/db")),
                tool("etcdutl", "defrag", client -> List.of("defrag", "--data-dir=" + restored(client))),
                tool("binnacle", "status", client -> online(client, "status")),
                tool(
                        "binnacle",
                        "export of 10,000 keys",
                        client -> online(client, "export", "--prefix", shape.prefix() + "000000")),
                tool("etcdbrctl", "snapshot", ToolOperations::backup),
                tool("etcdbrctl", "restore", client -> {
                    if (!Files.exists(client.site.file("store"))) run(client, "etcdbrctl", backup(client));
                    return stored(client, "restore", "--data-dir=" + absent(client, "restored"));
                }));
    }

    private static Operation tool(String tool, String what, Arguments arguments) {
        return new Operation(Route.TOOL, tool + " " + what, tool, false, client -> {
            if (client.site.trained.add(tool)) run(client, tool, List.of("--help"));
            List<String> line = arguments.of(client);
            return () -> run(client, tool, line);
        });
    }

    private static void run(Client client, String tool, List<String> arguments)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(arguments);
        line.addFirst(client.site.programs().tool(tool).toString());
        Tool.runUnread(line, SECONDS_MAX);
    }

    private static List<String> online(Client client, String... arguments) {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.add("--endpoints=http://127.0.0.1:" + client.member.clientPort());
        return line;
    }

    private static List<String> secureGet(Client client) {
        List<String> line = new ArrayList<>(CertificateFolder.toolFlags(client.site.certificates(), "client"));
        line.addAll(
                List.of("--endpoints=https://127.0.0.1:" + client.member.securePort(), "get", Site.SMALL, "--prefix"));
        return line;
    }

    private static List<String> restore(Client client) throws IOException, InterruptedException {
        return List.of("snapshot", "restore", snapshot(client), "--data-dir=" + absent(client, "restored"));
    }

    /** A new data directory, for the commands that change their input. */
    private static Path restored(Client client) throws IOException, InterruptedException {
        run(client, "etcdutl", restore(client));
        return client.site.file("restored");
    }

    private static List<String> backup(Client client) throws IOException {
        absent(client, "store");
        return stored(
                client,
                online(client, "snapshot", "--once", "--etcd-snapshot-limit=0").toArray(String[]::new));
    }

    private static List<String> stored(Client client, String... arguments) {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.add("--store-folder=" + client.site.file("store"));
        line.add("--snapstore-temp-directory=" + client.site.file("temp"));
        return line;
    }

    /** Saves it on first use. */
    private static String snapshot(Client client) throws IOException, InterruptedException {
        String file = client.site.file("snapshot.db").toString();
        if (!Files.exists(Path.of(file))) run(client, "etcdctl", online(client, "snapshot", "save", file));
        return file;
    }

    /** Deletes what an earlier turn left under this name, and returns its path. */
    private static String absent(Client client, String name) throws IOException {
        Directories.delete(client.site.file(name));
        return client.site.file(name).toString();
    }
}
