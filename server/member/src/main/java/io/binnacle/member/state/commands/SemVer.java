package io.binnacle.member.state.commands;

import io.binnacle.base.Check;
import io.binnacle.base.Release;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A version of etcd's server, cluster or storage. Only major and minor are ever compared. */
public record SemVer(long major, long minor, long patch) {

    private static final Pattern FULL = Pattern.compile(
            "(?<major>[0-9]+)\\.(?<minor>[0-9]+)\\.(?<patch>[0-9]+)(-[0-9A-Za-z.-]*)?(\\+[0-9A-Za-z.-]*)?");
    private static final Pattern SHORT = Pattern.compile("(?<major>[0-9]+)\\.(?<minor>[0-9]+)");

    /** The version this program reports wherever etcd reports its own. */
    public static final SemVer SERVER = Check.present(parse(Release.ETCD));

    /**
     * Parses {@code X.Y} or {@code X.Y.Z}; the latter may have a pre-release or build suffix, which is dropped. Returns
     * null if the text matches neither form or a number exceeds 63 bits. Like etcd, accepts leading zeros and empty
     * suffixes.
     */
    public static @Nullable SemVer parse(String text) {
        Matcher full = FULL.matcher(text);
        boolean hasPatch = full.matches();
        Matcher match = hasPatch ? full : SHORT.matcher(text);
        if (!hasPatch && !match.matches()) return null;
        try {
            return new SemVer(
                    Long.parseLong(match.group("major")),
                    Long.parseLong(match.group("minor")),
                    hasPatch ? Long.parseLong(match.group("patch")) : 0);
        } catch (NumberFormatException tooLong) {
            return null; // as documented
        }
    }

    /** The same version with patch 0. */
    public SemVer minorOnly() {
        return new SemVer(major, minor, 0);
    }

    /** The previous minor version. The caller must ensure that there is one. */
    public SemVer oneMinorBelow() {
        return new SemVer(major, minor - 1, 0);
    }

    /** Whether this version is lower than the other, comparing major and minor only. */
    public boolean isBelow(SemVer other) {
        return major != other.major ? major < other.major : minor < other.minor;
    }

    /** Whether major and minor equal the other's. */
    public boolean isSameMinor(SemVer other) {
        return major == other.major && minor == other.minor;
    }

    /** {@code X.Y}. */
    public String majorMinor() {
        return major + "." + minor;
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
