package io.binnacle.etcd.config;

import io.binnacle.base.text.GoQuote;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.io.RestoreIds;
import io.binnacle.member.state.config.Pod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the settings of a member in a StatefulSet. */
final class PodFlags {

    /** These would decide on the members too. */
    private static final List<String> RIVALS = List.of("initial-cluster", "discovery-srv", "discovery-endpoints");

    private PodFlags() {}

    static boolean given(Flags flags) {
        return !flags.text("statefulset", "").isEmpty();
    }

    /** Null outside a StatefulSet. */
    static @Nullable Pod pod(Flags flags, String name, List<String> peerUrls) throws ConfigError {
        String restoreId = flags.text("restore-id", "");
        String marker = flags.text("forbid-founding-file", "");
        boolean mayFound =
                !flags.bool("forbid-founding", false) && (marker.isEmpty() || Files.notExists(Path.of(marker)));
        if (!given(flags)) {
            if (!mayFound) throw new ConfigError("--forbid-founding needs --statefulset");
            if (restoreId.isEmpty()) return null;
            throw new ConfigError("--restore-id needs --statefulset");
        }
        if (!restoreId.isEmpty() && !RestoreIds.isValid(restoreId))
            throw new ConfigError("--restore-id must be " + RestoreIds.FORM);
        checkOthers(flags);
        String set = flags.text("statefulset", "");
        Matcher ordinal = Pattern.compile("([a-z0-9.-]+)-(0|[1-9]\\d?)").matcher(name);
        if (!ordinal.matches() || !ordinal.group(1).equals(set)) {
            throw new ConfigError("with --statefulset, --name must be the pod's name, such as "
                    + GoQuote.quote(set + "-0") + " (set to " + GoQuote.quote(name) + ")");
        }
        if (peerUrls.size() != 1 || !peerUrls.getFirst().matches("\\w+://" + Pattern.quote(name) + "[.:].*")) {
            throw new ConfigError(
                    "with --statefulset, --initial-advertise-peer-urls must be one URL whose host begins with " + name
                            + ", since the other pods' URLs follow from it");
        }
        return new Pod(set, Integer.parseInt(ordinal.group(2)), peerUrls.getFirst(), restoreId, mayFound);
    }

    private static void checkOthers(Flags flags) throws ConfigError {
        for (String rival : RIVALS) {
            if (flags.isSet(rival)) throw new ConfigError("--statefulset replaces --" + rival + ": leave that out");
        }
        if (flags.bool("force-new-cluster", false)) {
            throw new ConfigError(
                    "--force-new-cluster would make a cluster of each pod: restore from one member instead");
        }
    }
}
