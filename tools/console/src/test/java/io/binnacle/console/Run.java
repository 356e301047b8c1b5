package io.binnacle.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.command.Console;
import io.binnacle.etcdbrctl.Etcdbrctl;
import io.binnacle.etcdctl.Etcdctl;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;

/** A finished command of the program. */
record Run(int exit, String out, String err) {
    static Run of(Object... line) {
        return run(Main::run, Stream.of(line));
    }

    /** A command of etcdbrctl, with its store in a folder. */
    static Run ofBackups(Path store, Object... line) {
        return run(Etcdbrctl::run, Stream.concat(Stream.of(line), Stream.of("--store-folder=" + store)));
    }

    static Run ofEtcdctl(String endpoint, Object... line) {
        return run(Etcdctl::run, Stream.concat(Stream.of("--endpoints=" + endpoint), Stream.of(line)));
    }

    /** Saves a member's snapshot, and returns the file. */
    static Path save(String endpoint, Path file) {
        ofEtcdctl(endpoint, "snapshot", "save", file).ok();
        return file;
    }

    static void backUp(String endpoint, Path store) {
        ofBackups(store, "snapshot", "--once", "--endpoints=" + endpoint).ok();
    }

    private static Run run(ToIntBiFunction<List<String>, Console> program, Stream<Object> line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit = program.applyAsInt(
                line.map(Object::toString).toList(), Console.detached(Map.of(), Path.of(""), out, err));
        return new Run(exit, out.toString(UTF_8), err.toString(UTF_8));
    }

    String ok() {
        assertThat(exit).as(err).isZero();
        return out;
    }

    String refusal() {
        assertThat(exit).as(out).isOne();
        return err;
    }

    /** A refusal that printed nothing else. */
    String failure() {
        assertThat(out).isEmpty();
        return refusal();
    }
}
