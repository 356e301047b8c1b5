package io.binnacle.sim.fault;

import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Damages a member's database file, and finds damage in it. */
public final class DatabaseDamage {

    private static final int PAGE_BYTES = 4096;
    private static final int META_PAGES = 2;
    private static final int TRIES_MAX = 48;

    private DatabaseDamage() {}

    /** Flips any bit of a page that is in use, and most often one of a key or value. Returns false if it hit none. */
    public static boolean page(Host host, SplittableRandom random) {
        try {
            long pages = host.disk().size(Host.DATABASE) / PAGE_BYTES;
            for (int tried = 0; tried < TRIES_MAX; tried++) {
                // The file grows ahead of its pages, so most of those in use are near its start. So it is in a page.
                long page = META_PAGES + random.nextLong(1 + random.nextLong(pages - META_PAGES));
                long position = page * PAGE_BYTES + random.nextInt(1 + random.nextInt(PAGE_BYTES));
                int bit = random.nextInt(Byte.SIZE);
                SimDisk copy = host.image();
                copy.flipBit(Host.DATABASE, position, bit);
                if (faults(copy, _ -> {}).isEmpty()) continue;
                host.disk().flipBit(Host.DATABASE, position, bit);
                host.flipped = true;
                return true;
            }
            return false;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    static boolean serves(Host host) {
        return host.isReady() && !host.member().health().state().isDamaged();
    }

    /** What is wrong with the database file on a disk, which a member may have open. */
    public static List<String> faults(SimDisk disk, Consumer<BoltSnapshot> ifSound) {
        var options = BoltOptions.defaults().withReadOnly(true);
        try (BoltFile file = BoltFile.open(disk.viewOf(Host.DATABASE, "db"), Path.of("/db"), options);
                BoltSnapshot state = file.snapshot()) {
            List<String> faults = file.check(state);
            if (faults.isEmpty()) ifSound.accept(state);
            return faults;
        } catch (BoltException | IOException unreadable) {
            return List.of("it cannot be read: " + unreadable.getMessage());
        }
    }

    /** Flips a bit in the middle of each copy of a value in a file, as if in memory: the checksums still match. */
    public static void value(Host host, Path file, String value, int bit) {
        try {
            byte[] sound = host.image().read(file, Integer.MAX_VALUE).toByteArray();
            byte[] wrong = sound.clone();
            String text = new String(sound, StandardCharsets.ISO_8859_1);
            for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + value.length())) {
                wrong[at + value.length() / 2] ^= (byte) (1 << bit);
                Forgery.coverUp(wrong, at);
            }
            for (int at = 0; at < sound.length; at++) {
                for (int left = (sound[at] ^ wrong[at]) & 0xff; left != 0; left &= left - 1) {
                    host.disk().flipBit(file, at, Integer.numberOfTrailingZeros(left));
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
