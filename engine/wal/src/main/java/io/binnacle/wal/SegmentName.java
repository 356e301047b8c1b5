package io.binnacle.wal;

import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The name of a log file: {@code %016x-%016x.wal}.
 *
 * @param sequence increases by one with each segment
 * @param index the first entry it may contain: the last saved index + 1 when the segment was created
 */
record SegmentName(long sequence, long index) {

    private static final int HEX = 16;
    static final String SUFFIX = ".wal";

    @Override
    public String toString() {
        return hex(sequence) + "-" + hex(index) + SUFFIX;
    }

    static String hex(long number) {
        return HexFormat.of().toHexDigits(number);
    }

    /** The parsed name, or null for any other file. */
    static @Nullable SegmentName parse(String name) {
        if (name.length() != HEX + 1 + HEX + SUFFIX.length() || !name.endsWith(SUFFIX) || name.charAt(HEX) != '-') {
            return null;
        }
        try {
            return new SegmentName(
                    Long.parseUnsignedLong(name, 0, HEX, 16), Long.parseUnsignedLong(name, HEX + 1, HEX + 1 + HEX, 16));
        } catch (NumberFormatException invalid) {
            return null; // an unrelated file with a similar name; ignore it
        }
    }

    /** Extracts the segments from a sorted directory listing. */
    static List<SegmentName> among(List<String> names) {
        return names.stream().map(SegmentName::parse).filter(Objects::nonNull).toList();
    }
}
