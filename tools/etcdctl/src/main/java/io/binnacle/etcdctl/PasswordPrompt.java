package io.binnacle.etcdctl;

import io.binnacle.base.text.RawText;
import io.binnacle.command.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** Prompts for a password on the terminal without echoing it. */
final class PasswordPrompt {
    private PasswordPrompt() {}

    /** Returns the typed line without surrounding whitespace. End of input counts as an empty line. */
    static String ask(Console console, String prompt) {
        boolean terminal = Console.onTerminal(0) && echo(false); // before showing the prompt
        // otherwise the shell would be left with echo off
        Thread interrupted = Thread.ofPlatform().unstarted(() -> echo(true));
        if (terminal) Runtime.getRuntime().addShutdownHook(interrupted);
        try {
            console.out().print(prompt).flush();
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            InputLines.read(console.in(), line);
            return RawText.of(line.toByteArray()).strip();
        } finally {
            if (terminal) {
                Runtime.getRuntime().removeShutdownHook(interrupted);
                echo(true);
            }
            console.out().print("\n").flush();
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
            return false; // program not found, so input is echoed
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
