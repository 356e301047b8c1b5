package io.binnacle.archive.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.journal.Item;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChangeLogTest {
    private static final Target LATEST = new Target.Latest();

    private final Story story;

    ChangeLogTest(@TempDir Path temp) throws IOException {
        story = new Story(temp);
    }

    private List<String> read(@Nullable Target since, Target until) throws IOException {
        List<String> lines = new ArrayList<>();
        ChangeLog log = story.log();
        log.read(
                log.span(since, until),
                Story.ALL,
                entry -> lines.add(
                        switch (entry) {
                            case ChangeLogEntry.Edit edit ->
                                edit.at().revision() + (edit.at().dated() ? " " : "? ") + edit.kind();
                            case ChangeLogEntry.Gap gap -> "gap " + gap.first() + "-" + gap.last() + " " + gap.reason();
                            case ChangeLogEntry.Undated undated -> "undated " + undated.first();
                            case ChangeLogEntry.Beyond beyond -> "beyond " + beyond.revision();
                        }));
        return lines;
    }

    @Test
    void aSpanOfTimesOrRevisionsIncludesBothEnds() throws IOException {
        story.put("/registry/pods/a/p", "{}");
        story.pass(1);
        Instant second = story.clock.now;
        story.put("/registry/pods/a/p", "{}");
        story.idle(1);
        Instant third = story.clock.now;
        story.mark("/registry/pods/a/p");
        story.pass(1);
        story.delete("/registry/pods/a/p");
        assertThat(read(null, LATEST)).containsExactly("2 CREATED", "3 UPDATED", "4 TERMINATING", "5 DELETED");
        assertThat(read(new Target.Time(second), new Target.Time(third)))
                .containsExactly("3 UPDATED", "4 TERMINATING")
                .isEqualTo(read(new Target.Revision(3), new Target.Revision(4)));
        assertThat(read(new Target.Time(third.plusSeconds(9)), LATEST)).isEmpty();
        assertThat(read(null, new Target.Time(Instant.EPOCH))).isEmpty();
    }

    @Test
    void whereDeltasAreMissingABaseTellsWhatItHasNotCompacted() throws IOException {
        story.put("a", "");
        story.delta();
        story.delete("k", 3, 3);
        story.base();
        story.put("b", "");
        story.compactRevision = 3;
        assertThat(read(null, LATEST))
                .containsExactly(
                        "2 CREATED",
                        "gap 3-3 they were compacted, and no delta holds them",
                        "undated 4",
                        "4? DELETED",
                        "5? DELETED",
                        "6 CREATED");
    }

    @Test
    void aDamagedDeltaIsAGapAndNoneOfItsChangesIsShown() throws IOException {
        story.delete("k", 2, 1);
        Item damaged = story.delta();
        story.put("b", "");
        byte[] bytes = story.store.bytes(damaged.path()).clone();
        bytes[bytes.length - 1] ^= 1;
        story.store.put(damaged.path(), bytes);
        List<String> lines = read(null, LATEST);
        assertThat(lines).hasSize(2).endsWith("4 CREATED");
        assertThat(lines.getFirst()).contains("gap 2-3", damaged.path());
    }

    @Test
    void changesThatWaitedForAWriterHaveNoTimes() throws IOException {
        story.put("a", "");
        story.idle(3600);
        story.put("b", "");
        story.delta();
        story.pass(3600);
        story.put("c", "");
        story.pass(5);
        story.put("d", "");
        assertThat(read(null, LATEST))
                .containsExactly("2 CREATED", "3 CREATED", "undated 4", "4? CREATED", "5 CREATED");
    }
}
