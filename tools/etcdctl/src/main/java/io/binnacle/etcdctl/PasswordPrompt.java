package io.binnacle.etcdctl;

import io.binnacle.base.command.Console;
import io.binnacle.base.command.RawText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Asks for a password on the terminal without showing it. */
final class PasswordPrompt {
    private PasswordPrompt() {}

    /** The line that is typed, without blanks around it; the end of input counts as an empty one. */
    static String ask(Console console, String prompt) {
        if (console.in() instanceof BorrowedInput) {
            // the terminal is told not to show what is typed by the process that it belongs to
            throw new BorrowedInput.Refused();
        }
        boolean terminal = Console.onTerminal(0) && echo(false); // before anybody is asked to type
        // or the shell after it would not show what is typed
        Thread interrupted = Thread.ofPlatform().unstarted(() -> echo(true));
        if (terminal) Runtime.getRuntime().addShutdownHook(interrupted);
        try {
            console.out().print(prompt).flush();
            return RawText.of(line(console)).strip();
        } finally {
            if (terminal) {
                Runtime.getRuntime().removeShutdownHook(interrupted);
                echo(true);
            }
            console.out().print("\n").flush();
        }
    }

    private static byte[] line(Console console) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            for (int next = console.in().read();
                    next >= 0 && next != '\n';
                    next = console.in().read()) {
                line.write(next);
            }
            return line.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException("standard input", e);
        }
    }

    private static boolean echo(boolean on) {
        try {
            return new ProcessBuilder("/bin/stty", on ? "echo" : "-echo")
                            .inheritIO()
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false; // no such program: then it is shown
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
