package io.binnacle.console.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.base.Bytes;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RevisionClockTest {
    private static Instant at(long second) {
        return Instant.ofEpochSecond(second);
    }

    @Test
    void aChangeDuringAPauseHasBoundsAndNoTimeBetweenThemNamesARevision() throws Problem {
        RevisionClock clock = new RevisionClock();
        clock.saw(5, at(10), at(10));
        clock.saw(5, at(20), at(90)); // the answer lay unread
        clock.saw(6, at(91), at(91));
        List<Edit> edits = List.of(new Edit(6, ChangeLogEntry.Kind.DELETED, Stat.absent(Bytes.utf8("a")), null, 0));
        assertThat(clock.isFresh(6, at(91))).isFalse();
        assertThat(clock.isFresh(7, at(92))).isTrue();
        assertThat(clock.bounds(6)).isEqualTo(new RevisionClock.Interval(at(20), at(91)));
        assertThat(clock.revisionAt(at(9), edits)).isZero();
        assertThat(clock.revisionAt(at(15), edits)).isEqualTo(5);
        assertThatThrownBy(() -> clock.revisionAt(at(50), edits)).hasMessageContaining("after revision 5");
        assertThat(clock.revisionAt(at(95), edits)).isEqualTo(6);
    }
}
