package io.binnacle.etcdbrctl.store;

import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Console;
import io.binnacle.base.command.Flag;
import io.binnacle.base.command.FlagType;
import io.binnacle.base.command.FlagValues;
import io.binnacle.base.command.GoQuote;
import io.binnacle.cloud.CloudStore;
import io.binnacle.cloud.Provider;
import io.binnacle.cloud.bucket.CloudSettings;
import io.binnacle.cloud.bucket.Environment;
import io.binnacle.etcdbrctl.cli.Log;
import io.binnacle.etcdbrctl.cli.Options;
import io.binnacle.objects.FolderStore;
import io.binnacle.objects.ObjectNames;
import io.binnacle.objects.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The flags of one of the stores that a command works with. */
public enum StoreFlags {
    /** The store that holds the backups. */
    PRIMARY(""),
    /** The store that {@code copy} reads. Its provider and prefix default to those of the primary store. */
    SOURCE("source-"),
    /** The store that holds a second copy. */
    SECONDARY("secondary-");

    private static final int WARNINGS = 3;
    private static final long CHUNK_BYTES_MIN = 5 << 20;

    private final String role;

    StoreFlags(String role) {
        this.role = role;
    }

    /** The flags, to be added to a command. */
    public List<Flag> flags() {
        return List.of(
                text("storage-provider", "kind of store: Local, S3, GCS, ABS, Swift, OSS, ECS or OCS")
                        .offering("Local", "S3", "GCS", "ABS", "Swift", "OSS", "ECS", "OCS"),
                text(
                        "store-container",
                        "bucket, or for Local a folder under $HOME (or set " + variablePrefix() + "STORAGE_CONTAINER)"),
                text("store-folder", "folder to use as the store, instead of a provider and container")
                        .offeringDirectories(),
                text("store-prefix", "path of this cluster's backups within the bucket or folder"),
                text("store-endpoint-override", "URL of the store, if it is not the provider's usual one"),
                text("store-cacert", "PEM file of further authorities to trust for the store's certificate"),
                flag(
                                FlagType.STRING,
                                "store-login",
                                "credentials",
                                "credentials (from files or variables), or machine (asks the cloud's metadata service)")
                        .offering("credentials", "machine"),
                flag(FlagType.DURATION, "store-timeout", "30s", "how long a request to the store may make no progress"),
                text("store-upload-limit", "bytes per second written to the store, such as 20MB or 512KiB"),
                text("store-download-limit", "bytes per second read from the store, such as 20MB or 512KiB"),
                flag(
                        FlagType.UINT,
                        "max-parallel-chunk-uploads",
                        "5",
                        "above 1, a part is sent while the next one is prepared"),
                flag(
                        FlagType.INT,
                        "min-chunk-size",
                        Long.toString(CHUNK_BYTES_MIN),
                        "bytes in each part of an upload, kept between 12 and 24 MiB"),
                flag(FlagType.STRING, "snapstore-temp-directory", "/tmp", "folder for temporary files")
                        .offeringDirectories());
    }

    private Flag text(String name, String usage) {
        return flag(FlagType.STRING, name, "", usage);
    }

    private Flag flag(FlagType type, String name, String initial, String usage) {
        return Flag.of(type, role + name, initial, usage);
    }

    private String variablePrefix() {
        return this == PRIMARY ? "" : name() + "_";
    }

    /** Checks the values. Credentials are not read until the store is opened. */
    public StoreSettings read(FlagValues values, Console console) throws CommandFailure {
        if (values.number(role + "max-parallel-chunk-uploads") == 0) {
            throw Options.invalid("max parallel chunk uploads should be greater than zero");
        }
        if (values.number(role + "min-chunk-size") < CHUNK_BYTES_MIN) {
            throw Options.invalid(
                    "min chunk size for multi-part chunk upload should be greater than or equal to 5 MiB");
        }
        String prefix = prefix(values);
        return new StoreSettings(
                !inherited(values, "storage-provider").isEmpty()
                        || !values.string(role + "store-folder").isEmpty(),
                prefix,
                console.file(values.string(role + "snapstore-temp-directory")),
                opener(values, console, prefix),
                Options.rate(values, role + "store-upload-limit"),
                Options.rate(values, role + "store-download-limit"));
    }

