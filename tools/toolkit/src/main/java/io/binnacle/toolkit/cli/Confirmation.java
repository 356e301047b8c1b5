package io.binnacle.toolkit.cli;

import io.binnacle.base.Threads;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Asks the operator before a write. */
public final class Confirmation {
    private static final int ANSWER_BYTES_MAX = 64;

    private Confirmation() {}

    /** Throws unless the answer is yes. */
    public static void require(Invocation call, String question)
            throws IOException, CommandFailure, InterruptedException {
        if (!ask(call, question)) throw CommandFailure.of(1, "nothing was written: answer yes, or add --yes");
    }

    private static boolean ask(Invocation call, String question) throws IOException, InterruptedException {
        call.err().print(question + " [y/N] ").flush();
        // A read of standard input cannot be interrupted, but the wait for it can.
        FutureTask<String> answer =
                new FutureTask<>(() -> readLine(call.console().in()));
        Threads.platform("answer", Log.of(call)::error).daemon().start(answer);
        try {
            return Set.of("y", "yes").contains(answer.get());
        } catch (ExecutionException e) {
            throw new IOException("cannot read the answer from standard input: add --yes", e);
        }
    }

    private static String readLine(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int read; line.length() < ANSWER_BYTES_MAX && (read = in.read()) >= 0 && read != '\n'; ) {
            line.append((char) read);
        }
        return line.toString().strip().toLowerCase(Locale.ROOT);
    }
}
