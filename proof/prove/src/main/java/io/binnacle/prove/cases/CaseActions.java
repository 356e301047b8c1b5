package io.binnacle.prove.cases;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.LeaseLeasesResponse;
import io.binnacle.api.etcdserverpb.LeaseStatus;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.process.RunningTool;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Tool;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Executes a case's setup actions and steps. Not thread-safe. */
final class CaseActions {
    private static final Duration STEP_MAX = Duration.ofSeconds(60);
    private static final String WATCHERS = "\netcd_debugging_mvcc_watcher_total ";

    private final CaseBed bed;
    private final Path directory;
    private final Path files;
    private final Map<String, Tool> tools;

    /** {@code tools} is keyed by program name; {@code files} is the directory that cases copy from. */
    CaseActions(CaseBed bed, Path directory, Path files, Map<String, Tool> tools) {
        this.bed = bed;
        this.directory = directory;
        this.files = files;
        this.tools = Map.copyOf(tools);
    }

    void before(String action) throws IOException, StartFailure {
        int blank = action.indexOf(' ');
        String word = blank < 0 ? action : action.substring(0, blank);
        String rest = bed.filled(blank < 0 ? "" : action.substring(blank + 1));
        String[] words = rest.split(" ", -1);
        switch (word) {
            case "etcdctl", "etcdutl" -> tool(word, ToolCase.words(rest));
            case "lease" -> lease(Long.parseUnsignedLong(words[0], 16), Long.parseLong(words[1]));
            case "alarm" -> alarm(AlarmType.valueOf(rest));
            case "puthex" -> put(hex(words[0]), hex(words.length > 1 ? words[1] : ""));
            case "putfile" ->
                put(Kv.bytes(words[0]), ByteString.copyFrom(Files.readAllBytes(directory.resolve(words[1]))));
            case "file" ->
                Files.writeString(
                        directory.resolve(words[0]),
                        ToolCase.words("[" + rest.substring(words[0].length() + 1) + "]")
                                .getFirst());
            case "fill" -> Files.writeString(directory.resolve(words[0]), "x".repeat(Integer.parseInt(words[1])));
            case "mkdir" -> Files.createDirectories(directory.resolve(rest));
            case "copy" -> Files.copy(files.resolve(words[0]), directory.resolve(words[1]));
            case "keep" ->
                Files.copy(directory.resolve(rest), files.resolve(rest), StandardCopyOption.REPLACE_EXISTING);
            case "truncate" -> MemberDamage.cut(directory.resolve(words[0]), Long.parseLong(words[1]));
            case "patch" ->
                MemberDamage.write(
                        directory.resolve(words[0]),
                        Long.parseLong(words[1]),
                        hex(words[2]).toByteArray());
            case "addlearner" -> bed.id("added", bed.add(rest));
            case "mirror" -> mirror(rest);
            case "settled" -> bed.settled();
            // there is no way to query how long a peer has been active
            case "healthy" -> Waiting.pause(Duration.ofMillis(5_500));
            case "stop" -> bed.stop();
            case "kill" -> bed.kill();
            case "start" -> bed.restart();
            case "revoke-all-leases" -> revokeAll();
            default -> throw new IllegalArgumentException("what is " + action + "?");
        }
    }

    void step(String action, RunningTool run) throws IOException, StartFailure {
        int blank = action.indexOf(' ');
        String word = blank < 0 ? action : action.substring(0, blank);
        String rest = bed.filled(blank < 0 ? "" : action.substring(blank + 1));
        switch (word) {
            case "run" -> before(rest);
            case "watchers" ->
                Waiting.until(action, STEP_MAX, () -> bed.page("/metrics").contains(WATCHERS + rest + "\n"));
            case "lines" -> Waiting.until(action, STEP_MAX, () -> lines(run.output()) >= Integer.parseInt(rest));
            case "errlines" -> Waiting.until(action, STEP_MAX, () -> lines(run.errors()) >= Integer.parseInt(rest));
            case "keys" ->
                Waiting.until(
                        action, STEP_MAX, () -> keys(rest.split(" ", -1)[0]) == Long.parseLong(rest.split(" ", -1)[1]));
            case "keys-some" -> Waiting.until(action, STEP_MAX, () -> keys(rest) > 0);
            case "stdin" -> run.write(ToolCase.words("[" + rest + "]").getFirst());
            case "eof" -> run.endInput();
            case "signal" -> run.signal(rest);
            case "sleep" -> Waiting.pause(Duration.ofMillis(Long.parseLong(rest)));
            default -> throw new IllegalArgumentException("what is " + action + "?");
        }
    }

    private static long lines(String output) {
        return output.chars().filter(letter -> letter == '\n').count();
    }

    private void tool(String program, List<String> arguments) {
        RunningTool run = start(program, arguments);
        Integer exit = run.await(STEP_MAX);
        if (exit == null || exit != 0) {
            throw new IllegalStateException(program + " " + arguments + " ended with " + exit + ": " + run.errors());
        }
    }

    private RunningTool start(String program, List<String> arguments) {
        Map<String, String> environment = new HashMap<>(Map.of("PATH", System.getenv("PATH")));
        if (program.equals("etcdctl") && arguments.stream().noneMatch(a -> a.startsWith("--endpoints"))) {
            environment.put("ETCDCTL_ENDPOINTS", bed.filled("${ep}"));
        }
        return java.util.Objects.requireNonNull(tools.get(program))
                .start(arguments, environment, directory, new byte[0], false);
    }

    private void mirror(String rest) {
        int end = rest.indexOf(']') + 1;
        List<String> arguments = new ArrayList<>(List.of("make-mirror"));
        arguments.addAll(ToolCase.words(rest.substring(0, end)));
        arguments.add(bed.filled("${ep}"));
        String[] condition = rest.substring(end).trim().split(" ", -1);
        RunningTool run = start("etcdctl", arguments);
        Waiting.until("the mirror", STEP_MAX, () -> keys(condition[0]) == Long.parseLong(condition[1]));
        run.await(Duration.ofMillis(1));
    }

    private void lease(long id, long ttl) {
        try (EtcdClient client = bed.client(0)) {
            client.grant(id, ttl).orThrow();
        }
    }

    private void revokeAll() {
        try (EtcdClient client = bed.client(0)) {
            LeaseLeasesResponse leases = client.leases().orThrow();
            for (LeaseStatus lease : leases.getLeasesList()) {
                client.revoke(lease.getID()).orThrow();
            }
        }
    }

    private void alarm(AlarmType type) {
        try (EtcdClient client = bed.client(0)) {
            client.call(Kv.alarm(true, type, client.awaitHeader().getMemberId()))
                    .orThrow();
        }
    }

    private void put(ByteString key, ByteString value) {
        try (EtcdClient client = bed.client(0)) {
            client.write(PutRequest.newBuilder().setKey(key).setValue(value));
        }
    }

    private static ByteString hex(String digits) {
        return ByteString.copyFrom(HexFormat.of().parseHex(digits));
    }

    private long keys(String prefix) {
        try (EtcdClient client = bed.client(0)) {
            return client.range(Kv.count(prefix).build())
                    .found()
                    .map(RangeResponse::getCount)
                    .orElse(-1L);
        }
    }
}
