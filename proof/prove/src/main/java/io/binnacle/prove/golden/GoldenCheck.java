package io.binnacle.prove.golden;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Starts a server on a recorded directory and compares what it serves with the manifest. Stateless. */
public final class GoldenCheck {
    private GoldenCheck() {}

    /**
     * Returns any differences, first in the data the server serves, then in the data {@code successor} serves from the
     * directory the server leaves behind. {@code target} must not exist.
     */
    public static List<String> differences(
            GoldenDirectory golden, ServerCommand command, ServerCommand successor, Path target) throws IOException {
        ServerSetup setup = golden.restore(target);
        List<String> differences = new ArrayList<>(served(golden, command, setup));
        if (differences.isEmpty()) {
            served(golden, successor, setup)
                    .forEach(found -> differences.add(successor.name() + " after it: " + found));
        }
        return differences;
    }

    private static List<String> served(GoldenDirectory golden, ServerCommand command, ServerSetup setup) {
        try (ServerProcess server = ServerProcess.start(command, setup)) {
            List<String> found = asked(golden, setup);
            server.stop();
            return found;
        } catch (StartFailure e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    private static List<String> asked(GoldenDirectory golden, ServerSetup setup) {
        try (EtcdClient client = asRoot(setup)) {
            client.awaitReads();
            List<String> differences = new ArrayList<>();
            RangeResponse all = client.everything();
            if (all.getHeader().getRevision()
                    != golden.manifest().path("revision").asLong()) {
                differences.add("revision expected " + golden.manifest().path("revision") + ", got "
                        + all.getHeader().getRevision());
            }
            keys(golden, all, differences);
            hashes(golden, client, differences);
            return differences;
        }
    }

    /** A client that is logged in with the recordings' password, if the directory has authentication enabled. */
    static EtcdClient asRoot(ServerSetup setup) {
        try (EtcdClient anybody = new EtcdClient(setup.clientAddress(), "")) {
            anybody.get("-"); // waits for a leader, whether or not the read is allowed
            var login = anybody.authenticate("root", "rootpw");
            String token = login instanceof CallResult.Done<?> ? login.orThrow().getToken() : "";
            return new EtcdClient(setup.clientAddress(), token);
        }
    }

    private static void keys(GoldenDirectory golden, RangeResponse all, List<String> differences) {
        Map<ByteString, KeyValue> served = new HashMap<>();
        all.getKvsList().forEach(kv -> served.put(kv.getKey(), kv));
        JsonNode live = golden.manifest().path("live");
        boolean sample = golden.name().startsWith("pages-");
        if (!sample && served.size() != live.size()) {
            differences.add(live.size() + " keys expected, got " + served.size());
        }
        for (JsonNode expected : live) {
            KeyValue kv = served.get(ByteString.copyFrom(
                    HexFormat.of().parseHex(expected.path("key").asText())));
            if (kv == null
                    || kv.getCreateRevision() != expected.path("create").asLong()
                    || kv.getModRevision() != expected.path("mod").asLong()
                    || kv.getVersion() != expected.path("version").asLong()
                    || !valueFits(expected, kv)
                    || (expected.has("lease")
                            && kv.getLease()
                                    != Long.parseUnsignedLong(
                                            expected.path("lease").asText(), 16))) {
                differences.add("key " + expected + ", got "
                        + (kv == null ? "nothing" : kv.toString().replace('\n', ' ')));
            }
        }
    }

    private static boolean valueFits(JsonNode expected, KeyValue kv) {
        return expected.has("valueLength")
                ? expected.path("valueLength").asInt() == kv.getValue().size()
                : expected.path("value")
                        .asText("")
                        .equals(HexFormat.of().formatHex(kv.getValue().toByteArray()));
    }

    /** Skips the hash at the compact revision itself, since it may be the one stored by the compaction. */
    private static void hashes(GoldenDirectory golden, EtcdClient client, List<String> differences) {
        for (JsonNode hash : golden.manifest().path("hashKV")) {
            long revision = hash.path("rev").asLong();
            if (revision > hash.path("compactRevision").asLong()) {
                long got =
                        Integer.toUnsignedLong(client.hashKv(revision).orThrow().getHash());
                if (got != hash.path("hash").asLong()) {
                    differences.add("HashKV at " + revision + " expected " + hash.path("hash") + ", got " + got);
                }
            }
        }
    }
}
