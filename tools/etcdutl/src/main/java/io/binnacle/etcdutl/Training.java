package io.binnacle.etcdutl;

import io.binnacle.base.command.Console;
import io.binnacle.base.command.NativeLine;
import io.binnacle.base.command.Output;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;

/** What the cache of classes is trained with: help and refusals, which load most of what a run needs. */
public final class Training {
    private Training() {}

    /** Runs them; the arguments do not matter. */
    public static void main(String[] arguments) {
        for (String line : new String[] {"version", "snapshot restore --help", "snapshot status /dev/null"}) {
            Output nowhere = new Output(OutputStream.nullOutputStream());
            Etcdutl.run(
                    NativeLine.of(line.split(" ")),
                    new Console(Map.of(), Path.of(""), InputStream.nullInputStream(), nowhere, nowhere, false));
        }
    }
}
