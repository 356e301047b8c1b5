package io.binnacle.etcdbrctl.restore;

import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Invocation;
import io.binnacle.etcdbrctl.store.StoreFlags;
import io.binnacle.io.SystemDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A private directory that is removed on closing. */
record Scratch(Path path) implements Closeable {
    static Scratch in(Path parent) throws IOException {
        new SystemDisk().createDirectories(parent.toAbsolutePath());
        return new Scratch(Files.createTempDirectory(parent, "etcdbrctl-replay-"));
    }

    static Path parent(Invocation call) throws CommandFailure {
        return StoreFlags.PRIMARY.read(call.flags(), call.console()).tempDirectory();
    }

    @Override
    public void close() throws IOException {
        new SystemDisk().deleteTree(path);
    }
}
