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
import io.binnacle.console.source.SnapshotHash;
import io.binnacle.console.source.Source;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.ValueFormat;
import io.binnacle.kubernetes.View;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;

/** {@code get}: prints one value, decoded. */
final class GetCommand {
    private static final Flag OUTPUT = Flag.of(
                    FlagType.STRING, "output", "yaml", "the form of a Kubernetes object (yaml, json)")
            .letter('o')
            .offering("json", "yaml");
    private static final Flag MANAGED_FIELDS = Flag.bool("show-managed-fields", "keep metadata.managedFields");
    private static final Flag SECRETS = Flag.bool("show-secrets", "do not mask Secrets");
    private static final Flag AT = Flag.string("at", "read at this revision or time, such as 953 or \"10m ago\"");

    private interface Question<T> {
        T ask() throws IOException;
    }

    private GetCommand() {}

    static Command command() {
        return Binnacle.get()
                .describes("""
                    Prints a Kubernetes object as kubectl does, and any other value as JSON, text or hex. It reads a
                    cluster, a snapshot or a store of backups, and needs no API server.\
                    """)
                .example("""
                      binnacle get /registry/deployments/shop/web
                      binnacle get /registry/deployments/shop/web -o json --snapshot backup.db --at 953\
                    """)
                .flags(OUTPUT, MANAGED_FIELDS, SECRETS, AT)
                .flags(SourceFlags.flags())
                .exactly(1)
                .runs(GetCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure {
        FlagValues flags = call.flags();
        View view = new View(syntax(flags), flags.bool(MANAGED_FIELDS.name()));
        Bytes key = Bytes.of(RawText.bytes(call.arguments().getFirst()));
        if (key.isEmpty()) throw CommandFailure.of(1, "the key is empty");
        // An unset shell variable must not mean the present.
        if (flags.given(AT.name()) && flags.string(AT.name()).isEmpty()) throw CommandFailure.of(1, "--at is empty");
        Decoded decoded;
        String at = flags.string(AT.name());
        try (Source source = SourceFlags.open(call, Source.isTime(at) ? null : key)) {
            // Without backups, only the latest changes tell the time.
            if (Source.isTime(at) && source.backups() == null) source.follow();
            if (source.facts() != null && prepared(source::hash) == SnapshotHash.WRONG) {
                call.err().line(SnapshotHash.WRONG.sentence());
            }
            decoded = source.decoder().decode(read(source, key, at));
        } catch (IOException failure) {
            throw CommandFailure.of(1, Log.describe(failure));
        }
        if (decoded.format() == ValueFormat.ENCRYPTED) {
            throw CommandFailure.of(1, "the value is encrypted as " + decoded.encryption() + ". " + decoded.note());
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

    private static KeyValue read(Source source, Bytes key, String at) throws IOException {
        long revision = prepared(() -> source.revision(at));
        KeyValue pair = prepared(() -> source.at(revision)).get(key);
        if (pair != null) return pair;
        throw Problem.missing("there is no key " + Keys.text(key) + " at revision " + revision);
    }

    /** Ends when the work in the background is done, or fails. */
    private static <T> T prepared(Question<T> question) throws IOException {
        while (true) {
            try {
                return question.ask();
            } catch (Preparing _) {
                // the work is still running, and the next attempt waits for it again
            }
        }
    }
}
