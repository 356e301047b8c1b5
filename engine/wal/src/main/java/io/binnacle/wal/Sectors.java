package io.binnacle.wal;

/** A disk writes a sector whole or not at all, and a segment has zeros where nothing was written. */
final class Sectors {
    static final int BYTES = 512;

    private Sectors() {}

    /** In how many sectors the bytes [from, to) are all zero, if the first of them lies at {@code fileOffset}. */
    static int countBlank(byte[] bytes, int from, int to, long fileOffset) {
        int blank = 0;
        for (int at = from, end; at < to; at = end) {
            end = (int) Math.min(to, at + BYTES - (fileOffset + at - from) % BYTES);
            while (at < end && bytes[at] == 0) at++;
            if (at == end) blank++;
        }
        return blank;
    }
}
