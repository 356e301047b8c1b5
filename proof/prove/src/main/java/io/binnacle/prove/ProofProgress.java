package io.binnacle.prove;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;

/** Which parts of a proof's count have held, and on which commits. One line each in a file. Not thread-safe. */
final class ProofProgress {

    private final Path file;
    private final BitSet held = new BitSet();
    private final Set<String> commits = new LinkedHashSet<>();

    /** A stretch of the count, starting at offset {@code from}. */
    record Part(int from, int count) {}

    ProofProgress(Path file) throws IOException {
        this.file = file;
        if (!Files.exists(file)) return;
        Files.readAllLines(file).forEach(this::note);
    }

    void add(Part part, String commit) throws IOException {
        String line = part.from() + " " + part.count() + " " + commit;
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        note(line);
    }

    private void note(String line) {
        String[] words = line.split(" ", -1);
        int from = Integer.parseInt(words[0]);
        held.set(from, from + Integer.parseInt(words[1]));
        commits.add(words[2]);
    }

    int done() {
        return held.cardinality();
    }

    String commits() {
        return String.join(", ", commits);
    }

    /** Splits the first {@code wanted} offsets that have not held into parts of at most {@code each}. */
    Deque<Part> missing(int wanted, int each) {
        Deque<Part> parts = new ArrayDeque<>();
        int from = held.nextClearBit(0);
        for (int left = wanted; left > 0; ) {
            int nextHeld = held.nextSetBit(from);
            int count = Math.min(Math.min(each, left), nextHeld < 0 ? left : nextHeld - from);
            parts.add(new Part(from, count));
            left -= count;
            from = held.nextClearBit(from + count);
        }
        return parts;
    }
}
