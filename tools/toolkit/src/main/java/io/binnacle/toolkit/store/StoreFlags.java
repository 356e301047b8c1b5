package io.binnacle.toolkit.store;

import io.binnacle.base.text.GoQuote;
import io.binnacle.cloud.CloudStore;
import io.binnacle.cloud.Provider;
import io.binnacle.cloud.bucket.CloudSettings;
import io.binnacle.cloud.bucket.Environment;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.objects.FolderStore;
import io.binnacle.objects.ObjectNames;
import io.binnacle.objects.ObjectStore;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The flags of one of the stores that a command works with. */
public enum StoreFlags {
    /** The store that holds the backups. */
    PRIMARY(""),
    /** The store that {@code copy} reads. Its provider and prefix default to those of the primary store. */
    SOURCE("source-"),
    /** The store that holds a second copy. */
    SECONDARY("secondary-");

    private static final String LOCAL = "Local";
    private static final List<String> KINDS = Stream.concat(
                    Stream.of(LOCAL), Arrays.stream(Provider.values()).map(Provider::label))
            .toList();
    private static final String PROVIDERS =
            String.join(", ", KINDS.subList(0, KINDS.size() - 1)) + " or " + KINDS.getLast();
    private static final Pattern CLOUD_VARIABLE = Pattern.compile("[A-Z]+_APPLICATION_CREDENTIALS(_JSON)?|OS_AUTH_URL"
            + "|(AWS|ECS|ALICLOUD)_ACCESS_KEY_ID|AWS_(ROLE_ARN|PROFILE|ENDPOINT_URL(_S3)?)|AZURE_STORAGE_[A-Z_]+");
    private static final int WARNINGS = 3;
    private static final long CHUNK_BYTES_MIN = 5 << 20;

    private final String role;

    StoreFlags(String role) {
        this.role = role;
    }

    public List<Flag> flags() {
        return List.of(
                text(
                                "store",
                                "the store as a folder or a URL, such as s3://bucket/prefix, gs://bucket or"
                                        + " az://container")
                        .offeringDirectories(),
                text("storage-provider", "kind of store: " + PROVIDERS).offering(KINDS.toArray(String[]::new)),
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
        StoreUrl url = url(values, console);
        String prefix = prefix(values, console, url);
        Provider provider = provider(values, console, url);
        String container = url == null ? container(values, console) : url.container();
        StoreSettings.Opener opener;
        if (provider == null) {
            refuseBucketFlags(values);
            opener = mustExist -> {
                Path folder = url == null ? underHome(values, console, container) : StoreUrl.folder(container, console);
                return open(folder, prefix, mustExist || (this == SOURCE && url != null));
            };
        } else {
            if (StoreFlags.class.getResource("/software/amazon/awssdk/services/s3/S3Client.class") == null) {
                throw Options.invalid("the server's packages keep backups only in folders: for " + provider.label()
                        + ", install binnacle-console or binnacle-etcdbrctl, and run that");
            }
            CloudSettings settings = cloud(values, console, container, prefix, url == null ? "" : url.endpoint());
            opener = _ -> CloudStore.open(provider, settings);
        }
        return new StoreSettings(
                url != null
                        || provider != null
                        || !inherited(values, "storage-provider").isEmpty(),
                console.file(values.string(role + "snapstore-temp-directory")),
                opener,
                Options.rate(values, role + "store-upload-limit"),
                Options.rate(values, role + "store-download-limit"));
    }

    /** The store, if a single flag names it. */
    private @Nullable StoreUrl url(FlagValues values, Console console) throws CommandFailure {
        List<String> given = Stream.of("store", "store-folder", "store-container")
                .map(role::concat)
                .filter(flag -> !values.string(flag).isEmpty())
                .toList();
        if (given.size() > 1) throw oneOrTheOther(given.get(0), given.get(1));
        if (!given.isEmpty() && !given.getFirst().endsWith("container")) {
            return StoreUrl.parse("--" + given.getFirst(), values.string(given.getFirst()));
        }
        String container = container(values, console);
        return StoreUrl.isUrl(container) ? StoreUrl.parse("--" + role + "store-container", container) : null;
    }

    private String container(FlagValues values, Console console) {
        String named = values.string(role + "store-container");
        return named.isEmpty() ? console.environment().getOrDefault(variablePrefix() + "STORAGE_CONTAINER", "") : named;
    }

    /** Null for a folder. */
    private @Nullable Provider provider(FlagValues values, Console console, @Nullable StoreUrl url)
            throws CommandFailure {
        String name = values.string(role + "storage-provider");
        if (name.isEmpty()) {
            if (url != null) return url.provider();
            return this == SOURCE ? PRIMARY.provider(values, console, PRIMARY.url(values, console)) : null;
        }
        Provider named = Provider.named(name).orElse(null);
        if (named == null && !name.equalsIgnoreCase(LOCAL)) {
            throw Options.invalid(
                    "unsupported storage provider : " + name + "; --" + role + "storage-provider takes " + PROVIDERS);
        }
        if (url == null || url.provider() == named) return named;
        if (url.provider() == Provider.S3 && named != null && named.speaksS3()) return named;
        throw Options.invalid("--" + role + "storage-provider " + name + " does not fit the store's "
                + (url.provider() == null ? "folder" : "URL") + "; give one or the other");
    }

    private static CommandFailure oneOrTheOther(String flag, String other) {
        return Options.invalid("--" + flag + " takes the place of --" + other + "; give one or the other");
    }

    /** Rejects bucket flags on a local folder, or the operator would believe that local backups are in a bucket. */
    private void refuseBucketFlags(FlagValues values) throws CommandFailure {
        for (String name : List.of("store-endpoint-override", "store-cacert", "store-login")) {
            String value = values.string(role + name);
            if (value.isEmpty() || value.equals("credentials")) continue;
            throw Options.invalid(
                    "--" + role + name + " is for a bucket, but the store would be a local folder: give --" + role
                            + "store s3://BUCKET/PREFIX or --" + role + "storage-provider");
        }
    }

    private CloudSettings cloud(FlagValues values, Console console, String container, String prefix, String urlEndpoint)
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
        String endpoint = values.string(role + "store-endpoint-override");
        return new CloudSettings(
                container,
                prefix,
                endpoint.isEmpty() ? urlEndpoint : endpoint,
                authorities.isEmpty() ? null : console.file(authorities),
                login.equals("machine"),
                timeout,
                values.number(role + "min-chunk-size"),
                values.number(role + "max-parallel-chunk-uploads") != 1,
                new Environment(
                        console.environment(), variablePrefix(), console.directory(), log(values, console)::warn));
    }

