package io.binnacle.prove.cases;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.base.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One recorded run. proof/interop/inputs/README.md describes the format.
 *
 * @param name directory and file, as in {@code etcdctl/get/simple}
 * @param server the kind of server to start, with extra flags
 * @param before setup actions, those from the referenced setups first
 * @param redraw if the case depends on random values and may need a retry, what a recording of it must contain
 * @param environment {@code NAME=value} lines
 * @param stdin standard input, or null if empty
 * @param arguments the arguments after the program name
 * @param steps the actions performed after the tool starts
 * @param stdout expected standard output
 * @param stderr expected standard error
 */
public record ToolCase(
        String name,
        List<String> server,
        List<String> before,
        @Nullable Pattern redraw,
        List<String> environment,
        @Nullable Bytes stdin,
        List<String> arguments,
        List<String> steps,
        int timeoutSeconds,
        int exit,
        ExpectedText stdout,
        ExpectedText stderr) {
    static final ObjectMapper JSON = new ObjectMapper();

    public ToolCase {
        server = List.copyOf(server);
        before = List.copyOf(before);
        environment = List.copyOf(environment);
        arguments = List.copyOf(arguments);
        steps = List.copyOf(steps);
    }

    /** The program under test: {@code etcdctl}, {@code etcdutl} or {@code etcd}. */
    public String program() {
        return name.substring(0, name.indexOf('/'));
    }

    /** The case's directory, which is named after a command. */
    public String folder() {
        return name.substring(0, name.lastIndexOf('/'));
    }

    public boolean needsServer() {
        return !server.getFirst().equals("none");
    }

    /** All cases for these programs under a directory, sorted by name. Setups are looked up under {@code outputs}. */
    public static List<ToolCase> all(Path outputs, Path root, Collection<String> programs) {
        List<ToolCase> cases = new ArrayList<>();
        for (String program : programs.stream()
                .sorted()
                .filter(p -> Files.isDirectory(root.resolve(p)))
                .toList()) {
            try (Stream<Path> files = Files.walk(root.resolve(program))) {
                for (Path file : files.filter(f -> f.toString().endsWith(".txt"))
                        .sorted()
                        .toList()) {
                    String name = root.relativize(file).toString().replace(".txt", "");
                    cases.add(of(outputs, name, Files.readAllLines(file)));
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cases of " + program, e);
            }
        }
        return cases;
    }

    static ToolCase of(Path outputs, String name, List<String> lines) throws IOException {
        List<String> server = List.of();
        List<String> before = new ArrayList<>();
        List<String> environment = new ArrayList<>();
        List<String> steps = new ArrayList<>();
        List<String> arguments = List.of();
        Bytes stdin = null;
        Pattern redraw = null;
        int timeout = 20;
        int exit = 0;
        ExpectedText stdout = ExpectedText.NOTHING;
        ExpectedText stderr = ExpectedText.NOTHING;
        int at = 0;
        while (at < lines.size()) {
            String line = lines.get(at++);
            int blank = line.indexOf(' ');
            String word = blank < 0 ? line : line.substring(0, blank);
            String rest = blank < 0 ? "" : line.substring(blank + 1);
            List<String> section = new ArrayList<>();
            while (at < lines.size() && lines.get(at).startsWith("|")) {
                section.add(lines.get(at++).substring(1));
            }
            switch (word) {
                case "#", "" -> {}
                case "server" -> server = List.of(rest.split(" "));
                case "setup" -> before.addAll(setup(outputs, rest));
                case "before" -> before.add(rest);
                case "redraw" -> redraw = Pattern.compile(rest, Pattern.DOTALL);
                case "env" -> environment.add(rest);
                case "stdin" -> stdin = input(rest, section);
                case "argv" -> arguments = words(rest);
                case "step" -> steps.add(rest);
                case "timeout" -> timeout = Integer.parseInt(rest);
                case "exit" -> exit = Integer.parseInt(rest);
                case "stdout" -> stdout = new ExpectedText(withOneTerm(section), List.of(rest.split(" ")));
                case "stderr" -> stderr = new ExpectedText(section, List.of(rest.split(" ")));
                default -> throw new IOException(name + ": what is " + line + "?");
            }
        }
        return new ToolCase(
                name, server, before, redraw, environment, stdin, arguments, steps, timeout, exit, stdout, stderr);
    }

    /** The shared runs were recorded with 3.7.1, the last release whose {@code endpoint status} repeated the term. */
    private static List<String> withOneTerm(List<String> recorded) {
        List<String> lines = new ArrayList<>(recorded);
        for (int at = lines.size() - 1; at > 0; at--) {
            if (lines.get(at).startsWith("\"RaftTerm\"") && lines.get(at - 1).startsWith("\"RaftIndex\"")) {
                lines.remove(at);
            }
        }
        return lines;
    }

    private static List<String> setup(Path outputs, String name) throws IOException {
        return Files.readAllLines(outputs.resolve("_setups/" + name + ".txt"), StandardCharsets.UTF_8).stream()
                .filter(l -> !l.startsWith("#") && !l.isBlank())
                .toList();
    }

    private static Bytes input(String attribute, List<String> section) {
        if (attribute.equals("hex")) return Bytes.of(HexFormat.of().parseHex(String.join("", section)));
        String text = String.join("\n", section) + (section.isEmpty() || attribute.equals("noeol") ? "" : "\n");
        return Bytes.utf8(text);
    }

    /** The strings of a JSON array. */
    static List<String> words(String json) {
        try {
            return JSON.readValue(json, new TypeReference<List<String>>() {});
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not a list of strings: " + json, e);
        }
    }
}
