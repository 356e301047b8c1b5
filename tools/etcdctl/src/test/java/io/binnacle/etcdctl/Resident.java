package io.binnacle.etcdctl;

import io.binnacle.client.dns.NameCache;
import io.binnacle.command.Console;
import io.binnacle.command.FlagParser;
import io.binnacle.command.NativeLine;
import io.binnacle.command.Output;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A resident etcdctl for etcd's test suites. It runs commands for processes of the same user, so that a test's thousand
 * calls start one JVM. It exits after a minute without calls. {@code proof/interop/resident} is the client side.
 *
 * <p>A caller writes one line to a named pipe: its process id, its argument count, and the descriptor on which it
 * awaits the response. Arguments, environment, working directory and standard input are taken from that process
 * (proc(5)). The response is a series of lines: {@code taken}; the output to print ({@link KeptOutput}); then either
 * {@code exit} with the exit code, or {@code no}, meaning that nothing was done.
 */
public final class Resident {
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int CALLS_MAX = 64;
    private static final String REFUSED = "no";
    /**
     * Names of commands that are long-running, start other programs or draw on the terminal. A key that happens to
     * match one only costs time.
     */
    private static final Set<String> ALONE =
            Set.of("watch", "lock", "elect", "make-mirror", "check", "snapshot", "keep-alive");

    private final Path folder;
    private final Semaphore calls = new Semaphore(CALLS_MAX);
    private long idleSince = System.nanoTime(); // guarded by this

    private Resident(Path folder) {
        this.folder = folder;
    }

    /** Takes one argument: a directory containing the named pipe {@code ask}, which no other process is serving. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        NameCache.disable();
        Path folder = Path.of(arguments[0]);
        Path known = folder.resolve("pid");
        KeptOutput.clean(folder);
        Resident resident = new Resident(folder);
        // Opened read-write so that it never reaches EOF when a writer closes it.
        RandomAccessFile asked = new RandomAccessFile(folder.resolve("ask").toFile(), "rw");
        Thread reader = Thread.ofPlatform().daemon().name("asked").unstarted(() -> resident.serve(asked));
        reader.start();
        Files.writeString(known, ProcessHandle.current().pid() + "\n");
        resident.awaitIdle();
        Files.delete(known);
        resident.calls.acquire(CALLS_MAX); // finish any call taken meanwhile, and take no more
        Interrupts.ended(0);
    }

    private synchronized void awaitIdle() throws InterruptedException {
        long left = IDLE_NANOS;
        while (left > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
            left = calls.availablePermits() < CALLS_MAX ? IDLE_NANOS : idleSince + IDLE_NANOS - System.nanoTime();
        }
    }

    private void serve(RandomAccessFile asked) {
        var bytes = Channels.newInputStream(asked.getChannel());
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(bytes, StandardCharsets.US_ASCII))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String request = line;
                calls.acquireUninterruptibly();
                Thread.ofPlatform().start(() -> {
                    try {
                        answer(request);
                    } finally {
                        synchronized (this) {
                            idleSince = System.nanoTime();
                        }
                        calls.release();
                    }
                });
            }
        } catch (IOException broken) {
            Interrupts.ended(Exits.ERROR); // the caller finds no resident and runs the command itself
        }
    }

    private void answer(String request) {
        String[] parts = request.split(" ", -1);
        ProcessHandle owner = ProcessHandle.of(Long.parseLong(parts[0])).orElse(null);
        if (owner == null) return;
        Path process = Path.of("/proc", parts[0]);
        try (Writer answers = Files.newBufferedWriter(process.resolve("fd/" + parts[2]), StandardCharsets.US_ASCII)) {
            answers.write("taken\n");
            answers.flush();
            answers.write(run(owner, process, Integer.parseInt(parts[1]), answers) + "\n");
        } catch (IOException gone) {
            return; // the caller has exited
        }
    }

    /** Runs the caller's command and returns the final response line. */
    private String run(ProcessHandle owner, Path process, int count, Writer answers) throws IOException {
        List<String> words = NativeLine.split(Files.readAllBytes(process.resolve("cmdline")), count);
        if (isForItsOwnProcess(words)) return REFUSED;
        Path directory = Files.readSymbolicLink(process.resolve("cwd"));
        KeptOutput output = new KeptOutput(folder, KeptOutput.name(owner.pid()), answers);
        try (output;
                BorrowedInput input = new BorrowedInput(owner, process.resolve("fd/0"), output::hasAny)) {
            int exit = run(
                    words,
                    new Console(
                            environment(process),
                            directory,
                            input,
                            new Output(output.stream(false)),
                            new Output(output.stream(true)),
                            false));
            output.tell();
            return "exit " + exit;
        } catch (BorrowedInput.Refused notFromHere) {
            return REFUSED; // safe: every command reads its input before acting
        }
    }

    private static boolean isForItsOwnProcess(List<String> words) {
        if (words.stream().anyMatch(ALONE::contains)) return true;
        // A range delete first waits two seconds for an interrupt.
        List<String> plain = FlagParser.withoutFlags(CommandTable.root(), words);
        return plain.size() > 2 && plain.getFirst().equals("del");
    }

    /** An exception that would terminate a JVM with a stack trace fails just the command, with the same trace. */
    private static int run(List<String> words, Console console) {
        try {
            return Etcdctl.run(words, console);
        } catch (BorrowedInput.Refused refused) {
            throw refused;
        } catch (RuntimeException | Error bug) {
            StringWriter trace = new StringWriter();
            bug.printStackTrace(new PrintWriter(trace));
            console.err().print(trace.toString()).flush();
            return Exits.ERROR;
        }
    }

    private static Map<String, String> environment(Path process) throws IOException {
        Map<String, String> variables = new HashMap<>();
        for (String each : NativeLine.split(Files.readAllBytes(process.resolve("environ")), Integer.MAX_VALUE)) {
            int equals = each.indexOf('=');
            if (equals > 0) variables.put(each.substring(0, equals), each.substring(equals + 1));
        }
        return variables;
    }
}
