package io.binnacle.base;

/**
 * The etcd 3 patch releases that apply every log entry the same way as the latest ones. Older patches accept some
 * writes that the others reject.
 */
public final class PatchReleases {

    private PatchReleases() {}

    /** The first compatible patch of version 3.{@code minor}, or -1 if that release is unknown. */
    public static int firstAlike(long minor) {
        if (minor == 5) return 33;
        if (minor == 6) return 14;
        return minor == 7 ? 1 : -1;
    }
}
