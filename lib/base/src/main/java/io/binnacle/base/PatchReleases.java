package io.binnacle.base;

/**
 * The patch releases of etcd 3 that apply every log entry as the newest ones do; older ones accept some writes that
 * others refuse.
 */
public final class PatchReleases {

    private PatchReleases() {}

    /** The first such patch of version 3.{@code minor}; -1 if nothing is known of that release. */
    public static int firstAlike(long minor) {
        if (minor == 5) return 33;
        if (minor == 6) return 14;
        return minor == 7 ? 1 : -1;
    }
}
