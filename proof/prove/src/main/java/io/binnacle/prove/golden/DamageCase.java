package io.binnacle.prove.golden;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A corrupted copy of a recorded directory, and how etcd 3.7 handled it. Immutable.
 *
 * @param base the name of the intact directory
 * @param edits the corruptions to apply
 * @param expected the recorded outcome
 * @param pages the number of pages in the intact database
 */
public record DamageCase(String name, String base, JsonNode edits, Outcome expected, long pages) {
    private static final int PAGE_BYTES = 4096;
    private static final int LINES_KEPT = 2_000; // after a crash, etcd prints the stack of each goroutine
    private static final Duration STUCK = Duration.ofSeconds(12); // as recorded
    private static final Duration READY_MAX = Duration.ofSeconds(60); // generous, to allow for a busy machine

    /** How a server handled the directory. */
    public sealed interface Outcome {}

    /** The server is serving, at the given revision. */
    public record Healthy(long revision) implements Outcome {}

    /** The server is serving, but its data at this revision differs from the intact directory's. */
    public record Altered(long revision, List<String> differences) implements Outcome {}

    /** The server exited. The text is its log output or, in an expected outcome, the part that the log must contain. */
    public record Exited(int code, String words) implements Outcome {}

    /** The server neither serves nor exits. */
    public record Stuck() implements Outcome {}

    public static List<DamageCase> readAll(Path file) {
        List<DamageCase> cases = new ArrayList<>();
        for (JsonNode one : Texts.json(file)) {
            JsonNode etcd = one.propertyStream()
                    .filter(field -> field.getKey().startsWith("etcd 3.7."))
                    .findFirst()
                    .orElseThrow()
                    .getValue();
            Outcome expected = switch (etcd.path("result").asText()) {
                case "healthy" -> new Healthy(etcd.path("revision").asLong());
                case "exited" -> new Exited(etcd.path("exit").asInt(), words(etcd));
                default -> new Stuck();
            };
            String base = one.path("base").asText();
            Path database = file.resolveSibling("../data/" + base + "/db.json");
            long pages = Texts.json(database).path("size").asLong() / PAGE_BYTES;
            cases.add(new DamageCase(one.path("name").asText(), base, one.path("edits"), expected, pages));
        }
        return cases;
    }

    /** The reason etcd gave: the error in its last log line, or its panic message. */
    private static String words(JsonNode etcd) {
        String words = "";
        for (JsonNode line : etcd.path("log")) words = line.path("error").asText(words);
        String said = words.isEmpty() ? etcd.path("stderr").path(0).asText().replaceFirst("^panic: ", "") : words;
        return plain(said.replaceFirst(" (0x\\S+|\\d{9,})$", "")); // strips memory addresses
    }

    /**
     * The messages this server must report in cases where etcd gives no reason of its own or only crashes on the
     * corruption later.
     */
    private static final Map<String, String> OUR_WORDS = Map.of(
            "wal-behind-db", "part of the log is missing",
            "segments-last-missing", "part of the log is missing",
            "wal-removed", "but there is no log in",
            "wal-garbage-small-frame-after-end", "no record: field longer than its message: in file",
            "wal-unknown-record-type", "unexpected block type 9: in file",
            "db-truncated-to-8192", "file ends at 8192, but its meta page declares COUNT pages",
            "db-key-root-page-zeroed", "page EDITED: self identifies as 0",
            "db-root-page-wrong-flags", "page EDITED: has unexpected type/flags: 8");

    /**
     * Whether an outcome is correct. etcd's exit codes (2 for a panic, 1 for a fatal log line) are required only of
     * etcd. Another server may exit with any nonzero code, and must report etcd's reason or the one listed for the
     * case.
     */
    public boolean accepts(Outcome outcome, boolean etcd) {
        return switch (outcome) {
            case Healthy _ -> outcome.equals(expected);
            case Altered _ -> false;
            case Stuck _ -> expected instanceof Stuck;
            case Exited(int code, String said) ->
                switch (expected) {
                    case Healthy _, Altered _ -> false;
                    case Stuck _ -> !etcd && code != 0 && named(said, "");
                    case Exited(int wanted, String words) ->
                        etcd ? code == wanted && said.contains(words) : code != 0 && named(said, words);
                };
        };
    }

    private boolean named(String said, String etcds) {
        String ours = OUR_WORDS
                .getOrDefault(name, etcds)
                .replace("COUNT", Long.toString(pages))
                .replace("EDITED", Long.toString(edits.at("/0/offset").asLong() / PAGE_BYTES));
        return !ours.isEmpty() && said.contains(ours);
    }

    /** Restores the directory, corrupts it and starts the server. {@code target} must not exist. */
    public Outcome play(Path goldenData, ServerCommand command, Path target, Undamaged undamaged) throws IOException {
        GoldenDirectory golden = GoldenDirectory.read(goldenData, base);
        ServerSetup setup = golden.restore(target);
        for (JsonNode edit : edits) apply(edit, target);
        try (ServerProcess server = ServerProcess.launch(command, setup)) {
            if (server.awaitReady(expected instanceof Stuck ? STUCK : READY_MAX)) {
                return healthy(setup, server, undamaged);
            }
            Integer exit = server.awaitExit(Duration.ofMillis(200));
            return exit == null ? new Stuck() : new Exited(exit, said(server));
        }
    }

    private static String said(ServerProcess server) {
        return plain(server.log().tail(LINES_KEPT));
    }

    /** Removes JSON escapes and the non-breaking space that some builds of Go's protobuf put in error messages. */
    private static String plain(String text) {
        return text.replace("\\\"", "\"").replace('\u00a0', ' ');
    }

    private Outcome healthy(ServerSetup setup, ServerProcess server, Undamaged undamaged) throws IOException {
        try (EtcdClient client = GoldenCheck.asRoot(setup)) {
            CallResult<StatusResponse> status = client.status();
            Integer exit = server.exit();
            if (exit != null) return new Exited(exit, said(server));
            if (!(status instanceof CallResult.Done<StatusResponse>(StatusResponse s))) return new Stuck();
            Healthy healthy = new Healthy(s.getHeader().getRevision());
            if (!healthy.equals(expected)) return healthy;
            List<String> differences =
                    undamaged.at(base, healthy.revision()).differences(Contents.at(healthy.revision(), client));
            return differences.isEmpty() ? healthy : new Altered(healthy.revision(), differences);
        }
    }

    private static void apply(JsonNode edit, Path root) throws IOException {
        Path file = root.resolve(edit.path("file").asText());
        long offset = edit.path("offset").asLong();
        byte[] bytes = HexFormat.of().parseHex(edit.path("bytes").asText(""));
        switch (edit.path("op").asText()) {
            case "delete" -> Files.deleteIfExists(file);
            case "create" -> {
                @Nullable String copied = edit.path("copyOf").textValue();
                Files.write(file, copied == null ? bytes : Files.readAllBytes(root.resolve(copied)));
            }
            case "truncate" -> MemberDamage.cut(file, edit.path("length").asLong());
            case "zero" ->
                MemberDamage.write(file, offset, new byte[edit.path("length").asInt()]);
            case "write" -> MemberDamage.write(file, offset, bytes);
            case "xor" -> MemberDamage.flip(file, offset, edit.path("mask").asInt());
            default -> throw new IOException("unknown edit " + edit);
        }
    }
}
