package io.binnacle.prove.flips;

import io.binnacle.prove.cluster.MemberDamage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One bit of a member's directory. The file is relative to that directory. */
record Flip(Path file, int position, int bit) {
    /** More than the proof writes to any file. The rest of a log segment is preallocated. */
    private static final int READ_BYTES_MAX = 4 << 20;

    private static final int BLOCK_BYTES = 16;

    /**
     * Flips a random bit. Half of the bits lie in the database. The other files share the rest equally, or the small
     * ones would never be hit. Nothing may write to the directory meanwhile.
     */
    static Flip strike(Path dataDir, Random random) throws IOException {
        Path database = MemberDamage.database(dataDir);
        List<Path> others = new ArrayList<>();
        try (Stream<Path> all = Files.find(dataDir, Integer.MAX_VALUE, (_, found) -> found.isRegularFile())) {
            for (Path file : all.sorted().toList()) {
                if (!file.equals(database) && inUse(file).length > 0) others.add(file);
            }
        }
        Path file = random.nextBoolean() ? database : others.get(random.nextInt(others.size()));
        int[] positions = inUse(file);
        Flip flip = new Flip(dataDir.relativize(file), positions[random.nextInt(positions.length)], random.nextInt(8));
        MemberDamage.flip(file, flip.position, 1 << flip.bit);
        return flip;
    }

    /** The positions in all blocks that hold more than zeros. */
    private static int[] inUse(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(READ_BYTES_MAX);
            return IntStream.range(0, bytes.length)
                    .filter(at -> bytes[at] != 0)
                    .map(at -> at - at % BLOCK_BYTES)
                    .distinct()
                    .flatMap(block -> IntStream.range(block, Math.min(block + BLOCK_BYTES, bytes.length)))
                    .toArray();
        }
    }

    @Override
    public String toString() {
        return "bit " + bit + " of byte " + position + " in " + file;
    }
}
