package io.binnacle.base.metrics;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.management.JMException;
import javax.management.ObjectName;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.jspecify.annotations.Nullable;

/** The JVM's counterparts of Go's profiles, for {@code /debug/pprof/}. Thread-safe. */
public final class Profiler {
    private static final long SECONDS_MAX = 300;
    private static final long RECORDING_BYTES_MAX = 64 << 20;
    /**
     * Events that expose environment variables and command lines, including those of other processes. Go's profiles
     * contain neither.
     */
    private static final Set<String> SECRET = Set.of(
            "jdk.InitialEnvironmentVariable",
            "jdk.InitialSystemProperty",
            "jdk.JVMInformation",
            "jdk.ProcessStart",
            "jdk.SystemProcess");
    /** Profile names and descriptions for the index page. */
    private static final List<Map.Entry<String, String>> INDEX = List.of(
            Map.entry("cmdline", "the command line"),
            Map.entry("goroutine", "the stacks of all platform threads"),
            Map.entry("heap", "instances and bytes by class, including unreachable objects"),
            Map.entry("profile", "CPU profile: a Java Flight Recorder recording (default ?seconds=30)"),
            Map.entry("threadcreate", "same as goroutine"),
            Map.entry("trace", "execution trace: a Java Flight Recorder recording (default ?seconds=1)"));

    private Profiler() {}

    /** The HTML page that lists the profiles. */
    public static String index() {
        StringBuilder page = new StringBuilder(
                "<html><head><title>/debug/pprof/</title></head><body><h1>/debug/pprof/</h1><table>\n");
        for (Map.Entry<String, String> each : INDEX) {
            page.append(
                    "<tr><td><a href=\"%s\">%1$s</a></td><td>%s</td></tr>\n".formatted(each.getKey(), each.getValue()));
        }
        return page.append("</table></body></html>\n").toString();
    }

    /** The stacks of all platform threads. */
    public static String threads() {
        StringBuilder dump = new StringBuilder();
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            dump.append("\"%s\" %s\n".formatted(thread.getName(), thread.getState()));
            for (StackTraceElement frame : stack) {
                dump.append("\tat ").append(frame).append('\n');
            }
            dump.append('\n');
        });
        return dump.toString();
    }

    /** Instances and bytes by class. */
    public static String classes() {
        try {
            Object[] arguments = {new String[] {"-all"}}; // avoids triggering a GC first
            return (String) ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            arguments,
                            new String[] {String[].class.getName()});
        } catch (JMException missing) {
            return "not available on this JVM: " + missing.getMessage() + "\n";
        }
    }

    /** The length of the recording that a query asks for. */
    public static long seconds(@Nullable String query, long otherwise) {
        for (String part : query == null ? new String[0] : query.split("&", -1)) {
            if (part.matches("seconds=[0-9]{1,9}")) {
                long given = Long.parseLong(part.substring("seconds=".length()));
                return given == 0 ? otherwise : Math.min(given, SECONDS_MAX);
            }
        }
        return otherwise;
    }

    public static Recording start(String settings) throws IOException, ParseException {
        Recording made = new Recording(Configuration.getConfiguration(settings));
        made.setMaxSize(RECORDING_BYTES_MAX);
        made.start();
        return made;
    }

    /**
     * A stopped recording's bytes.
     *
     * <p>Disabling the secret events in this recording is not enough, because its file also contains events enabled by
     * other recordings in the process.
     */
    public static byte[] withoutSecrets(Recording made, String name) throws IOException {
        Path whole = Files.createTempFile("etcd-" + name, ".jfr");
        Path shown = Files.createTempFile("etcd-" + name, ".jfr");
        try {
            made.dump(whole);
            try (RecordingFile events = new RecordingFile(whole)) {
                events.write(
                        shown, event -> !SECRET.contains(event.getEventType().getName()));
            }
            return Files.readAllBytes(shown);
        } finally {
            Files.deleteIfExists(whole);
            Files.deleteIfExists(shown);
        }
    }
}
