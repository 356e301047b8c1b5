package io.binnacle.console;

import io.binnacle.archive.Archive;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.text.RawText;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.console.source.FailoverClient;
import io.binnacle.console.source.Source;
import io.binnacle.etcdctl.ConnectionFlags;
import io.binnacle.io.DataLayout;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.restore.MalformedDatabase;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.DecoderFlags;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.Scratch;
import io.binnacle.toolkit.store.StoreFlags;
import io.binnacle.toolkit.store.StoreSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The flags that say what to look at. etcdctl's are on the root command. */
final class SourceFlags {
    /** Flags of the store that only a writer needs, and those of the secondary store. */
    private static final Pattern RARE = Pattern.compile("secondary-.*|compress.*|.*(upload|chunk).*|ignore-journal");

    private SourceFlags() {}

    static Flag[] flags() {
        Stream<Flag> own = Stream.of(
                Flag.string(
                        "snapshot",
                        "look at this snapshot file or directory of a stopped member, instead of a cluster"),
                Flag.string("mask", "also mask the values of the keys in which this regular expression is found"),
                KeySelection.KUBERNETES_PREFIX,
                DecoderFlags.ENCRYPTION_CONFIG);
        Stream<Flag> store = Arrays.stream(ArchiveFlags.flags())
                .map(flag -> RARE.matcher(flag.name()).matches() ? flag.hide() : flag);
        return Stream.concat(own, store).toArray(Flag[]::new);
    }

    /** Reads no key, and does not connect yet. The prefix narrows only a cluster; null leaves it to the roles. */
    static Source open(Invocation call, @Nullable Bytes prefix) throws CommandFailure {
        FlagValues flags = call.flags();
        Decoder decoder = decoder(flags);
        Path file = flags.given("snapshot") ? file(call) : null;
        FailoverClient connection = file == null ? connection(call) : null;
        StoreSettings store = StoreFlags.PRIMARY.read(flags, call.console());
        Archive archive = store.isConfigured() ? ArchiveFlags.openExisting(call) : null;
        // Backups hold all keys, so those beyond a prefix would seem to have been deleted.
        if (archive != null && prefix == null) prefix = Bytes.EMPTY;
        try {
            Scratch scratch = Scratch.in(store.tempDirectory());
            if (connection != null) return Source.of(connection, prefix, archive, decoder, scratch, Log.of(call));
            try {
                return Source.of(Check.present(file), archive, decoder, scratch, Log.of(call));
            } catch (IOException unreadable) {
                scratch.close();
                String advice = unreadable instanceof MalformedDatabase
                        ? "--snapshot takes what etcdctl snapshot save wrote, unpacked"
                        : "if a member is using it, give --endpoints instead";
                throw CommandFailure.of(1, Log.describe(unreadable) + ": " + advice);
            }
        } catch (IOException failure) {
            throw CommandFailure.of(1, Log.describe(failure) + ": check --snapstore-temp-directory");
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
        return new FailoverClient(config, call.console(), nanos);
    }

    private static Path file(Invocation call) throws CommandFailure {
        String name = call.flags().string("snapshot");
        if (name.isEmpty()) throw CommandFailure.of(1, "--snapshot is empty");
        if (call.flags().given("endpoints")) throw CommandFailure.of(1, "give --snapshot or --endpoints, not both");
        Path given = call.console().file(name);
        Path file = Files.isDirectory(given) ? given.resolve(DataLayout.DATABASE) : given;
        if (!Files.isRegularFile(file)) throw CommandFailure.of(1, "--snapshot: there is no file " + file);
        return file;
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
