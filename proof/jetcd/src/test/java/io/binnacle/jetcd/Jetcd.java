package io.binnacle.jetcd;

import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.OurServer;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.DeleteOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One server process on an empty directory, and a jetcd client connected to it. Not thread-safe. */
final class Jetcd implements AutoCloseable {
    private static final long ANSWER_SECONDS_MAX = 30;

    private final Path directory;
    private final ServerProcess server;
    private final Client client;

    private Jetcd(Path directory, ServerProcess server, Client client) {
        this.directory = directory;
        this.server = server;
        this.client = client;
    }

    static Jetcd start(String... flags) throws Exception {
        Path directory = Files.createTempDirectory("jetcd");
        ServerSetup setup = ServerSetup.recorded(directory.resolve("data"), List.of(flags));
        ServerProcess server = ServerProcess.start(
                OurServer.find().orElseThrow(() -> new AssertionError("no bin/etcd in this repository")), setup);
        return new Jetcd(
                directory,
                server,
                Client.builder().endpoints("http://" + setup.clientAddress()).build());
    }

    Client client() {
        return client;
    }

    /** The member's address in the form that maintenance calls take. */
    String endpoint() {
        return "http://" + server.setup().clientAddress();
    }

    /** Returns the revision of the put. */
    long put(String key, String value) throws Exception {
        return get(client.getKVClient().put(bytes(key), bytes(value)))
                .getHeader()
                .getRevision();
    }

    /** Returns the revision of the deletion. */
    long deletePrefix(String prefix) throws Exception {
        DeleteOption all = DeleteOption.builder().isPrefix(true).build();
        return get(client.getKVClient().delete(bytes(prefix), all)).getHeader().getRevision();
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    static String text(ByteSequence bytes) {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Waits up to 30 seconds for the response. */
    static <T> T get(CompletableFuture<T> answer) throws Exception {
        return answer.get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
    }

    @Override
    public void close() throws IOException {
        client.close();
        server.close();
        Directories.delete(directory);
    }
}
