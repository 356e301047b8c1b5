package io.binnacle.command;

import io.binnacle.base.text.RawText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * This process's command-line arguments as raw bytes. The JVM decodes arguments using the locale and loses any invalid
 * bytes, but Linux keeps the originals. Other systems fall back to the JVM's version.
 */
public final class NativeLine {
    private static final Path LINE = Path.of("/proc/self/cmdline");

    private NativeLine() {}

    /** The arguments after the main class; {@code decoded} is the JVM's version of them. */
    public static List<String> of(String[] decoded) {
        if (plain(decoded)) return List.of(decoded);
        byte[] line;
        try {
            line = Files.readAllBytes(LINE);
        } catch (IOException e) {
            return List.of(decoded); // not Linux: nothing better is available
        }
        List<String> words = split(line);
        return words.size() < decoded.length
                ? List.of(decoded)
                : words.subList(words.size() - decoded.length, words.size());
    }

    /** Splits a process's command line into its NUL-terminated strings. */
    private static List<String> split(byte[] line) {
        List<String> words = new ArrayList<>();
        int from = 0;
        for (int at = 0; at < line.length; at++) {
            if (line[at] == 0) {
                words.add(RawText.of(Arrays.copyOfRange(line, from, at)));
                from = at + 1;
            }
        }
        return words;
    }

    /** Uses a loop because the first use of streams adds about 20 ms to a tool's startup. */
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
