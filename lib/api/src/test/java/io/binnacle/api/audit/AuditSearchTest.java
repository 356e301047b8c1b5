package io.binnacle.api.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AuditSearchTest {
    private final List<String> lines = new ArrayList<>();

    private void line(String run, long after, long index, AuditRecord record) {
        JsonWriter json = new JsonWriter(new StringBuilder())
                .open('{')
                .field("time", Instant.ofEpochSecond(lines.size()))
                .field("index", index)
                .field("after", after);
        lines.add(record.write(json).field("run", run).close('}').toString());
    }

    private void start(String run, long index, long restore) {
        line(
                run,
                index,
                index,
                new AuditRecord("start")
                        .withId("cluster", 1)
                        .withId("member", 1)
                        .with("restore", restore)
                        .with("resumed", index > 0));
    }

    private static AuditRecord change(String op, String key, long request) {
        return new AuditRecord(op).with("key", key).with("revision", request).withId("request", request);
    }

    private List<AuditHistory> search(String key) {
        AuditSearch search = new AuditSearch(Bytes.utf8(key));
        lines.reversed().forEach(search::add);
        return search.histories();
    }

    private List<String> sentences(String key) {
        return search(key).getFirst().changes().stream()
                .map(KeyChange::sentence)
                .toList();
    }

    @Test
    void onlyWhatAMarkVouchesForExtendsTheTimeThatIsKnown() {
        line("a", 0, 1, change("put", "k", 1));
        assertThat(search("k").getFirst().knownUpTo()).isNull();

        line("a", 1, 1, new AuditRecord("mark").with("known", "1970-01-01T00:00:00.500Z"));
        line("a", 1, 1, new AuditRecord("mark").with("known", "1970-01-01T00:00:01.500Z"));
        line("a", 1, 1, new AuditRecord("mark"));

        assertThat(search("k").getFirst().knownUpTo()).isEqualTo(Instant.ofEpochMilli(1500));
    }

    @Test
    void theMarksOfAMemberThatIsCutOffDoNotShortenItsGap() {
        line("a", 0, 1, change("put", "k", 1));
        line("a", 1, 1, new AuditRecord("mark"));
        line("a", 5, 5, new AuditRecord("mark"));
        line("a", 5, 5, new AuditRecord("mark"));

        assertThat(search("k").getFirst().gaps())
                .containsExactly(new AuditHistory.Span(1, Instant.EPOCH, 5, Instant.ofEpochSecond(2)));
    }

    @Test
    void aCollectorMaySortAndSpaceTheFields() {
        lines.add("""
            m1 {"index": 1, "key": "k", "op": "put", "revision": 2, "run": "a", "time": "2030-01-01T00:00:00Z"}\
            """);

        assertThat(sentences("k")).containsExactly("written without a user");
    }

    @Test
    void aTornLineIsAGapUntilAnotherMemberFillsIt() {
        for (int index = 1; index <= 3; index++) line("a", index - 1, index, change("put", "k", index));
        lines.add(lines.remove(1).substring(0, 60) + lines.remove(1));
        assertThat(search("k").getFirst().gaps())
                .extracting(AuditHistory.Span::last)
                .containsExactly(2L);

        for (int index = 2; index <= 3; index++)
            line(
                    "b",
                    index - 1,
                    index,
                    change("put", "k", index).with("user", "u").with("address", "h:1"));

        assertThat(search("k"))
                .singleElement()
                .satisfies(one -> assertThat(one.gaps()).isEmpty());
        assertThat(sentences("k"))
                .containsExactly("written without a user", "written by u from h:1", "written by u from h:1");
    }

    @Test
    void neitherARestoredNorARefoundedClusterFillsAGapOfTheOldOne() {
        start("a", 0, 0);
        line("a", 2, 3, new AuditRecord("mark"));
        start("restarted", 5, 0);
        start("restored", 1, 77);
        line("restored", 1, 9, change("put", "k", 1));
        start("refounded", 0, 0);
        line("refounded", 0, 9, change("put", "k", 2));

        assertThat(search("k")).extracting(each -> each.gaps().size()).containsExactly(1, 0, 0);
    }

    @Test
    void whatWasCutOffIsShownAsUncertain() {
        String longKey = "x".repeat(300);
        line("a", 0, 1, change("put", longKey, 1));
        line(
                "a",
                1,
                2,
                change("lease-revoke", "", 2)
                        .withId("lease", 7)
                        .with("keys", List.of(AuditText.of(Bytes.utf8("b"))))
                        .with("last", "d"));

        assertThat(sentences(longKey)).containsExactly("perhaps written without a user");
        assertThat(sentences("b")).containsExactly("deleted with lease 7 without a user");
        assertThat(sentences("c")).containsExactly("perhaps deleted with lease 7 without a user");
        assertThat(List.of("a", "e", "x".repeat(256)))
                .allMatch(key -> sentences(key).isEmpty());
    }

    @Test
    void aRangeHoldsItsStartAndNotItsEnd() {
        line("a", 0, 1, change("delete", "b", 1).with("end", "d").with("deleted", 2));
        line("a", 1, 2, change("delete", "y", 2).with("end", "\0").with("deleted", 2));

        assertThat(List.of("a", "b", "c", "d", "z"))
                .filteredOn(key -> !sentences(key).isEmpty())
                .containsExactly("b", "c", "z");
    }

    @Test
    void everyByteSurvivesAsPrintableAscii() {
        byte[] all = new byte[256];
        for (int at = 0; at < all.length; at++) all[at] = (byte) at;
        String text = AuditText.of(Bytes.of(all)).toString();

        assertThat(text).matches("[ -~]+");
        assertThat(AuditText.parse(text)).isEqualTo(new AuditText(Bytes.of(all), false));
    }
}
