package io.binnacle.prove;

import io.binnacle.base.SharedFolder;
import io.binnacle.prove.process.ServerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Lets a test make the recording that it compares with. {@code bin/record} sets {@code -Drecord.to=DIRECTORY}. The test
 * then runs real etcd in place of our server, reads its rows from the inputs, and writes down what it would compare.
 */
public final class Recording {
    private static final String TO = System.getProperty("record.to", "");

    private Recording() {}

    public static boolean isOn() {
        return !TO.isEmpty();
    }

    public static ServerCommand server() {
        return isOn() ? Needs.etcd37().server() : Needs.ourServer();
    }

    public static List<String> read(String file) throws IOException {
        return Files.readAllLines(
                isOn()
                        ? SharedFolder.repository().resolve("proof/interop/inputs/server/" + file)
                        : SharedFolder.file("golden/server/" + file));
    }

    public static void append(String file, List<String> lines) throws IOException {
        Files.write(Path.of(TO, file), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
