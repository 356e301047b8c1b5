package io.binnacle.prove.golden;

import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The data that real etcd serves from intact recorded directories at any revision. Each result is queried once and
 * cached. Not thread-safe.
 */
public final class Undamaged {
    private final Path goldenData;
    private final ServerCommand etcd;
    private final Path directory;
    private final Map<String, Contents> known = new HashMap<>();

    /** {@code directory} holds the working copies. */
    public Undamaged(Path goldenData, ServerCommand etcd, Path directory) {
        this.goldenData = goldenData;
        this.etcd = etcd;
        this.directory = directory;
    }

    Contents at(String base, long revision) throws IOException {
        String name = base + "-at-" + revision;
        Contents contents = known.get(name);
        if (contents == null) {
            contents = read(GoldenDirectory.read(goldenData, base), revision, directory.resolve(name));
            known.put(name, contents);
        }
        return contents;
    }

    private Contents read(GoldenDirectory golden, long revision, Path target) throws IOException {
        ServerSetup setup = golden.restore(target);
        try (ServerProcess _ = ServerProcess.start(etcd, setup);
                EtcdClient client = GoldenCheck.asRoot(setup)) {
            return Contents.at(revision, client);
        } catch (StartFailure e) {
            throw new IllegalStateException("etcd does not serve " + golden.name(), e);
        } finally {
            Directories.delete(target);
        }
    }
}
