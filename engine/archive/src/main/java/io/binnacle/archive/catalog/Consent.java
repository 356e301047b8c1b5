package io.binnacle.archive.catalog;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An operator's word that the store is for one cluster.
 *
 * @param awaited for a cluster that has no timeline yet: the number of the next timeline, and the main cluster's last
 *     revision. The consent lapses when either changes
 */
public record Consent(long cluster, @Nullable Position awaited) {
    private static final Pattern ENCODED = Pattern.compile("([0-9a-f]{1,16})(?:@(.*))?");

    /** The command that gives one. Either number may be 0. */
    public static String command(long timeline, long cluster) {
        return "etcdbrctl accept" + (timeline == 0 ? "" : " --timeline " + timeline)
                + (cluster == 0 ? "" : " --cluster " + Long.toHexString(cluster));
    }

    String encoded() {
        return Long.toHexString(cluster) + (awaited == null ? "" : "@" + awaited.encoded());
    }

    static @Nullable Consent parse(String text) {
        Matcher parts = ENCODED.matcher(text);
        if (!parts.matches()) return null;
        return new Consent(
                Long.parseUnsignedLong(parts.group(1), 16),
                parts.group(2) == null ? null : Position.parse(parts.group(2)));
    }
}
