package io.binnacle.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.base.Seed;
import io.binnacle.client.etcd.Rpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All that one request deleted is one row with one undo, and the undo of a part names the rest. */
@Tag("slow")
final class RequestUndoTest extends WithMember {
    private static final List<String> PARTS = List.of("/", "/", ":", "-", "web", "web", "user", "a", "b", "é", "è");

    private final Random random = new Random(Seed.value());

    @Test
    void undoingEachRowBringsBackEveryKeyWhateverItsNameAndTheFilter() {
        try (RunningConsole console = console("--allow-writes")) {
            for (int round = 1; round <= Seed.count(4, 100); round++) play(console, round);
        }
    }

    private void play(Caller console, int round) {
        long lease = writer.grant(0);
        for (int left = 40; left > 0; left--)
            writer.put(name(), round + "." + left, random.nextInt(5) == 0 ? lease : 0);
        NavigableMap<String, String> whole = all();
        long before = writer.revision();
        NavigableMap<Long, Set<String>> requests = new TreeMap<>();
        for (int step = 0; step < 6 && !all().isEmpty(); step++) {
            Set<String> gone = new TreeSet<>(all().keySet());
            delete(List.copyOf(gone), (round + step) % 6, lease);
            gone.removeAll(all().keySet());
            if (!gone.isEmpty()) requests.put(writer.revision(), gone);
        }
        JsonNode rows = console.get("/api/changes", "byRequest", true, "after", before)
                .ok()
                .get("changes");
        assertThat(rows)
                .map(row -> row.get("revision").asLong())
                .containsExactlyElementsOf(requests.descendingKeySet());
        for (JsonNode burst : console.timeline().get("bursts")) {
            long first = burst.get("first").asLong();
            if (first <= before || !burst.get("kind").asText().equals("deleted")) continue;
            List<String> keys = requests.subMap(first, true, burst.get("last").asLong(), true).values().stream()
                    .flatMap(Set::stream)
                    .toList();
            assertThat(keys)
                    .hasSize(burst.get("count").asInt())
                    .allMatch(key -> key.startsWith(burst.get("name").asText()));
        }
        requests.forEach((revision, keys) -> undo(console, revision, List.copyOf(keys)));
        assertThat(all()).as("round %d", round).isEqualTo(whole);
    }

    private void undo(Caller console, long revision, List<String> keys) {
        JsonNode rows = console.get(
                        "/api/changes",
                        "byRequest",
                        true,
                        "after",
                        revision - 1,
                        "at",
                        revision,
                        "kind",
                        "deleted",
                        "prefix",
                        pick(keys))
                .ok()
                .get("changes");
        assertThat(rows)
                .singleElement()
                .returns(keys.size(), row -> row.at("/request/count").asInt(1));
        JsonNode part = console.plan(Map.of("key", pick(keys), "until", revision));
        assertThat(part.get("wholeDeletion").asLong(0)).isEqualTo(keys.size() == 1 ? 0 : revision);

        JsonNode plan = console.plan(Map.of("deletion", revision, "withLeased", true));
        assertThat(plan.get("keys").findValuesAsText("key")).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(plan.get("losses")).isEmpty();
        assertThat(plan.get("shortfall").asLong()).isZero();
        console.apply(plan).ok();
    }

    private void delete(List<String> keys, int way, long lease) {
        String key = pick(keys);
        switch (way) {
            case 0 ->
                writer.call(
                        Rpc.leaseRevoke(),
                        LeaseRevokeRequest.newBuilder().setID(lease).build());
            case 1 ->
                writer.call(
                        Rpc.delete(),
                        only(key)
                                .setRangeEnd(ByteString.copyFromUtf8(key + "\uffff"))
                                .build());
            case 2 ->
                writer.call(
                        Rpc.delete(),
                        only(key)
                                .setRangeEnd(ByteString.copyFromUtf8(
                                        keys.get(Math.min(keys.size() - 1, keys.indexOf(key) + 7))))
                                .build());
            case 3 -> {
                TxnRequest.Builder txn = TxnRequest.newBuilder();
                for (int left = random.nextInt(1, 8); left > 0; left--)
                    txn.addSuccess(RequestOp.newBuilder().setRequestDeleteRange(only(pick(keys))));
                writer.call(Rpc.txn(), txn.build());
            }
            default -> writer.delete(key.substring(0, random.nextInt(1, key.length() + 1)));
        }
    }

    private static DeleteRangeRequest.Builder only(String key) {
        return DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key));
    }

    private NavigableMap<String, String> all() {
        NavigableMap<String, String> all = new TreeMap<>();
        PARTS.forEach(start -> all.putAll(writer.read(start, 0)));
        return all;
    }

    private String name() {
        StringBuilder name = new StringBuilder();
        for (int left = random.nextInt(1, 6); left > 0; left--) name.append(pick(PARTS));
        return name.toString();
    }

    private String pick(List<String> some) {
        return some.get(random.nextInt(some.size()));
    }

    private long deleteWeb() {
        writer.fill(30, at -> "/web/k" + at, "v");
        List.of("/web-config/db", "/webhook", "/other").forEach(key -> writer.put(key, "v"));
        backUp();
        long request = writer.delete("/web");
        writer.delete("/other");
        return request;
    }

    @ParameterizedTest
    @ValueSource(strings = {"binnacle", "etcdbrctl", "etcdbrctl before its backup"})
    void aCommandThatUndoesAPartNamesTheRestAndFailsUntilAllIsBack(String program) {
        long request = deleteWeb();
        if (program.equals("etcdbrctl")) backUp();
        String deletion = "--deletion=" + request;
        Run part = program.equals("binnacle")
                ? run("put-back", "-y", "--prefix=/web/", deletion)
                : Run.ofBackups(backups, "put-back", live, "-y", "--prefix=/web/", "--before-deletion");
        assertThat(part.refusal())
                .contains("2 keys that this plan leaves out: /web-config/db, /webhook", "whole deletion " + request);
        assertThat(writer.read("/", 0)).hasSize(30);

        backUp();
        (program.equals("binnacle")
                        ? run("put-back", "-y", deletion)
                        : Run.ofBackups(backups, "put-back", live, "-y", deletion))
                .ok();
        assertThat(writer.read("/", 0)).isEqualTo(writer.read("/web", request - 1));
        run("put-back", "-y", "--prefix=/web/", deletion).ok();
    }

    @Test
    void theLogListsARequestWholeAndAFilterNamesItsRest() {
        long request = deleteWeb();
        backUp();
        assertThat(Run.ofBackups(backups, "log", "--summary").ok())
                .contains("32 keys under /web deleted (revision " + request + ")");
        assertThat(Run.ofBackups(backups, "log", "--summary", "--prefix=/web/").ok())
                .contains(
                        "revision " + request + " also deleted keys that are not selected: 2, such as /web-config/db");
    }

    @Test
    void thePagesOfOneRevisionHaveAllItsChanges() {
        writer.fill(25, at -> "/k/" + at, "");
        try (RunningConsole console = console()) {
            List<String> seen = new ArrayList<>();
            for (int skip = 0; skip < 25; skip += 10)
                seen.addAll(console.get("/api/changes", "limit", 10, "skip", skip)
                        .ok()
                        .findValuesAsText("key"));
            assertThat(seen)
                    .containsExactlyInAnyOrderElementsOf(writer.read("/", 0).keySet());
        }
    }
}