    private Log log(FlagValues values, Console console) {
        return new Log(console.err(), values.has("log-level") ? values.number("log-level") : WARNINGS)
                .actor(role + "store");
    }

    /** Even an absolute container lies under the home folder: existing manifests mount their volume there. */
    private Path underHome(FlagValues values, Console console, String container) throws IOException {
        String home = console.environment().getOrDefault("HOME", "");
        if (home.isEmpty()) throw new IOException("$HOME is not defined; set it, or use --" + role + "store-folder");
        Path folder = console.directory()
                .resolve(Path.of(home, container.isEmpty() ? "default.bkp" : container))
                .normalize();
        Optional<String> variable = console.environment().keySet().stream()
                .filter(name -> name.startsWith(variablePrefix()))
                .filter(name -> CLOUD_VARIABLE
                        .matcher(name.substring(variablePrefix().length()))
                        .matches())
                .min(Comparator.naturalOrder());
        if (variable.isPresent() && inherited(values, "storage-provider").isEmpty()) {
            String doubt = variable.get() + " is set, but without a provider the store is the local folder " + folder
                    + ": give --" + role + "storage-provider, with Local if that is meant";
            if (!Files.exists(folder)) throw new IOException(doubt);
            log(values, console).warn(doubt); // it may hold the only backups
        }
        return folder;
    }

    private static ObjectStore open(Path folder, String prefix, boolean mustExist) throws IOException {
        ObjectStore store = new FolderStore(folder, prefix);
        if (mustExist && Files.notExists(Path.of(store.location()))) {
            throw new IOException("the folder " + store.location() + " does not exist: check its name and its mount");
        }
        return store;
    }

    private String inherited(FlagValues values, String name) {
        String own = values.string(role + name);
        return own.isEmpty() && this == SOURCE && values.has(name) ? values.string(name) : own;
    }

    /** The normalized prefix. It keeps a leading slash, which in a bucket may be part of the objects' keys. */
    private String prefix(FlagValues values, Console console, @Nullable StoreUrl url) throws CommandFailure {
        String given = values.string(role + "store-prefix");
        if (this == SOURCE
                && given.isEmpty()
                && values.string("source-store").isEmpty()
                && (url == null || url.path().isEmpty())) {
            return PRIMARY.prefix(values, console, PRIMARY.url(values, console));
        }
        if (url != null && !url.path().isEmpty()) given = url.path() + "/" + given;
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
