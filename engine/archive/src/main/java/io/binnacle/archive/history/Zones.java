package io.binnacle.archive.history;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The spellings of time zones. */
final class Zones {
    /** An offset decides, also when a name follows it as in {@code +0100 CET} and {@code +01:00[Europe/Berlin]}. */
    private static final Pattern OFFSET = Pattern.compile(
            "(?:utc|gmt)? ?([+-])(\\d\\d?)(?::?(\\d\\d))?(?: [a-z]+| [+-]\\d+| ?\\[.*]| ?\\(.*\\))?",
            Pattern.CASE_INSENSITIVE);

    /** Without CST, IST and the like, which stand for several zones. */
    private static final Map<String, ZoneOffset> ABBREVIATIONS = Stream.of(
                    "Z+00 UT+00 UTC+00 GMT+00 WET+00 WEST+01 BST+01 CET+01 CEST+02 EET+02 EEST+03 MSK+03 SAST+02",
                    "WAT+01 CAT+02 EAT+03 PKT+05 WIB+07 HKT+08 SGT+08 JST+09 KST+09 AWST+08 ACST+0930 ACDT+1030",
                    "AEST+10 AEDT+11 NZST+12 NZDT+13 EST-05 EDT-04 CDT-05 MST-07 MDT-06 PST-08 PDT-07 AKST-09",
                    "AKDT-08 HST-10")
            .flatMap(line -> Stream.of(line.split(" ", -1)))
            .map(zone -> zone.split("(?=[+-])", -1))
            .collect(Collectors.toUnmodifiableMap(zone -> zone[0], zone -> ZoneOffset.of(zone[1])));

    private Zones() {}

    /**
     * The offset that an abbreviation stands for in this zone, as {@code date} prints it there; null if the zone has no
     * such name at that time.
     */
    static @Nullable ZoneOffset inZone(String name, ZoneId zone, LocalDateTime time) {
        TimeZone names = TimeZone.getTimeZone(zone);
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time).stream()
                .filter(offset -> {
                    boolean summer = zone.getRules().isDaylightSavings(time.toInstant(offset));
                    return name.equalsIgnoreCase(names.getDisplayName(summer, TimeZone.SHORT, Locale.US));
                })
                .toList();
        return offsets.size() == 1 ? offsets.getFirst() : null;
    }

    /** Null for a name that is unknown or ambiguous. */
    static @Nullable ZoneId find(String name) {
        Matcher offset = OFFSET.matcher(name);
        if (offset.matches()) {
            int sign = offset.group(1).equals("-") ? -1 : 1;
            int minutes = offset.group(3) == null ? 0 : Integer.parseInt(offset.group(3));
            return ZoneOffset.ofHoursMinutes(sign * Integer.parseInt(offset.group(2)), sign * minutes);
        }
        if (!name.contains("/")) return ABBREVIATIONS.get(name.toUpperCase(Locale.ROOT));
        String region = name.replaceAll("^\\[|]$", "");
        return ZoneId.getAvailableZoneIds().stream()
                .filter(region::equalsIgnoreCase)
                .findFirst()
                .map(ZoneId::of)
                .orElse(null);
    }
}
