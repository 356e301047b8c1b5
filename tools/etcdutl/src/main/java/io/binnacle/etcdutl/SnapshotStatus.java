package io.binnacle.etcdutl;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.MetaKeys;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import io.binnacle.command.WriteOut;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * {@code snapshot status}: checks a file and summarizes its contents without modifying it. Memory use is proportional
 * to the number of keys.
 */
final class SnapshotStatus {
    private static final int BAD_ARGUMENTS = 128;
    /** Offsets of the page size and page count in a meta page. */
    private static final int META_PAGE_SIZE_AT = 24;

    private static final int META_PAGES_AT = 56;

    private record Status(int hash, long revision, int keys, long size, String version) {}

    private SnapshotStatus() {}

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        if (call.arguments().size() != 1) {
            throw CommandFailure.of(BAD_ARGUMENTS, "snapshot status requires exactly one argument");
        }
        WriteOut format = WriteOut.of(call);
        String name = call.arguments().getFirst();
        Path path = Database.existing(call, name);
        Status status = read(call, path, name);
        print(call.out(), format, status);
    }

    private static Status read(Invocation call, Path path, String name) throws CommandFailure, InterruptedException {
        UtlLog log = new UtlLog(call.err(), "etcdutl/snapshot");
        try {
            long bytes = Files.size(path);
            if (bytes == 0) throw CommandFailure.of(1, "write " + name + ": bad file descriptor");
            long whole = Math.max(bytes, wholeBytes(path));
            LostEnd disk = new LostEnd(new SystemDisk(), whole); // truncation is harmless if no lost page is in use
            try (BoltFile file = Database.open(disk, call, path, name, true, log);
                    BoltSnapshot snapshot = file.snapshot()) {
                List<String> findings = file.check(snapshot);
                if (!disk.missed()) {
                    check(call, findings);
                    Status status = status(snapshot);
                    if (!disk.missed()) return status;
                }
                throw fault(call, bytes, whole);
            } catch (BoltException e) {
                throw disk.missed() ? fault(call, bytes, whole) : damaged(call, String.valueOf(e.getMessage()));
            }
        } catch (IOException e) {
            throw CommandFailure.of(1, name + ": " + e.getMessage());
        }
    }

    private static void check(Invocation call, List<String> findings) throws CommandFailure {
        if (!findings.isEmpty()) throw findings.size() > 1 ? integrity(findings) : damaged(call, findings.getFirst());
    }

    /**
     * An error within a page is reported as a finding. An invalid page makes etcd's check panic, so the panic's exit
     * code is used.
     */
    private static CommandFailure damaged(Invocation call, String finding) {
        return finding.contains("out of order") ? integrity(List.of(finding)) : Database.damaged(call, finding);
    }

    private static CommandFailure integrity(List<String> findings) {
        return CommandFailure.of(
                1,
                "snapshot file integrity check failed. " + findings.size() + " errors found.\n"
                        + String.join("\n", findings));
    }

    private static CommandFailure fault(Invocation call, long bytes, long whole) {
        call.err()
                .line("unexpected fault: the file ends at byte " + bytes + " of " + whole + ": the copy is incomplete");
        return CommandFailure.silent(2);
    }

    /** The file size in bytes according to the meta pages; 0 if they do not give one. */
    private static long wholeBytes(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            long needed = 0;
            ByteBuffer head = ByteBuffer.allocate(META_PAGES_AT + 8).order(ByteOrder.LITTLE_ENDIAN);
            file.read(head, 0);
            if (head.position() < head.capacity()) {
                return 0; // too short for a database; opening it reports that
            }
            int pageSize = head.getInt(META_PAGE_SIZE_AT);
            if (pageSize < 512 || pageSize > 65_536) return 0;
            for (long at : new long[] {0, pageSize}) {
                head.clear();
                if (file.read(head, at) == head.capacity()
                        && head.getInt(16) == 0xED0CDAED
                        && head.getLong(META_PAGES_AT) < Integer.MAX_VALUE) {
                    needed = Math.max(needed, head.getLong(META_PAGES_AT) * pageSize);
                }
            }
            return needed;
        }
    }

    private static Status status(BoltSnapshot snapshot) {
        CRC32C sum = new CRC32C();
        LiveKeys live = new LiveKeys();
        long revision = 0;
        String version = "";
        for (Bytes name : snapshot.bucketNames()) {
            take(sum, name);
            BoltBucket bucket = snapshot.bucket(name);
            if (bucket == null) continue;
            boolean keys = name.equals(Bucket.KEY.bucketName());
            BoltCursor cursor = bucket.pass();
            for (boolean more = cursor.first(); more; more = cursor.next()) {
                Bytes key = cursor.key();
                Bytes value = cursor.value();
                take(sum, key);
                take(sum, value);
                if (keys && RevisionKey.is(key)) {
                    revision = RevisionKey.main(key);
                    live.change(KeyValue.key(value), !RevisionKey.isTombstone(key));
                }
            }
            cursor.finish();
            if (name.equals(Bucket.META.bucketName())) {
                Bytes stored = bucket.get(MetaKeys.STORAGE_VERSION);
                version = stored == null ? "" : stored.toUtf8();
            }
        }
        return new Status((int) sum.getValue(), revision, live.count(), snapshot.lengthBytes(), version);
    }

    private static void take(CRC32C sum, Bytes bytes) {
        sum.update(bytes.array(), bytes.offset(), bytes.length());
    }

    private static void print(Output out, WriteOut format, Status s) throws CommandFailure {
        String hex = String.format(Locale.ROOT, "%x", s.hash());
        String number = Integer.toUnsignedString(s.hash());
        String[] row = {
            hex, Long.toString(s.revision()), Integer.toString(s.keys()), HumanBytes.format(s.size()), s.version()
        };
        format.print(
                out,
                new String[] {"hash", "revision", "total keys", "total size", "version"},
                List.<String[]>of(row),
                () -> new JsonObject()
                        .encoded("hash", number)
                        .put("revision", s.revision())
                        .put("totalKey", s.keys())
                        .put("totalSize", s.size())
                        .put("version", s.version()),
                () -> out.line("\"Hash\" : " + number)
                        .line("\"Revision\" : " + s.revision())
                        .line("\"Keys\" : " + s.keys())
                        .line("\"Size\" : " + s.size())
                        .line("\"Version\" : " + s.version()));
    }
}
