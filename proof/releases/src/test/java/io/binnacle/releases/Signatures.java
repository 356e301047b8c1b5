package io.binnacle.releases;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/**
 * What a program can rely on in a class, as lines of {@code CLASS: FACT}. An addition only adds lines, and a removal or
 * a change takes one away.
 */
final class Signatures {
    private static final Pattern HEADER =
            Pattern.compile("(public .*?(?:class|interface)) (\\S+?)(<.*?>)?(?: (?:extends|implements) (.*))? \\{");
    /** What separates supertypes; a comma between type arguments does not. */
    private static final Pattern SUPERTYPES = Pattern.compile(" implements |, ?(?![^<]*>)");

    private Signatures() {}

    /** The facts of those of the classes that exist and are public. */
    static List<String> of(String classPath, Collection<String> classes) {
        List<String> facts = new ArrayList<>();
        for (String name : classes) {
            List<String> listing = listing(classPath, name);
            Matcher header = HEADER.matcher(listing.isEmpty() ? "" : listing.getFirst());
            if (!header.matches()) continue;
            facts.add(name + ": " + header.group(1) + (header.group(3) == null ? "" : " " + header.group(3)));
            if (header.group(4) != null) {
                SUPERTYPES.splitAsStream(header.group(4)).forEach(type -> facts.add(name + ": is a " + type));
            }
            for (String member : listing.subList(1, listing.size() - 1)) {
                facts.add(name + ": " + member.strip().replaceAll("synchronized |;$", ""));
            }
        }
        return facts;
    }

    /** Of a main class only the entry point is supported, without the internal exceptions that it may declare. */
    static List<String> ofMain(String classPath, Collection<String> classes) {
        return of(classPath, classes).stream()
                .filter(fact -> fact.contains(": public static void main("))
                .map(fact -> fact.replaceFirst(" throws .*", ""))
                .toList();
    }

    /** The declaration, the members and a closing brace; nothing if there is no such class. */
    private static List<String> listing(String classPath, String name) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        int exit = ToolProvider.findFirst("javap")
                .orElseThrow()
                .run(out, out, "-protected", "-constants", "-cp", classPath, name);
        if (exit != 0) return List.of();
        return text.toString()
                .lines()
                .filter(line -> !line.startsWith("Compiled from"))
                .toList();
    }
}
