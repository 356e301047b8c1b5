package io.binnacle.console;

import io.binnacle.archive.Archive;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.text.GoNumbers;
import io.binnacle.base.text.RawText;
import io.binnacle.base.text.ReportText;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.console.source.FailoverClient;
import io.binnacle.console.source.FileTree;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.Source;
import io.binnacle.etcdbrctl.SharedSettings;
import io.binnacle.etcdctl.ConnectionFlags;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.DecoderFlags;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.Scratch;
import io.binnacle.toolkit.store.StoreFlags;
import io.binnacle.toolkit.store.StoreSettings;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The flags that say what to look at. etcdctl's are on the root command. */
final class SourceFlags {
    /** Flags of the store that only a writer needs, and those of the secondary store. */
    private static final Pattern RARE = Pattern.compile("secondary-.*|compress.*|.*(upload|chunk).*|ignore-journal");

    private static final String HOST_ROOT = "host-root";
    static final Flag AT = Flag.string("at", "read at this revision or time, such as 953 or \"10m ago\"");

    private SourceFlags() {}

    static Flag[] flags() {
        Stream<Flag> own = Stream.of(
                Flag.string(
                        "snapshot",
                        "a snapshot, a folder or archive of them, or a stopped member's directory;"
                                + " beside a cluster, its past"),
                Flag.of(
                        FlagType.STRING,
                        HOST_ROOT,
                        "/",
                        "look below this directory for the files of kubeadm, k3s and the backup service"),
                Flag.string("mask", "also mask the values of the keys in which this regular expression is found"),
                KeySelection.KUBERNETES_PREFIX,
                DecoderFlags.ENCRYPTION_CONFIG);
        Stream<Flag> store = Arrays.stream(ArchiveFlags.flags())
                .map(flag -> RARE.matcher(flag.name()).matches() ? flag.hide() : flag);
        return Stream.concat(own, store).toArray(Flag[]::new);
    }

    /**
     * Reads no key, and does not connect yet.
     *
     * @param prefix narrows only a cluster; null leaves it to the roles
     * @param past whether the backups of this host's service are of use
     */
    static Source open(Invocation given, @Nullable Bytes prefix, boolean writes, boolean past) throws CommandFailure {
        FlagValues flags = given.flags();
        FileTree file = flags.given("snapshot") ? tree(given) : null;
        boolean live = file == null || writes || namesCluster(flags);
        boolean storeNamed = StoreFlags.PRIMARY.read(flags, given.console()).isConfigured();
        // Backups hold all keys, which a login of the user's own may not be allowed to read.
        Invocation call = live ? onHost(given, past && file == null && !isSet(given, "user")) : given;
        if (live && file != null && !isSet(call, "endpoints", "discovery-srv")) {
            throw CommandFailure.of(1, "a snapshot is never written: name the cluster with --endpoints");
        }
        Decoder decoder = decoder(flags);
        FailoverClient connection = live ? connection(call) : null;
        StoreSettings store = StoreFlags.PRIMARY.read(flags, call.console());
        Archive archive = store.isConfigured() ? archive(call, storeNamed) : null;
        // Backups and snapshots hold all keys, so those beyond a prefix would seem to have been deleted.
        if ((archive != null || file != null) && prefix == null) prefix = Bytes.EMPTY;
        try {
            Scratch scratch = Scratch.in(store.tempDirectory());
            if (connection != null) return Source.of(connection, prefix, file, archive, decoder, scratch, Log.of(call));
            try {
                return Source.of(Check.present(file), archive, decoder, scratch, Log.of(call));
            } catch (IOException unreadable) {
                scratch.close();
                throw CommandFailure.of(1, Log.describe(unreadable));
            }
        } catch (IOException failure) {
            throw CommandFailure.of(1, Log.describe(failure) + ": check --snapstore-temp-directory");
        }
    }

    /** Backups that nobody asked for must not keep a user from the cluster, as when only root may read their key. */
    private static @Nullable Archive archive(Invocation call, boolean named) throws CommandFailure {
        try {
            return ArchiveFlags.openExisting(call);
        } catch (CommandFailure unusable) {
            if (named) throw unusable;
            Log.of(call).warn("going on without the backup service's store: " + unusable.getMessage());
            return null;
        }
    }

