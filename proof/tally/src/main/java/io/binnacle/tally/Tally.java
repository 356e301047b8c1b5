package io.binnacle.tally;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Sums up the test reports of all modules. It has no nested classes, because Maven has closed its class loader by the
 * time it counts.
 */
public final class Tally {
    private static final int FAILURES_SHOWN_MAX = 20;
    private static final String LEFT_OUT =
            "Neither run nor counted: every *IT, and the slow tests. To run them too: mvn verify -Dtest.all";

    private final Instant since;
    private final List<String> failed = new ArrayList<>();
    private final Map<String, Integer> skipped = new TreeMap<>();
    private int passed;

    /** Counts the reports in the repository at {@code root}, except those of builds before {@code since}. */
    Tally(Path root, Instant since) throws IOException {
        this.since = since;
        Map<String, Integer> noted = new TreeMap<>();
        for (Path report : recent(root, "*/*/target/*-reports/TEST-*.xml")) read(report);
        for (Path notes : recent(root, "*/*/target/skipped/*")) {
            for (String reason : Files.readAllLines(notes)) noted.merge(reason, 1, Integer::sum);
        }
        // The reports leave out skipped classes and argument sources; the notes in target/skipped include them.
        noted.forEach((reason, count) -> skipped.merge(reason, count, Math::max));
    }

    /**
     * Takes the repository's root and the start of the build. Exits with 1 unless some tests ran and none failed. With
     * {@code --at-exit} it only arranges to count when this JVM ends, and then to say what a quick run left out.
     */
    public static void main(String[] arguments) {
        boolean atExit = arguments.length == 4 && arguments[2].equals("--at-exit");
        if (arguments.length != 2 && !atExit) {
            throw new IllegalArgumentException("usage: ROOT SINCE [--at-exit quick|all]");
        }
        Path root = Path.of(arguments[0]);
        Instant since = Instant.parse(arguments[1]);
        if (atExit) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                print(root, since);
                if (arguments[3].equals("quick")) System.out.println(LEFT_OUT);
            }));
        } else if (!print(root, since)) {
            System.exit(1);
        }
    }

    private static boolean print(Path root, Instant since) {
        try {
            Tally tally = new Tally(root, since);
            System.out.println(String.join("\n", tally.lines()));
            return tally.succeeded();
        } catch (IOException failure) {
            System.err.println("The tests could not be counted: " + failure);
            return false;
        }
    }

    boolean succeeded() {
        return passed > 0 && failed.isEmpty();
    }

    /** The totals, then the reasons for skipping with the most frequent first, then the tests that failed. */
    List<String> lines() {
        int allSkipped = skipped.values().stream().mapToInt(Integer::intValue).sum();
        List<String> lines = new ArrayList<>();
        lines.add("Tests: " + passed + " passed, " + failed.size() + " failed, " + allSkipped + " skipped");
        skipped.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .forEach(reason -> lines.add(String.format("%6s skipped: %s", reason.getValue(), reason.getKey())));
        failed.stream().sorted().limit(FAILURES_SHOWN_MAX).forEach(test -> lines.add("       failed: " + test));
        return lines;
    }

    private List<Path> recent(Path root, String glob) throws IOException {
        List<Path> found = List.of(root);
        for (String name : glob.split("/", -1)) {
            List<Path> below = new ArrayList<>();
            for (Path parent : found) {
                if (!Files.isDirectory(parent)) continue;
                try (DirectoryStream<Path> children = Files.newDirectoryStream(parent, name)) {
                    children.forEach(below::add);
                }
            }
            found = below;
        }
        List<Path> recent = new ArrayList<>();
        for (Path file : found) {
            if (!Files.getLastModifiedTime(file).toInstant().isBefore(since)) recent.add(file);
        }
        return recent;
    }

    private void read(Path report) throws IOException {
        // A report holds what its tests printed, which may be bytes that XML does not allow.
        String text = new String(Files.readAllBytes(report), StandardCharsets.UTF_8)
                .replaceAll("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\x{FFFE}\\x{FFFF}]", "");
        try {
            XMLStreamReader xml = XMLInputFactory.newDefaultFactory().createXMLStreamReader(new StringReader(text));
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamConstants.START_ELEMENT
                        && xml.getLocalName().equals("testcase")) {
                    count(xml);
                }
            }
        } catch (XMLStreamException malformed) {
            throw new IOException(report + " is malformed: " + malformed.getMessage(), malformed);
        }
    }

    /** A test case's first child is its outcome, unless it passed. */
    private void count(XMLStreamReader xml) throws XMLStreamException {
        String test = xml.getAttributeValue(null, "classname") + "." + xml.getAttributeValue(null, "name");
        String outcome = xml.nextTag() == XMLStreamConstants.START_ELEMENT ? xml.getLocalName() : "";
        if (outcome.equals("failure") || outcome.equals("error")) {
            failed.add(test);
        } else if (outcome.equals("skipped")) {
            skipped.merge(reason(xml), 1, Integer::sum);
        } else {
            passed++;
        }
    }

    /** A disabled test has a message, and one that gave up has a stack trace. */
    private static String reason(XMLStreamReader xml) throws XMLStreamException {
        String message = xml.getAttributeValue(null, "message");
        return (message == null ? xml.getElementText() : message)
                .lines()
                .findFirst()
                .orElse("no reason given")
                .replaceFirst("^(\\S+Exception: |.* ==> )?(Assumption failed: )?", "");
    }
}
