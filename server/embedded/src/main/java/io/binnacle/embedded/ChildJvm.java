package io.binnacle.embedded;

import io.binnacle.embedded.log.HostLog;
import io.binnacle.embedded.log.LogLine;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The process that runs {@link ChildMain} for all clusters of this JVM, and ends with it. Thread-safe. */
final class ChildJvm {

    /** Longer than the child's own waits, of which one operation may have several. */
    private static final long MINUTES_MAX = 10;
    /** The JVM would size its collector and compilers for all of a build server's processors. */
    private static final int PROCESSORS_MAX = 4;
    /** They may hold this JVM's agents, such as a debugger with its port. */
    private static final List<String> OPTION_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private static final List<String> SHARED_PROPERTIES = List.of("java.io.tmpdir", "binnacle.portable");

    private static @Nullable ChildJvm shared; // guarded by the class

    private final Path home;
    private final Process process;
    private final Pipe pipe;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<String, CompletableFuture<Deque<String>>> waiting = new ConcurrentHashMap<>();
    private volatile boolean ended;

    private ChildJvm(Path home, Process process) {
        this.home = home;
        this.process = process;
        this.pipe = new Pipe(process.getInputStream(), process.getOutputStream());
    }

    /** The running child, or a new one. */
    static synchronized ChildJvm get() {
        if (shared == null || shared.ended) shared = launch(Jdks.find());
        return shared;
    }

    private static ChildJvm launch(Path home) {
        List<String> line = new ArrayList<>(List.of(Jdks.java(home).toString(), "--enable-native-access=ALL-UNNAMED"));
        line.addAll(List.of("-Xlog:disable", "-XX:+DisplayVMOutputToStderr")); // standard output is the pipe
        line.add("-XX:ActiveProcessorCount="
                + Math.min(PROCESSORS_MAX, Runtime.getRuntime().availableProcessors()));
        for (String name : SHARED_PROPERTIES) line.add("-D" + name + "=" + System.getProperty(name, ""));
        try {
            line.addAll(List.of("-cp", classPath(), ChildMain.class.getName()));
            ProcessBuilder builder = new ProcessBuilder(line).redirectError(ProcessBuilder.Redirect.INHERIT);
            builder.environment().keySet().removeAll(OPTION_VARIABLES);
            ChildJvm child = new ChildJvm(home, builder.start());
            Thread reader = new Thread(child::read, "binnacle-child");
            reader.setDaemon(true);
            reader.start();
            return child;
        } catch (IOException | URISyntaxException failed) {
            throw new IllegalStateException("cannot start the JVM in " + home + ": " + failed.getMessage(), failed);
        }
    }

    /** The jar holds all that members need. A folder of classes, as in an IDE, does not. */
    private static String classPath() throws IOException, URISyntaxException {
        URL location = ChildMain.class.getProtectionDomain().getCodeSource().getLocation();
        if (!location.getProtocol().equals("file")) throw new IOException(location + " is not a plain file");
        File code = new File(location.toURI());
        return code.isFile() ? code.getPath() : System.getProperty("java.class.path");
    }

    private void read() {
        try {
            while (true) {
                Deque<String> words = pipe.read();
                String number = words.remove();
                if (number.equals(Pipe.LOG)) {
                    HostLog.SINK.write(LogLine.of(words));
                } else {
                    CompletableFuture<Deque<String>> reply = waiting.remove(number);
                    if (reply != null) reply.complete(words);
                }
            }
        } catch (IOException gone) {
            // The callers are told below.
        } finally {
            ended = true;
            process.destroyForcibly();
            waiting.values().forEach(reply -> reply.cancel(false));
        }
    }

    /** Sends a request. The reply is cancelled if the child has ended. */
    CompletableFuture<Deque<String>> send(List<String> request) {
        String number = String.valueOf(numbers.incrementAndGet());
        CompletableFuture<Deque<String>> reply = new CompletableFuture<>();
        waiting.put(number, reply);
        List<String> words = new ArrayList<>(request);
        words.add(0, number);
        try {
            pipe.write(words);
        } catch (IOException gone) {
            ended = true;
        }
        if (ended) reply.cancel(false);
        return reply;
    }

    /** Returns the results of a request, or throws what the child has thrown. */
    Deque<String> await(CompletableFuture<Deque<String>> reply) {
        Deque<String> words;
        try {
            words = reply.get(MINUTES_MAX, TimeUnit.MINUTES);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the members' JVM", interrupted);
        } catch (CancellationException | ExecutionException | TimeoutException lost) {
            throw new IllegalStateException(
                    "the members' JVM (" + home + ", process " + process.pid() + ") "
                            + (ended ? "has ended" : "does not answer") + "; see its standard error",
                    lost);
        }
        return switch (words.remove()) {
            case Pipe.DONE -> words;
            case Pipe.BAD_ARGUMENT -> throw new IllegalArgumentException(words.remove());
            default -> throw new IllegalStateException(words.remove());
        };
    }
}
