package io.binnacle.archive.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TimesTest {
    private static final Instant NOW = Instant.parse("2026-12-26T14:00:00Z");

    private final Times times = new Times(NOW, ZoneId.of("Europe/Berlin"));

    @Test
    void everyUsualSpellingNamesTheSameInstant() throws Times.Unclear {
        for (String text : """
            2026-12-26T13:16:57Z
            2026-12-26t13:16:57z
            2026-12-26 13:16:57+00:00
            2026-12-26T14:16:57+0100
            2026-12-26T14:16:57+01
            2026-12-26T18:46:57+05:30
            2026-12-26T09:46:57-03:30
            2026-12-26 13:16:57 UTC
            2026-12-26 14:16:57 CET
            2026-12-26 14:16:57 UTC+1
            2026-12-26 14:16:57 europe/berlin
            2026-12-26T14:16:57+01:00[Europe/Berlin]
            2026-12-26 14:16:57.000 +0100 CET
            2026-12-26T13:16:57,000000000+00:00
            2026/12/26 05:16:57 PST
            Sat 2026-12-26 13:16:57 UTC
            20261226T131657Z
            Sat Dec 26 13:16:57 UTC 2026
            Sat Dec 26 08:16:57 AM EST 2026
            Sat 26 Dec 2026 01:16:57 PM UTC
            Sat 26 Dec 13:16:57 GMT 2026
            Sat Dec 26 14:16:57 2026 +0100
            Sat, 26 Dec 2026 13:16:57 GMT
            Sat Dec 26 2026 14:16:57 GMT+0100 (Central European Standard Time)
            December 26, 2026, 1:16:57 pm UTC
            26/Dec/2026:14:16:57 +0100
            13:16:57Z
            1798291017
            @1798291017.0
            1798291017000
            """.lines().toList()) {
            assertThat(times.parse(text)).as(text).isEqualTo("2026-12-26T13:16:57Z");
        }
        assertThat(times.parse("2026-12-26T08:16:57.123456789Z")).isEqualTo("2026-12-26T08:16:57.123456789Z");
        assertThat(times.parse(" 2026-12-26T08:16Z")).isEqualTo("2026-12-26T08:16:00Z");
        assertThat(times.parse("2026-12-26 UTC")).isEqualTo("2026-12-26T00:00:00Z");
        assertThat(times.parse("Sat Dec  5 12:05:00 AM UTC 2026")).isEqualTo("2026-12-05T00:05:00Z");
        assertThat(times.parse("23:59 UTC")).isEqualTo("2026-12-25T23:59:00Z");
    }

    @ParameterizedTest
    @CsvSource({
        "now, PT0S",
        "10m ago, PT10M",
        "10m, PT10M",
        "-90s, PT90S",
        "2d ago, P2D",
        "1h30m ago, PT90M",
        "1.5 hours ago, PT90M",
        "1 week 2 days ago, P9D"
    })
    void aDistanceCountsBackFromNow(String text, Duration distance) throws Times.Unclear {
        assertThat(times.parse(text)).isEqualTo(NOW.minus(distance));
    }

    @Test
    void whatCouldBeTwoTimesIsRefusedWithBoth() {
        assertThatThrownBy(() -> times.parse("2026-12-26 08:16"))
                .hasMessageContainingAll("2026-12-26T08:16:00Z for UTC", "2026-12-26T08:16:00+01:00", "Europe/Berlin");
        assertThatThrownBy(() -> times.parse("14:30"))
                .hasMessageContainingAll("2026-12-25T14:30:00Z", "2026-12-26T14:30:00+01:00");
        assertThatThrownBy(() -> times.parse("2026-10-25 02:30 Europe/Berlin"))
                .hasMessageContaining("2026-10-25T02:30:00+02:00 or 2026-10-25T02:30:00+01:00");
    }

    @Test
    void nothingElseIsTakenForATime() {
        for (String text : List.of(
                "",
                "yesterday",
                "53",
                "10 months ago",
                "now-1M",
                "10ms ago",
                "999999999w ago",
                "2026-12-26",
                "2026-02-30T00:00Z",
                "2026-12-26 25:00Z",
                "2026-12-26 08:16+25:00",
                "2026-12-26 08:16 CST",
                "2026-12-26 08:16 UTC tomorrow",
                "2026-03-29 02:30 Europe/Berlin",
                "1m".repeat(10_000))) {
            assertThatThrownBy(() -> times.parse(text)).as(text).isInstanceOf(Times.Unclear.class);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Asia/Manila, PST, 04:00",
        "Asia/Shanghai, CST, 04:00",
        "America/Chicago, CST, 18:00",
        "Asia/Kolkata, IST, 06:30",
        "Asia/Jerusalem, IST, 10:00",
        "Europe/Berlin, PST, 20:00",
        "Europe/Berlin, CEST, 10:00"
    })
    void theMachinesZoneDecidesFirstWhatAnAbbreviationMeans(ZoneId machine, String name, String utc)
            throws Times.Unclear {
        assertThat(new Times(NOW, machine).parse("Fri Dec 25 12:00:00 " + name + " 2026"))
                .isEqualTo("2026-12-25T" + utc + ":00Z");
    }
}
