package io.binnacle.toolkit.store;

import io.binnacle.archive.format.Keyring;
import io.binnacle.base.TextFile;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/** The flags that say where encryption keys come from. */
public enum KeyFlags {
    PRIMARY("", "the first encrypts, and all decrypt"),
    SOURCE("source-", "by default those of the destination");

    private final String file;
    private final String command;
    private final String meaning;

    KeyFlags(String role, String meaning) {
        file = role + "encryption-key-file";
        command = role + "encryption-key-command";
        this.meaning = meaning;
    }

    public List<Flag> flags() {
        return List.of(
                Flag.string(file, "file of 32-byte keys in base64 or hex, one a line; " + meaning),
                Flag.string(command, "shell command that prints what --" + file + " would hold"));
    }

    /** Gets the keys once, so that a mistake shows at the start. A file is read again for each object. */
    public Keyring.Source read(Invocation call, Keyring.Source otherwise) throws CommandFailure {
        String path = call.flags().string(file);
        String line = call.flags().string(command);
        if (path.isEmpty() && line.isEmpty()) {
            // An unset shell variable must not switch encryption off.
            for (String flag : List.of(file, command)) {
                if (call.flags().given(flag)) throw Options.invalid("--" + flag + " is empty");
            }
            return otherwise;
        }
        if (!path.isEmpty() && !line.isEmpty()) {
            throw Options.invalid("give --" + file + " or --" + command + ", not both");
        }
        Keyring.Source source = line.isEmpty()
                ? () -> Keyring.parse(text(call.console().file(path)), path)
                : new KeyCommand("--" + command, line, call.console(), KeyCommand.TIMEOUT, InstantSource.system());
        try {
            source.keys();
        } catch (IOException failed) {
            throw Options.invalid(Log.describe(failed));
        }
        return source;
    }

    private String text(Path path) throws IOException {
        try {
            return TextFile.read(path);
        } catch (IOException failed) {
            throw new IOException("--" + file + ": " + Log.describe(failed), failed);
        }
    }
}
