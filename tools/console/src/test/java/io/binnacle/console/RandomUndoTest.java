package io.binnacle.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Seed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Others create, change and delete keys around a deletion. Its undo brings back what it took, and nothing else. */
@Tag("slow")
final class RandomUndoTest extends WithMember {
    private static final int NAMES = 30;

    private final Random random = new Random(Seed.value());

    @Test
    void theConsoleAndBothCommandsBringBackExactlyTheDeletedKeysThatAreStillAbsent() {
        try (RunningConsole console = console("--allow-writes")) {
            for (int round = 0; round < Seed.count(8, 120); round++) play(console, round);
        }
    }

    private void play(Caller console, int round) {
        boolean objects = round % 2 == 0;
        String folder = (objects ? "/registry/configmaps/n" : "/n") + round + "/";
        String scope = objects ? "namespace" : "prefix";
        String name = objects ? "n" + round : folder;
        for (int step = 0; step < NAMES; step++) write(folder);
        churn(folder);
        write(folder);
        long first = writer.revision() + 1;
        Map<String, String> expected = delete(folder, objects);
        String deletion = first + "-" + writer.revision();
        churn(folder);
        Map<String, String> living = writer.read("/", 0);

        Object[] line = {"put-back", live, "--" + scope + "=" + name, "--deletion=" + deletion, "-y"};
        Map<String, String> now = living;
        boolean whole = expected.entrySet().stream()
                .allMatch(
                        lost -> now.getOrDefault(lost.getKey(), lost.getValue()).equals(lost.getValue()));
        Consumer<Run> ends = run -> assertThat(run.exit()).as(run.err()).isEqualTo(whole ? 0 : 1);
        switch (round / 2 % 4) {
            case 0 -> {
                JsonNode plan = console.plan(Map.of(scope, name, "deletion", deletion));
                for (int step = 0; step < 5; step++) write(folder); // after the plan
                living = writer.read("/", 0);
                if (!plan.get("id").isNull()) console.apply(plan).ok();
            }
            case 1 -> ends.accept(Run.of(line));
            case 2 -> {
                backUp();
                ends.accept(Run.ofBackups(backups, line));
            }
            default -> {
                backUp();
                writer.compact();
                ends.accept(Run.of(Stream.concat(Stream.of(line), Stream.of("--store-folder=" + backups))
                        .toArray()));
            }
        }
        expected.putAll(living);
        assertThat(writer.read("/", 0))
                .as("round %d, revisions %s", round, deletion)
                .isEqualTo(expected);
    }

    /** Deletes keys and ranges, and marks some objects first, while others write. Returns the values that were lost. */
    private Map<String, String> delete(String folder, boolean objects) {
        Map<String, String> lost = new TreeMap<>();
        for (int left = random.nextInt(1, 10); left > 0; left--) {
            List<String> keys = List.copyOf(writer.read(folder, 0).keySet());
            String key = keys.get(random.nextInt(keys.size()));
            String prefix = random.nextInt(4) == 0 ? key.substring(0, key.length() - 1) : key;
            lost.putAll(writer.read(prefix, 0));
            if (objects && random.nextBoolean())
                writer.put(key, "{\"metadata\":{\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"}}");
            writer.delete(prefix);
            for (int writes = random.nextInt(1, 5); writes > 0; writes--) write(folder);
        }
        return lost;
    }

    private void churn(String folder) {
        for (int left = random.nextInt(20); left > 0; left--) {
            if (random.nextBoolean()) {
                write(folder);
            } else {
                writer.delete(key(folder));
            }
        }
    }

    private void write(String folder) {
        writer.put(
                key(folder),
                "{\"metadata\":{\"uid\":\"%d\"},\"data\":%d}".formatted(random.nextInt(2), random.nextLong()));
    }

    private String key(String folder) {
        return "%s%02d".formatted(folder, random.nextInt(NAMES));
    }
}
