package io.binnacle.member.serving.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Code;
import io.binnacle.base.SharedFolder;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Error codes and messages must match the table, because clients compare them. */
class RefusalStatusTest {

    /** Cases in which etcd runs out of memory, also reports the length, hangs, or serves wrong data. */
    private static final Set<Refusal> OURS = EnumSet.of(
            Refusal.ANSWER_TOO_LONG, Refusal.NO_SORT_MEMORY, Refusal.DISK_STALLED, Refusal.WAITING, Refusal.DAMAGED);

    @Test
    void everyRefusalHasTheCodeThatTheTableGivesItsText() throws IOException {
        Map<String, List<String>> codes = new HashMap<>();
        int rows = 0;
        for (String[] row : SharedFolder.table("conformance/errors.tsv")) {
            codes.computeIfAbsent(row[2], text -> new ArrayList<>()).add(row[1]);
            rows++;
        }
        for (Refusal refusal : Refusal.values()) {
            if (OURS.contains(refusal)) continue;
            Status status = RefusalStatus.of(refusal);
            assertThat(codes).as(refusal.name()).containsKey(status.message());
            assertThat(codes.getOrDefault(status.message(), List.of()))
                    .as(refusal.name())
                    .contains(go(status.code()));
        }
        System.out.println("errors: " + Refusal.values().length + " refusals among " + rows + " rows");
    }

    /** Go writes OutOfRange where others write OUT_OF_RANGE, and Canceled with one l. */
    private static String go(Code code) {
        if (code == Code.CANCELLED) return "Canceled";
        StringBuilder name = new StringBuilder();
        for (String word : code.name().split("_", -1)) {
            name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return name.toString();
    }
}
