package io.binnacle.archive.catalog;

import io.binnacle.archive.catalog.Ownership.Claim;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Tip;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The stored form of a {@link Profile}. A value that cannot be read counts as absent, and unknown names are kept. */
record ProfileText(Map<String, String> values) {
    // What follows a slash in a stored claim or list has no meaning any more.
    private static final Pattern CLAIM = Pattern.compile("([0-9a-f]{1,16})@(\\d{1,18})(?:/\\d+)?");
    private static final Pattern CLUSTER = Pattern.compile("([0-9a-f]{1,16})(?:/\\d+)?");

    static Profile read(Fact.Configured recorded, @Nullable Tip tip) {
        ProfileText text = new ProfileText(recorded.values());
        long accepted = text.number("accepted");
        List<Long> reservedFor = text.clusters("reserved-for");
        return new Profile(
                recorded,
                tip,
                (int) text.number("members"),
                text.get("key"),
                text.retention(),
                text.number("inherited"),
                text.number("stranger"),
                // Settings can outlive the records of their timelines, whose numbers are then given to new ones.
                tip != null && accepted <= tip.timeline() ? accepted : 0,
                new Ownership(
                        new Ownership.Ruling(text.number("confirmed"), text.number("branch"), text.number("settled")),
                        text.claim("consent"),
                        text.claim("heir"),
                        new Claim(reservedFor.isEmpty() ? 0 : reservedFor.getFirst(), text.number("reserved")),
                        text.clusters("refused"),
                        text.clusters("asking")));
    }

    static Map<String, String> write(Profile profile) {
        ProfileText text = new ProfileText(new HashMap<>(profile.recorded().values()));
        text.put("members", profile.members());
        text.put("key", profile.key());
        Retention retention = profile.retention();
        if (retention != null) {
            text.put("bases", retention.policy().encoded());
            text.put("deltas", retention.deltas().toString());
            text.put("window", retention.window().toString());
            text.put("old-timelines", retention.oldTimelines().toString());
        }
        text.put("inherited", profile.inheritedSeconds());
        text.put("stranger", profile.stranger());
        text.put("accepted", profile.accepted());
        Ownership ownership = profile.ownership();
        text.put("confirmed", ownership.ruling().timeline());
        text.put("branch", ownership.ruling().branch());
        text.put("settled", ownership.ruling().lastKnown());
        text.put("consent", ownership.consent());
        text.put("heir", ownership.heir());
        Claim reserved = ownership.reserved();
        text.put("reserved", reserved.timeline());
        text.put("reserved-for", reserved.timeline() == 0 ? List.of() : List.of(reserved.cluster()));
        text.put("refused", ownership.refused());
        text.put("asking", ownership.asking());
        return Map.copyOf(text.values);
    }

    private String get(String name) {
        return values.getOrDefault(name, "");
    }

    private long number(String name) {
        return get(name).matches("\\d{1,18}") ? Long.parseLong(get(name)) : 0;
    }

    private Claim claim(String name) {
        Matcher parts = CLAIM.matcher(get(name));
        if (!parts.matches()) return Claim.NONE;
        return new Claim(Long.parseUnsignedLong(parts.group(1), 16), Long.parseLong(parts.group(2)));
    }

    private List<Long> clusters(String name) {
        return CLUSTER.matcher(get(name))
                .results()
                .map(one -> Long.parseUnsignedLong(one.group(1), 16))
                .toList();
    }

    private @Nullable Retention retention() {
        Retention.Policy policy = Retention.Policy.parse(get("bases"));
        if (policy == null) return null;
        try {
            return new Retention(
                    policy,
                    Duration.parse(get("deltas")),
                    Duration.parse(get("window")),
                    Duration.parse(get("old-timelines")));
        } catch (DateTimeParseException unreadable) {
            return null;
        }
    }

    private void put(String name, String value) {
        values.compute(name, (unused, old) -> value.isEmpty() ? null : value);
    }

    private void put(String name, long number) {
        put(name, number == 0 ? "" : Long.toString(number));
    }

    private void put(String name, Claim claim) {
        put(name, claim.equals(Claim.NONE) ? "" : Long.toHexString(claim.cluster()) + "@" + claim.timeline());
    }

    private void put(String name, List<Long> clusters) {
        put(name, clusters.stream().map(Long::toHexString).collect(Collectors.joining(",")));
    }
}
