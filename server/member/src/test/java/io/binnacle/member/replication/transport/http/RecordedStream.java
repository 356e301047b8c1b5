package io.binnacle.member.replication.transport.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Bytes;
import io.binnacle.base.SharedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A recorded stream between real members. */
record RecordedStream(String name, StreamKind kind, long reader, long writer, boolean writtenBy37, List<Bytes> frames) {

    static List<Path> recordings() throws IOException {
        try (Stream<Path> all = Files.list(SharedFolder.file("golden/etcd/peer"))) {
            return all.sorted().toList();
        }
    }

    /** Every stream of every recording, except those with a frame too large to be recorded in full. */
    static List<RecordedStream> all() throws IOException {
        List<RecordedStream> streams = new ArrayList<>();
        for (Path recording : recordings()) {
            for (JsonNode exchange : SharedFolder.json(recording.resolve("exchanges.json"))) {
                if (!exchange.has("frames") || exchange.get("frames").findValue("sha256") != null) continue;
                String[] path =
                        exchange.get("request").asText().split(" ", -1)[1].split("/", -1);
                List<Bytes> frames = new ArrayList<>();
                for (JsonNode frame : exchange.get("frames")) {
                    frames.add(Bytes.of(HexFormat.of().parseHex(frame.get("hex").asText())));
                }
                streams.add(new RecordedStream(
                        recording.getFileName() + " connection " + exchange.get("conn"),
                        Objects.requireNonNull(StreamKind.ofPath(path[3])),
                        Long.parseUnsignedLong(path[4], 16),
                        Long.parseUnsignedLong(header(exchange, "requestHeaders", "X-Raft-To"), 16),
                        header(exchange, "responseHeaders", "X-Server-Version").startsWith("3.7"),
                        frames));
            }
        }
        return streams;
    }

    private static String header(JsonNode exchange, String part, String name) {
        for (JsonNode field : exchange.get(part)) {
            if (field.get(0).asText().equalsIgnoreCase(name)) {
                return field.get(1).asText();
            }
        }
        throw new AssertionError("no " + name + " in " + exchange);
    }
}
