package io.binnacle.console.source;

import io.binnacle.archive.format.Sha256;
import io.binnacle.base.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;

/** What the SHA-256 at the end of a snapshot says about the rest. */
public enum SnapshotHash {
    RIGHT("Its checksum is right."),
    WRONG("The snapshot is damaged: its checksum is wrong, so any key or value may be. Use another copy."),
    ABSENT("It has no checksum, so damage may not show: it is a member's own file, or a snapshot that was cut short.");

    /** A database's size is a multiple of this, which tells whether a hash follows it. */
    private static final int SECTOR_BYTES = 512;

    private static final int READ_BYTES = 64 << 10;

    private final String sentence;

    SnapshotHash(String sentence) {
        this.sentence = sentence;
    }

    public String sentence() {
        return sentence;
    }

    static SnapshotHash check(Path file, ProgressMeter progress) throws IOException {
        long end = Files.size(file) - Sha256.BYTES;
        if (end % SECTOR_BYTES != 0) return ABSENT;
        MessageDigest digest = Digests.sha256();
        try (InputStream in = Files.newInputStream(file)) {
            for (long at = 0; at < end; at += READ_BYTES) {
                progress.set(at, end);
                digest.update(in.readNBytes((int) Math.min(READ_BYTES, end - at)));
            }
            return Arrays.equals(digest.digest(), in.readNBytes(Sha256.BYTES)) ? RIGHT : WRONG;
        }
    }
}