    /** Opens the source for a command that reads the moment {@link #AT}. A key narrows it as a prefix does. */
    static Source openAt(Invocation call, @Nullable Bytes key, boolean writes) throws CommandFailure {
        FlagValues flags = call.flags();
        String at = flags.string(AT.name());
        // An unset shell variable must not mean the present.
        if (flags.given(AT.name()) && at.isEmpty()) throw CommandFailure.of(1, "--at is empty");
        if (!writes && at.isEmpty() && flags.given("snapshot") && namesCluster(flags)) {
            throw CommandFailure.of(1, "give --at, or only one of --snapshot and --endpoints");
        }
        Source source = open(call, Source.isTime(at) ? null : key, writes, writes || !at.isEmpty());
        // Without backups, only the latest changes tell the time.
        if (Source.isTime(at) && source.backups() == null) source.follow();
        return source;
    }

    private static boolean namesCluster(FlagValues flags) {
        return Stream.of("endpoints", "discovery-srv", HOST_ROOT).anyMatch(flags::given);
    }

    private static boolean isSet(Invocation call, String... names) {
        return Stream.of(names)
                .anyMatch(name -> call.flags().given(name)
                        || call.console()
                                .environment()
                                .containsKey("ETCDCTL_"
                                        + name.toUpperCase(Locale.ROOT).replace('-', '_')));
    }

    /** Fills in what the user has left open: first as the API server does, and then as the backup service does. */
    private static Invocation onHost(Invocation call, boolean past) throws CommandFailure {
        boolean named = isSet(call, "endpoints", "discovery-srv", "cacert", "cert", "key", "user");
        if (!named) findControlPlane(call);
        Optional<Invocation> completed = SharedSettings.forConsole(call, named, past);
        if (!named
                && completed.isEmpty()
                && call.flags().given(HOST_ROOT)
                && !call.flags().given("endpoints")) {
            throw CommandFailure.of(1, "--host-root has no files of kubeadm, k3s or the backup service");
        }
        return completed.orElse(call);
    }

    private static void findControlPlane(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        try {
            Map<String, String> found = new ControlPlaneHost(call.console().file(flags.string(HOST_ROOT))).flags();
            if (!found.isEmpty()) call.err().line("As this host's API server does, using:");
            for (Map.Entry<String, String> flag : found.entrySet()) {
                if (flags.given(flag.getKey())) continue;
                flags.set(flag.getKey(), flag.getValue());
                call.err()
                        .line("  --" + flag.getKey() + "=" + ReportText.forShell(flag.getValue()))
                        .flush();
            }
        } catch (IOException | GoNumbers.Malformed unusable) {
            String hint = "cannot use this host's control plane: " + Log.describe(unusable)
                    + ". Give --endpoints, or use sudo if rights are lacking";
            if (flags.given(HOST_ROOT)) throw CommandFailure.of(1, hint);
            call.err().line("Warning: " + hint).flush();
        }
    }

    private static Decoder decoder(FlagValues flags) throws CommandFailure {
        Decoder decoder = DecoderFlags.read(flags);
        try {
            return flags.given("mask") ? decoder.masking(Pattern.compile(flags.string("mask"))) : decoder;
        } catch (PatternSyntaxException malformed) {
            throw CommandFailure.of(1, "--mask is no regular expression: " + malformed.getDescription());
        }
    }

    private static FailoverClient connection(Invocation call) throws CommandFailure {
        ClientConfig config = ConnectionFlags.read(call);
        long nanos = call.flags().nanos("command-timeout");
        if (nanos <= 0) throw CommandFailure.of(1, "--command-timeout must be positive");
        return new FailoverClient(config, call.console(), nanos, FailoverClient.AGENT);
    }

    private static FileTree tree(Invocation call) throws CommandFailure {
        String name = call.flags().string("snapshot");
        if (name.isEmpty()) throw CommandFailure.of(1, "--snapshot is empty");

        try {
            return FileTree.at(call.console().file(name));
        } catch (Problem absent) {
            throw CommandFailure.of(1, "--snapshot: " + absent.getMessage());
        }
    }

    /** The console's {@code --prefix}, or null. */
    static @Nullable Bytes prefix(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        if (!flags.given("prefix")) return null;
        if (flags.given("snapshot")
                || StoreFlags.PRIMARY.read(flags, call.console()).isConfigured()) {
            throw CommandFailure.of(1, "snapshots and backups are shown whole: drop --prefix");
        }
        return Bytes.of(RawText.bytes(flags.string("prefix")));
    }
}
