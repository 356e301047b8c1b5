package io.binnacle.base;

/** A standby marks the name that it publishes. So etcd's own member list says what it is, even while it is down. */
public final class StandbyNames {
    private static final String MARK = "@standby";

    private StandbyNames() {}

    public static String marked(String name) {
        return name + MARK;
    }

    /** A voter may have the mark too, from its promotion until its next start. */
    public static boolean isMarked(String listed) {
        return listed.endsWith(MARK);
    }

    /** The name as {@code --name} gives it. */
    public static String given(String listed) {
        return isMarked(listed) ? listed.substring(0, listed.length() - MARK.length()) : listed;
    }
}
