package io.binnacle.console;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.cli.Binnacle;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Preparing;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.SnapshotHash;
import io.binnacle.console.source.Source;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.ValueFormat;
import io.binnacle.kubernetes.View;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;

/** {@code get}: prints values, decoded. */
final class GetCommand {
    private static final Flag OUTPUT = Flag.of(
                    FlagType.STRING, "output", "yaml", "the form of a Kubernetes object (yaml, json)")
            .letter('o')
            .offering("json", "yaml");
    private static final Flag MANAGED_FIELDS = Flag.bool("show-managed-fields", "keep metadata.managedFields");
    private static final Flag SECRETS = Flag.bool("show-secrets", "do not mask Secrets");
    private static final Flag PREFIX = Flag.bool("prefix", "print all keys that begin with KEY, each before its value");
    private static final Flag KEYS_ONLY = Flag.bool("keys-only", "print no values");

    private GetCommand() {}

    static Command command() {
        return Binnacle.placeholder("get")
                .describes("""
                    Prints a Kubernetes object as kubectl does, and any other value as JSON, text or hex. It reads a
                    cluster, a snapshot or a store of backups, and needs no API server.\
                    """)
                .example("""
                      binnacle get /registry/deployments/shop/web
                      binnacle get /registry/deployments/shop/web -o json --snapshot backup.db --at 953\
                    """)
                .flags(OUTPUT, MANAGED_FIELDS, SECRETS, PREFIX, KEYS_ONLY, SourceFlags.AT)
                .flags(SourceFlags.flags())
                .exactly(1)
                .runs(GetCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        View view = new View(syntax(flags), flags.bool(MANAGED_FIELDS.name()));
        Bytes key = Bytes.of(RawText.bytes(call.arguments().getFirst()));
        boolean many = flags.bool(PREFIX.name());
        if (key.isEmpty() && !many) throw CommandFailure.of(1, "the key is empty");
        try (Source source = SourceFlags.openAt(call, key, false)) {
            if (source.facts() != null && Preparing.await(source::hash) == SnapshotHash.WRONG) {
                call.err().line(SnapshotHash.WRONG.sentence());
            }
            long revision = Preparing.await(() -> source.revision(flags.string(SourceFlags.AT.name())));
            RevisionView moment = Preparing.await(() -> source.at(revision));
            WriteCommands.warnOfSnapshots(call, source, revision);
            if (source.snapshots().holding(revision) != null)
                call.err().line("This is " + WriteCommands.describe(moment.shown(), source));
            if (many) {
                moment.each(Keys.under(key), _ -> true, pair -> print(call, source.decoder(), pair, view));
                return;
            }
            KeyValue pair = moment.get(key);
            if (pair == null) throw Problem.missing("there is no key " + Keys.text(key) + " at revision " + revision);
            print(call, source.decoder(), pair, view);
        } catch (IOException failure) {
            throw CommandFailure.of(1, Log.describe(failure));
        }
    }

    private static void print(Invocation call, Decoder decoder, KeyValue pair, View view) throws Problem {
        FlagValues flags = call.flags();
        if (flags.bool(PREFIX.name()) || flags.bool(KEYS_ONLY.name()))
            call.out().line(Keys.text(pair.key()));
        if (flags.bool(KEYS_ONLY.name())) return;
        Decoded decoded = decoder.decode(pair);
        if (decoded.format() == ValueFormat.ENCRYPTED && !flags.bool(PREFIX.name())) {
            throw Problem.invalid("the value is encrypted as " + decoded.encryption() + ". " + decoded.note());
        }
        if (flags.bool(SECRETS.name())) decoded = decoded.revealed();
        String text = decoded.text(view);
        call.out().print(text.endsWith("\n") ? text : text + "\n").flush();
        if (!decoded.note().isEmpty()) call.err().line(decoded.note());
        if (decoded.isMasked()) call.err().line("Secrets are masked; --show-secrets prints them.");
    }

    private static View.Syntax syntax(FlagValues flags) throws CommandFailure {
        if (flags.given("write-out")) throw CommandFailure.of(1, "get takes -o yaml or -o json, not --write-out");
        return switch (flags.string(OUTPUT.name())) {
            case "yaml" -> View.Syntax.YAML;
            case "json" -> View.Syntax.JSON;
            default -> throw CommandFailure.of(1, "--output must be yaml or json");
        };
    }
}
