package io.binnacle.console;

import io.binnacle.base.Ports;
import io.binnacle.base.SharedFolder;
import io.binnacle.base.Skip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** One member of real etcd on loopback. Without a build of it, the test is skipped. */
public record RealEtcd(Process process, String endpoint) implements AutoCloseable {
    /** Starts it with its files in a directory, and waits until it serves. */
    public static RealEtcd start(Path directory) throws IOException {
        String named = System.getenv().getOrDefault("BINNACLE_ETCD37", "");
        Path build =
                named.isEmpty() ? SharedFolder.repository().resolve("proof/interop/target/etcd37") : Path.of(named);
        if (!Files.isExecutable(build.resolve("server"))) throw Skip.absent("real etcd 3.7 (bin/prove etcd)");
        String client = "http://127.0.0.1:" + Ports.reserve();
        String peer = "http://127.0.0.1:" + Ports.reserve();
        ProcessBuilder builder = new ProcessBuilder(
                        build.resolve("server").toString(),
                        "--data-dir=" + directory.resolve("etcd"),
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=default=" + peer,
                        "--bcrypt-cost=4",
                        "--unsafe-no-fsync")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("etcd.log").toFile());
        builder.environment().clear();
        RealEtcd etcd = new RealEtcd(builder.start(), client);
        try (Writer writer = new Writer(client)) {
            Await.until(writer::answers, answers -> answers);
        } catch (AssertionError never) {
            etcd.close();
            throw never;
        }
        return etcd;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
