package io.binnacle.console;

import io.binnacle.base.SharedFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/** The recorded Kubernetes cluster. */
public final class Golden {
    private Golden() {}

    /** Unpacks its snapshot into a directory. */
    public static Path snapshot(Path directory) throws IOException {
        Path file = directory.resolve("snapshot.db");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file("snapshot.db.gz")))) {
            Files.copy(in, file);
        }
        return file;
    }

    /** One of its files, such as {@code encryption.yaml}. */
    public static Path file(String name) {
        return SharedFolder.file("golden/kubernetes/" + name);
    }
}
