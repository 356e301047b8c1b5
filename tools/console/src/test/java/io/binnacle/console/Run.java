package io.binnacle.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.stream.Stream;

/** A finished command of the program. */
record Run(int exit, String out, String err) {
    static Run of(Object... line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit = Main.run(Stream.of(line).map(Object::toString).toList(), RunningConsole.console(out, err));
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
