package io.binnacle.etcdutl;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.command.Console;
import io.binnacle.command.NativeLine;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The training run for the class cache. It runs the commands that read a whole database on a small one. */
public final class Training {
    private static final int REVISIONS = 20_000;

    private Training() {}

    /** Runs the training commands. The argument is a new directory, which the caller removes. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createDirectories(Path.of(arguments[0]));
        writeDatabase(directory.resolve("db"));
        for (String line : List.of(
                "version",
                "snapshot restore --help",
                "snapshot status db",
                "snapshot status db -w table",
                "snapshot restore db --skip-hash-check --data-dir restored",
                "hashkv restored/member/snap/db",
                "defrag --data-dir restored")) {
            Console console = Console.detached(Map.of(), directory, OutputStream.nullOutputStream());
            Check.that(Etcdutl.run(NativeLine.of(line.split(" ")), console) == 0, "etcdutl " + line + " has failed");
        }
    }

    private static void writeDatabase(Path path) {
        try (BoltFile file = BoltFile.open(new SystemDisk(), path, BoltOptions.defaults())) {
            BoltWriter writer = file.begin();
            for (Bucket bucket : Bucket.byName()) writer.createBucket(bucket.bucketName());
            Bytes value = Bytes.of(new byte[500]);
            for (int revision = 2; revision < REVISIONS; revision++) {
                KeyValue pair = new KeyValue(Bytes.utf8("/registry/" + revision), revision, revision, 1, value, 0);
                writer.put(Bucket.KEY.bucketName(), RevisionKey.put(revision, 0), pair.encoded());
            }
            writer.commit();
        }
    }
}
