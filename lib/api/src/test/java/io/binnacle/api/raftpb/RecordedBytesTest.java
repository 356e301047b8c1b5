package io.binnacle.api.raftpb;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.RequestHeader;
import io.binnacle.base.Bytes;
import io.binnacle.base.SharedFolder;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Round-trips bytes recorded from real members. */
class RecordedBytesTest {

    @Test
    void everyRecordOf37MembersLogsIsWrittenByteForByte() throws IOException, BadJson {
        int records = 0;
        int changes = 0;
        try (Stream<Path> directories = Files.list(SharedFolder.file("golden/etcd/data"))) {
            for (Path directory : directories.sorted().toList()) {
                String name = directory.getFileName().toString();
                Path wal = directory.resolve("wal.json");
                // Skip data written by 3.6 members, which encode zero fields explicitly.
                if (!Files.exists(wal)
                        || !name.matches("(alarm|cluster|empty|history|pages|purged|segments|snaps)-3\\.7\\..*")) {
                    continue;
                }
                for (Json record : recordedInFull(Files.readAllBytes(wal), "records", "data")) {
                    String type = record.get("type").text();
                    if (type.equals("metadata")) continue;
                    Bytes data = bytes(record.get("data").text());
                    Bytes written = switch (type) {
                        case "entry" -> Entry.decode(data).encoded();
                        case "state" -> HardState.decode(data).encoded();
                        default -> WalSnapshot.decode(data).encoded();
                    };
                    assertThat(written).as("%s", name).isEqualTo(data);
                    if (type.equals("entry")) changes += payload(Entry.decode(data));
                    records++;
                }
            }
        }
        System.out.println(
                "log records written byte for byte: " + records + ", configuration changes in them: " + changes);
        assertThat(records).isGreaterThan(1_000);
        assertThat(changes).isGreaterThan(10);
    }

    private static int payload(Entry entry) {
        Bytes data = entry.data();
        if (data == null || data.isEmpty()) return 0;
        if (entry.type() == 1) {
            ConfChange change = ConfChange.decode(data);
            assertThat(change.encoded()).isEqualTo(data);
            return 1;
        }
        RaftRequest request = RaftRequest.decode(data);
        RequestHeader header = Objects.requireNonNull(request.header());
        assertThat(RaftRequest.encode(request.kind(), request.request(), header))
                .isEqualTo(data);
        return 0;
    }

    /** The items of each element's {@code list} whose {@code field} holds their bytes, not just a summary. */
    private static List<Json> recordedInFull(byte[] document, String list, String field) throws BadJson {
        return Json.parse(Bytes.of(document)).elements().stream()
                .flatMap(element -> element.get(list).elements().stream())
                .filter(item -> item.get(field).kind() == Json.Kind.STRING)
                .toList();
    }

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex));
    }
}
