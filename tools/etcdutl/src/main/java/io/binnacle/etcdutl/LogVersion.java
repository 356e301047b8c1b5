package io.binnacle.etcdutl;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.DowngradeVersionTestRequest;
import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.io.SystemDisk;
import io.binnacle.wal.WalReading;
import java.io.IOException;
import java.nio.file.Path;

/** Finds the oldest version that understands every log entry after the last snapshot. */
final class LogVersion {
    /** The oldest version relevant to this project. */
    private static final StorageVersion BASE = new StorageVersion(3, 0);

    private static final StorageVersion CHECKPOINTS = new StorageVersion(3, 4);
    private static final StorageVersion VERSION_TEST = new StorageVersion(3, 6);
    private static final int NORMAL = 0;
    private static final int CONF_CHANGE_V2 = 2;

    private LogVersion() {}

    static StorageVersion of(Path wal) throws IOException {
        SystemDisk disk = new SystemDisk();
        StorageVersion needed = BASE;
        for (Entry entry : WalReading.readOnly(disk, wal, WalReading.newestSnapshot(disk, wal), LogVersion::kept)
                .entries()) {
            StorageVersion version = of(entry);
            needed = version.compareTo(needed) > 0 ? version : needed;
        }
        return needed;
    }

    /** Drops the data of ordinary requests, since the log may be larger than the heap. */
    static Entry kept(Entry entry) {
        try {
            return of(entry).equals(BASE) ? WalReading.outline(entry) : entry;
        } catch (InvalidProtocolBufferException _) {
            return entry; // reported later, unless another entry replaces it
        }
    }

    static StorageVersion of(Entry entry) throws InvalidProtocolBufferException {
        if (entry.type() == CONF_CHANGE_V2) return CHECKPOINTS;
        if (entry.type() != NORMAL || entry.data() == null || entry.data().isEmpty()) return BASE;
        // Decoded as members do: entries of etcd 3.5 and 3.6 may be bare v2 requests or hold names that are not UTF-8.
        RaftRequest request;
        try {
            request = RaftRequest.decode(entry.data());
        } catch (ProtoFormatException malformed) {
            throw new InvalidProtocolBufferException(malformed);
        }
        return switch (request.kind()) {
            case DOWNGRADE_VERSION_TEST ->
                ofTest(DowngradeVersionTestRequest.parseFrom(request.request().asByteBuffer()));
            case AUTH_STATUS, CLUSTER_VERSION_SET, CLUSTER_MEMBER_ATTR_SET, DOWNGRADE_INFO_SET ->
                StorageVersion.UNSTORED;
            case LEASE_CHECKPOINT -> CHECKPOINTS;
            default -> BASE;
        };
    }

    private static StorageVersion ofTest(DowngradeVersionTestRequest test) {
        StorageVersion carried = StorageVersion.parse(test.getVer());
        return carried != null && carried.compareTo(VERSION_TEST) > 0 ? carried : VERSION_TEST;
    }
}
