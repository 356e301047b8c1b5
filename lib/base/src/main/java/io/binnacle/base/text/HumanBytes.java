package io.binnacle.base.text;

/** Human-readable sizes, in powers of 1000 with two digits. */
public final class HumanBytes {
    private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};

    private HumanBytes() {}

    /** Formats an unsigned size, for example as {@code 999 B}, {@code 1.0 kB} or {@code 25 kB}. */
    public static String format(long bytes) {
        if (Long.compareUnsigned(bytes, 1000) < 0) return bytes + " B";
        int unit = 1;
        long size = 1000;
        while (Long.compareUnsigned(Long.divideUnsigned(bytes, size), 1000) >= 0) {
            unit++;
            size *= 1000;
        }
        long tenth = size / 10;
        long tenths = Long.divideUnsigned(bytes, tenth);
        if (2 * Long.remainderUnsigned(bytes, tenth) >= tenth) tenths++;
        if (tenths < 100) return tenths / 10 + "." + tenths % 10 + " " + UNITS[unit];
        long whole = tenths / 10;
        long rest = tenths % 10;
        boolean up = rest > 5 || (rest == 5 && whole % 2 == 1); // round half to even, as in etcd
        return (up ? whole + 1 : whole) + " " + UNITS[unit];
    }
}
