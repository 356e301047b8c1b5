package io.binnacle.sim.fault;

import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** Damages a member's database file. */
public final class DatabaseDamage {

    private static final int PAGE_BYTES = 4096;
    private static final int META_PAGES = 2;
    private static final int TRIES_MAX = 16;

    /** Where a page's header has its type. */
    private static final int FLAGS_AT = 8;

    private DatabaseDamage() {}

    /** Flips a bit in the header of a page that is in use. Returns false if it has hit none. */
    public static boolean page(Host host, SplittableRandom random) {
        try {
            long pages = host.disk().size(Host.DATABASE) / PAGE_BYTES;
            for (int tried = 0; tried < TRIES_MAX; tried++) {
                // The file grows ahead of its pages, so most of those in use are near its start.
                long page = META_PAGES + random.nextLong(1 + random.nextLong(pages - META_PAGES));
                SimDisk copy = host.image();
                copy.processCrash();
                if (!hasHeader(copy, page)) continue;
                copy.flipBit(Host.DATABASE, page * PAGE_BYTES + FLAGS_AT, 7);
                if (isWellFormed(copy)) continue;
                host.disk().flipBit(Host.DATABASE, page * PAGE_BYTES + FLAGS_AT, 7);
                return true;
            }
            return false;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** An overflow page has records there. A bit in those is served until the members compare their keys. */
    private static boolean hasHeader(SimDisk disk, long page) throws IOException {
        ByteBuffer id = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        try (DiskFile file = disk.open(Host.DATABASE, Disk.Open.READ)) {
            file.read(page * PAGE_BYTES, id);
        }
        return id.getLong(0) == page;
    }

    static boolean serves(Host host) {
        return host.isReady() && !host.member().health().state().isDamaged();
    }

    private static boolean isWellFormed(SimDisk disk) {
        try (BoltFile file = BoltFile.open(
                        disk, Host.DATABASE, BoltOptions.defaults().withReadOnly(true));
                BoltSnapshot snapshot = file.snapshot()) {
            return file.check(snapshot).isEmpty();
        } catch (BoltException unreadable) {
            return false;
        }
    }

    /** Flips a bit in the middle of each copy of a value that a file holds. */
    public static void value(Host host, Path file, String value, int bit) {
        try {
            Bytes content = host.image().read(file, Integer.MAX_VALUE);
            String text = new String(content.toByteArray(), StandardCharsets.ISO_8859_1);
            for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + value.length())) {
                host.disk().flipBit(file, at + value.length() / 2, bit);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