    private StoreSettings.Opener opener(FlagValues values, Console console, String prefix) throws CommandFailure {
        String folder = values.string(role + "store-folder");
        String named = values.string(role + "store-container");
        if (!folder.isEmpty()) {
            if (!named.isEmpty() || !isLocal(values.string(role + "storage-provider"))) {
                throw Options.invalid("--" + role
                        + "store-folder takes the place of a provider and container; give one or the other");
            }
            return () -> new FolderStore(console.file(folder + "/" + prefix));
        }
        Map<String, String> environment = console.environment();
        String container =
                named.isEmpty() ? environment.getOrDefault(variablePrefix() + "STORAGE_CONTAINER", "") : named;
        String provider = inherited(values, "storage-provider");
        if (isLocal(provider)) return () -> underHome(console, container, prefix);
        CloudSettings settings = cloud(values, console, container, prefix);
        return () -> CloudStore.open(
                Provider.named(provider)
                        .orElseThrow(() -> new IOException("unsupported storage provider : " + provider)),
                settings);
    }

    private CloudSettings cloud(FlagValues values, Console console, String container, String prefix)
            throws CommandFailure {
        String login = values.string(role + "store-login");
        if (!login.equals("credentials") && !login.equals("machine")) {
            throw invalid("store-login", login, "credentials or machine");
        }
        Duration timeout = Duration.ofNanos(values.nanos(role + "store-timeout"));
        if (!timeout.isPositive()) {
            throw invalid("store-timeout", values.text(role + "store-timeout"), "greater than zero");
        }
        String authorities = values.string(role + "store-cacert");
        Log log = new Log(console.err(), values.has("log-level") ? values.number("log-level") : WARNINGS)
                .actor(role + "store");
        return new CloudSettings(
                container,
                prefix,
                values.string(role + "store-endpoint-override"),
                authorities.isEmpty() ? null : console.file(authorities),
                login.equals("machine"),
                timeout,
                values.number(role + "min-chunk-size"),
                values.number(role + "max-parallel-chunk-uploads") != 1,
                new Environment(console.environment(), variablePrefix(), console.directory(), log::warn));
    }

    private static boolean isLocal(String provider) {
        return provider.isEmpty() || provider.equals("Local");
    }

    /** Even an absolute container lies under the home folder: existing manifests mount their volume there. */
    private ObjectStore underHome(Console console, String container, String prefix) throws IOException {
        String home = console.environment().getOrDefault("HOME", "");
        if (home.isEmpty()) throw new IOException("$HOME is not defined; set it, or use --" + role + "store-folder");
        Path root = Path.of(home, container.isEmpty() ? "default.bkp" : container, prefix);
        return new FolderStore(console.directory().resolve(root).normalize());
    }

    private String inherited(FlagValues values, String name) {
        String own = values.string(role + name);
        return own.isEmpty() && this == SOURCE && values.has(name) ? values.string(name) : own;
    }

    /** A leading slash stays, because in a bucket it is part of the key. */
    private String prefix(FlagValues values) throws CommandFailure {
        String given = inherited(values, "store-prefix");
        String path = Arrays.stream(given.split("/", -1))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .collect(Collectors.joining("/"));
        if (!path.isEmpty() && !ObjectNames.isValid(path)) {
            throw invalid("store-prefix", given, "a path within the container");
        }
        return given.startsWith("/") ? "/" + path : path;
    }

    private CommandFailure invalid(String name, String value, String expected) {
        return Options.invalid("--" + role + name + " must be " + expected + ", not " + GoQuote.quote(value));
    }
}
