package io.binnacle.cloud;

import io.binnacle.base.Ports;
import io.binnacle.base.SharedFolder;
import io.binnacle.base.Skip;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A real server on loopback, as installed by {@code proof/interop/stores}. */
final class StoreServer implements AutoCloseable {
    final int port;
    final Path folder;
    private final Process process;

    /** Starts a program in a folder. In an argument, {@code PORT} stands for the port and {@code FREE} for another. */
    StoreServer(Path folder, String program, String... arguments) throws IOException, InterruptedException {
        port = Ports.reserve();
        List<String> line = new ArrayList<>(List.of(program.startsWith("/") ? program : installed(program)));
        for (String argument : arguments) {
            String filled = argument.replace("PORT", Integer.toString(port));
            line.add(filled.contains("FREE") ? filled.replace("FREE", Integer.toString(Ports.reserve())) : filled);
        }
        Path log = folder.resolve("log");
        this.folder = folder;
        process = new ProcessBuilder(line)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        for (int attempt = 0; !listens(); attempt++) {
            if (process.waitFor(50, TimeUnit.MILLISECONDS) || attempt == 3600) {
                close();
                throw new AssertionError(program + " did not start: " + Files.readString(log));
            }
        }
    }

    /** The path of an installed program. */
    static String installed(String program) {
        Path path = SharedFolder.repository().resolve("proof/interop/target").resolve(program);
        if (!Files.isExecutable(path)) throw Skip.absent(program + " (run bin/prove stores --install)");
        return path.toString();
    }

    /** An S3 server whose buckets are the folders in {@code buckets}. */
    static StoreServer versity(Path folder, String region) throws IOException, InterruptedException {
        return new StoreServer(
                folder,
                "versitygw/versitygw",
                "--port=127.0.0.1:PORT",
                "--access=s3key",
                "--secret=s3secret",
                "--region=" + region,
                "--keep-alive",
                "--quiet",
                "posix",
                "--versioning-dir=" + Files.createDirectories(folder.resolve("versions")),
                Files.createDirectories(folder.resolve("buckets")).toString());
    }

    /** Ceph's gateway, from the system's packages. */
    static StoreServer ceph(Path folder) throws IOException, InterruptedException {
        if (!Files.isExecutable(Path.of("/usr/bin/radosgw"))) throw Skip.absent("radosgw (run .ci/install --all)");
        Path script = SharedFolder.repository().resolve("proof/interop/ceph/serve");
        return new StoreServer(folder, script.toString(), "PORT", "FREE");
    }

    private boolean listens() throws IOException {
        try {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            return true;
        } catch (ConnectException e) {
            return false;
        }
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
