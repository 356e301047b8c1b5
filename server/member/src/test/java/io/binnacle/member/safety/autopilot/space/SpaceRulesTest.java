package io.binnacle.member.safety.autopilot.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.member.safety.autopilot.space.PrefixSizes.Prefix;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.actions.Traits;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Sizes are in MB and times in seconds. Unless a row says otherwise, the quota is 100, the patience is 300, and the
 * member leads. {@code /a/=50} is the growth of a prefix. The history is spread evenly over 50 revisions.
 */
class SpaceRulesTest {
    private static final long MB = 1_000_000;
    private static final long SECOND = 1_000_000_000L;
    private static final int REVISIONS = 50;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # state                               | step
        used=89 /a/=80                        | nothing
        used=90 /a/=50 /b/=30                 | refuse "/a/"
        used=90 /a/=80 /a/x/=60               | refuse "/a/x/"
        used=90 /a/=80 /a/x/=59               | refuse "/a/"
        used=90 /a/=22                        | nothing
        used=7 /a/=7 quota=7                  | nothing
        used=999 /a/=999 quota=-1             | nothing
        used=94 /a/=50 /b/=30 refused=/a/     | nothing
        used=95 /a/=50 /b/=30 refused=/a/     | refuse "/b/"
        used=95 history=25 follows kubernetes | refuse ""
        used=95 history=24 follows kubernetes | nothing
        used=95 history=25 follows            | nothing
        used=80 refused=/a/ eased=4           | nothing
        used=80 refused=/a/ eased=5           | admit
        """)
    void thePrefixThatFillsTheQuotaIsRefusedUntilThereIsRoom(String state, String step) {
        assertThat(decide(new Traits(state))).isEqualTo(step);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # state                               | step
        used=89 history=50                    | nothing
        used=90 history=50                    | compact 25
        used=99 history=50                    | compact 29
        used=90 history=10                    | compact 50
        used=90 history=9                     | nothing
        used=90 history=50 follows            | nothing
        used=70 history=50 alarm=4            | nothing
        used=70 history=50 alarm=5            | compact 25
        used=10 history=5 index-full          | compact 25
        used=10 history=5 index-full keys=500 | nothing
        """)
    void theLeaderDiscardsHalfOfTheHistoryOrAsMuchAsGivesRoom(String state, String step) {
        assertThat(decide(new Traits(state))).isEqualTo(step);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # state                          | step
        used=20 file=60 for=299          | nothing
        used=20 file=60 for=300          | defragment
        used=31 file=60 for=300          | nothing
        used=1 file=8 for=300            | nothing
        used=20 file=60 for=300 busy     | nothing
        used=76 file=101 for=5           | defragment
        used=20 file=60 for=3599 left=37 | nothing
        used=20 file=60 for=3600 left=37 | defragment
        """)
    void aFileIsDefragmentedOnceItsWasteHasLasted(String state, String step) {
        assertThat(decide(new Traits(state))).isEqualTo(step);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # state                                     | step
        used=90 /a/=40 history=50                   | refuse "/a/"
        used=90 /a/=40 history=50 off=refuse-prefix | compact 25
        used=20 file=60 for=300 alarm=9 roomy=5     | disarm
        used=20 file=60 for=300 alarm=9 roomy=4     | defragment
        """)
    void theMostUrgentStepThatIsPossibleComesFirst(String state, String step) {
        assertThat(decide(new Traits(state))).isEqualTo(step);
    }

    private static String decide(Traits it) {
        Watermarks marks = new Watermarks(it.value("quota", 100) * MB);
        Set<Action> possible = EnumSet.allOf(Action.class);
        possible.removeIf(action -> it.has("off=" + action.label()));
        var alarm = new SpaceRules.Alarm(
                !it.has("follows"),
                it.value("alarm", 0) * SECOND,
                it.has("alarm") ? OptionalLong.of(1) : OptionalLong.empty(),
                it.value("roomy", 0) * SECOND);
        List<Bytes> refused = it.text("refused").map(Bytes::utf8).stream().toList();
        SpaceRules.Step step = SpaceRules.decide(new SpaceRules.Observation(
                marks, possible, file(it, marks), contents(it), alarm, refused, 300 * SECOND));
        if (step == null) return "nothing";
        return switch (step) {
            case SpaceRules.Refuse refuse -> "refuse \"" + refuse.prefix().toUtf8() + "\"";
            case SpaceRules.Compact compact -> "compact " + compact.revision();
            case SpaceRules.Admit unused -> "admit";
            case SpaceRules.Disarm unused -> "disarm";
            case SpaceRules.Defragment unused -> "defragment";
        };
    }

    private static SpaceRules.File file(Traits it, Watermarks marks) {
        long used = it.value("used", 0) * MB;
        long bytes = Math.max(used, it.value("file", 0) * MB);
        long wastefulNanos = SpaceRules.isWasteful(marks, bytes, used) ? it.value("for", 0) * SECOND : 0;
        return new SpaceRules.File(
                bytes,
                used,
                used,
                wastefulNanos,
                it.value("left", 0) * MB,
                it.has("busy"),
                it.value("eased", 0) * SECOND);
    }

    private static SpaceRules.Contents contents(Traits it) {
        long used = it.value("used", 0) * MB;
        List<Prefix> prefixes = Stream.of("/a/", "/a/x/", "/b/")
                .map(name -> new Prefix(Bytes.utf8(name), 1, it.value(name, 0) * MB))
                .toList();
        long[] spans = new long[REVISIONS];
        Arrays.fill(spans, it.value("history", 0) * MB / REVISIONS);
        return new SpaceRules.Contents(
                new PrefixSizes(new Prefix(Bytes.EMPTY, it.value("keys", 3), used), prefixes, KeyLayout.DEFAULT),
                PrefixSizes.NONE,
                used,
                new HistorySizes(0, REVISIONS, spans, REVISIONS),
                it.has("kubernetes"),
                it.has("index-full"));
    }
}
