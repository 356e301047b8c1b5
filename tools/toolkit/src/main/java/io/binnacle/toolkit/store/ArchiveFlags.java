package io.binnacle.toolkit.store;

import io.binnacle.archive.Archive;
import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.Keyring;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The flags that say where an archive is and how its objects are compressed and encrypted. */
public final class ArchiveFlags {

    /** Stands for a store that could not be opened, so that it is not taken for an empty one. */
    private record Unopened(IOException cause) implements ObjectStore {
        @Override
        public boolean create(String name, Content content) throws IOException {
            throw cause;
        }

        @Override
        public InputStream read(String name, long offset) throws IOException {
            throw cause;
        }

        @Override
        public List<StoredObject> list(String folder, String after) throws IOException {
            throw cause;
        }

        @Override
        public boolean delete(String name) throws IOException {
            throw cause;
        }

        @Override
        public String location() {
            return "a store that could not be opened";
        }

        @Override
        public void close() {}
    }

    public static final Flag IGNORE_JOURNAL =
            Flag.bool("ignore-journal", "read by object names alone and write nothing; a last resort");

    private static final String COMPRESS = "compress-snapshots";
    private static final String POLICY = "compression-policy";

    private ArchiveFlags() {}

    /** The flags of the store, the secondary store, compression and encryption. */
    public static Flag[] flags() {
        List<Flag> compression = List.of(
                Flag.of(FlagType.BOOL, COMPRESS, "true", "compress new bases and deltas"),
                Flag.of(
                                FlagType.STRING,
                                POLICY,
                                "gzip",
                                "gzip, zlib, lzw, or zstd (which etcd-backup-restore cannot read)")
                        .offering("gzip", "zlib", "lzw", "zstd"));
        return Stream.of(
                        StoreFlags.PRIMARY.flags(),
                        StoreFlags.SECONDARY.flags(),
                        KeyFlags.PRIMARY.flags(),
                        compression,
                        List.of(IGNORE_JOURNAL))
                .flatMap(List::stream)
                .toArray(Flag[]::new);
    }

    /** Opens the archive. What it lacks or has damaged is read from the secondary store, if there is one. */
    public static Archive open(Invocation call) throws CommandFailure {
        return open(call, settings(call), store(call, StoreFlags.PRIMARY));
    }

    /** The same for a command that only reads, to which a missing folder is a mistake and not an empty store. */
    public static Archive openExisting(Invocation call) throws CommandFailure {
        return open(call, settings(call), existing(call));
    }

    private static Archive open(Invocation call, Archive.Settings settings, ObjectStore store) throws CommandFailure {
        StoreSettings second = StoreFlags.SECONDARY.read(call.flags(), call.console());
        Archive archive = call.flags().bool(IGNORE_JOURNAL.name())
                ? Archive.withoutJournal(store, settings)
                : new Archive(store, settings);
        if (!second.isConfigured()) return archive;
        try {
            return archive.backedBy(new Archive(second.open(), settings), Log.of(call)::warn);
        } catch (IOException failed) {
            Log.of(call).warn("cannot read from the secondary store: " + Log.describe(failed));
            return archive.backedBy(new Archive(new Unopened(failed), settings), _ -> {});
        }
    }

    /** Opens the archive in the secondary store; null if none is configured. */
    public static @Nullable Archive openSecondary(Invocation call) throws CommandFailure {
        if (!StoreFlags.SECONDARY.read(call.flags(), call.console()).isConfigured()) return null;
        Archive.Settings settings = settings(call);
        return new Archive(store(call, StoreFlags.SECONDARY), settings);
    }

    /** A mistyped folder fails at the first request, like a store that is away. */
    private static ObjectStore existing(Invocation call) throws CommandFailure {
        try {
            return StoreFlags.PRIMARY.read(call.flags(), call.console()).openExisting();
        } catch (IOException failed) {
            return new Unopened(failed);
        }
    }

    public static ObjectStore store(Invocation call, StoreFlags role) throws CommandFailure {
        try {
            return role.read(call.flags(), call.console()).open();
        } catch (IOException failed) {
            throw CommandFailure.of(
                    1, "failed to create snapstore from configured storage provider: " + Log.describe(failed));
        }
    }

    private static Archive.Settings settings(Invocation call) throws CommandFailure {
        Map<String, String> environment = call.console().environment();
        String host = environment.getOrDefault("POD_NAME", environment.getOrDefault("HOSTNAME", hostName()));
        return new Archive.Settings(
                codec(call.flags()),
                KeyFlags.PRIMARY.read(call, () -> Keyring.NONE),
                host + "/" + ProcessHandle.current().pid(),
                InstantSource.system());
    }

    /** Asks no name server, which may be away. */
    private static String hostName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException notLinux) {
            return "etcdbrctl";
        }
    }

    private static Codec codec(FlagValues flags) throws CommandFailure {
        if (!flags.bool(COMPRESS)) return Codec.NONE;
        Codec codec = switch (flags.string(POLICY)) {
            case "gzip" -> Codec.GZIP;
            case "zlib" -> Codec.ZLIB;
            case "lzw" -> Codec.LZW;
            case "zstd" -> Codec.ZSTD;
            default -> throw Options.invalid(flags.string(POLICY) + ": Compression Policy is not supported");
        };
        try {
            codec.load();
        } catch (IOException failed) {
            throw CommandFailure.of(1, Log.describe(failed));
        }
        return codec;
    }
}
