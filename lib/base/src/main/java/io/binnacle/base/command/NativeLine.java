package io.binnacle.base.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The words of this process's command line as bytes. The JVM decodes them by the locale and loses bytes that are not
 * valid in it; Linux still has the originals. On other systems the JVM's version is used.
 */
public final class NativeLine {
    private static final Path LINE = Path.of("/proc/self/cmdline");

    private NativeLine() {}

    /** The words behind the main class; {@code decoded} are those that the JVM gave. */
    public static List<String> of(String[] decoded) {
        if (plain(decoded)) return List.of(decoded);
        byte[] line;
        try {
            line = Files.readAllBytes(LINE);
        } catch (IOException e) {
            return List.of(decoded); // another system: there is nothing better
        }
        List<String> words = split(line, decoded.length);
        return words.size() < decoded.length ? List.of(decoded) : words;
    }

    /**
     * The words of such a line or the variables of a process, each of which ends with a zero byte; no more than the
     * last {@code count}.
     */
    public static List<String> split(byte[] line, int count) {
        List<String> words = new ArrayList<>();
        int from = 0;
        for (int at = 0; at < line.length; at++) {
            if (line[at] == 0) {
                words.add(RawText.of(Arrays.copyOfRange(line, from, at)));
                from = at + 1;
            }
        }
        return words.subList(Math.max(0, words.size() - count), words.size());
    }

    /** A loop, because a JVM's first use of streams adds some 20 ms to the start of a tool. */
    private static boolean plain(String[] words) {
        for (String word : words) {
            for (int at = 0; at < word.length(); at++) {
                char c = word.charAt(at);
                if (c >= 0x80 || c == '?') { // a byte that cannot be decoded may have become a question mark
                    return false;
                }
            }
        }
        return true;
    }
}
