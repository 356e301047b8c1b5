package io.binnacle.io;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The signals that ask this process to terminate, with their Linux numbers. Without native calls, the JVM's own
 * handling stays as it is. Thread-safe.
 */
public enum Signal {
    /** The terminal was closed. */
    HANGUP(1, "SIGHUP"),
    /** From the keyboard. */
    INTERRUPT(2, "SIGINT"),
    /** From an init system, an orchestrator or {@code kill}. */
    TERMINATED(15, "SIGTERM");

    /**
     * SIGUSR1, SIGALRM, SIGXCPU, SIGVTALRM, SIGPROF, SIGIO, SIGPWR: by default, Linux would silently terminate the
     * process.
     */
    private static final List<Integer> STRAY = List.of(10, 14, 24, 26, 27, 29, 30);

    private final int number;
    private final String name;
    private final String handler;

    Signal(int number, String name) {
        this.number = number;
        this.name = name;
        this.handler = name + " handler";
    }

    /** Ignores signals that have no meaning to this process, as a Go program does. */
    public static void ignoreStray() {
        if (Platform.hasNativeCalls()) STRAY.forEach(NativeCalls::ignoreSignal);
    }

    /**
     * Makes the process exit on SIGINT and SIGTERM even if its parent set them to be ignored, as a script does with
     * SIGINT for background jobs. The JVM leaves such signals ignored, whereas Go programs do not.
     */
    public static void heedIgnored() {
        if (!Platform.hasNativeCalls()) return;
        long ignored = ignored();
        for (Signal signal : List.of(INTERRUPT, TERMINATED)) {
            if ((ignored >> (signal.number - 1) & 1) == 0) continue;
            NativeCalls.defaultSignal(signal.number);
            signal.endJvm();
        }
    }

    /** The bit mask of ignored signals. */
    private static long ignored() {
        String prefix = "SigIgn:";
        try (Stream<String> lines = Files.lines(Path.of("/proc/self/status"))) {
            return lines.filter(line -> line.startsWith(prefix))
                    .mapToLong(line -> Long.parseUnsignedLong(
                            line.substring(prefix.length()).strip(), 16))
                    .findFirst()
                    .orElse(0);
        } catch (IOException failed) {
            return 0; // no /proc: leave signals unchanged
        }
    }

    /** Makes this signal trigger JVM shutdown, as it would by default had it not been ignored. */
    private void endJvm() {
        handleWith(type ->
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    Runtime.getRuntime().exit(128 + number);
                    return null;
                }));
    }

    /**
     * Makes SIGINT and SIGTERM terminate the process immediately, as they would a native one, even without native
     * calls. Otherwise the JVM waits a third of a second for threads blocked in reads, while a server still counts the
     * departed client.
     */
    public static void endAtOnce() {
        for (Signal signal : List.of(INTERRUPT, TERMINATED))
            signal.handleWith(type -> type.getField("SIG_DFL").get(null));
    }

    private interface HandlerSource {
        Object instanceOf(Class<?> handlerType) throws ReflectiveOperationException;
    }

    /** Uses reflection because the compiler warns about direct use, and Java has no other way to set a handler. */
    private void handleWith(HandlerSource source) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object named = signal.getConstructor(String.class).newInstance(name.substring(3));
            signal.getMethod("handle", signal, handler).invoke(null, named, source.instanceOf(handler));
        } catch (ReflectiveOperationException without) {
            throw new IllegalStateException("this JVM does not support signal handlers", without);
        }
    }

    /**
     * The signal that triggered JVM shutdown. Intended for shutdown hooks, which the JVM runs from a thread named after
     * the signal.
     */
    public static Optional<Signal> received() {
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            for (Signal signal : values()) {
                if (thread.getName().equals(signal.handler)) return Optional.of(signal);
            }
        }
        return Optional.empty();
    }

    /**
     * Makes the exiting process terminate by this signal, as its parent expects, rather than with the JVM's exit code
     * for the signal. The OS does not allow this for a container's PID 1, which exits with 0 instead.
     */
    public void endProcess() {
        if (!Platform.hasNativeCalls()) return;
        if (ProcessHandle.current().pid() == 1) {
            NativeCalls.endWith(0);
        } else {
            NativeCalls.endBySignal(number);
        }
    }
}
