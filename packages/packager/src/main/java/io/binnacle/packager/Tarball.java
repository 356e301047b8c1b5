package io.binnacle.packager;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * A tree as a gzipped tar file, in which everything belongs to root and has the same time.
 *
 * @param plainSha256 the hash before compression, by which an image knows a layer
 */
record Tarball(Path file, String plainSha256) {
    private static final int BUFFER_BYTES = 1 << 16;

    static Tarball compressed(Tree tree, Instant time, Path file) throws IOException {
        MessageDigest digest = DigestUtils.getSha256Digest();
        write(
                tree,
                time,
                new DigestOutputStream(new GZIPOutputStream(Files.newOutputStream(file), BUFFER_BYTES), digest));
        return new Tarball(file, HexFormat.of().formatHex(digest.digest()));
    }

    /** Writes an uncompressed archive and closes the stream. */
    static void write(Tree tree, Instant time, OutputStream out) throws IOException {
        try (TarArchiveOutputStream tar =
                new TarArchiveOutputStream(new BufferedOutputStream(out, BUFFER_BYTES), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU); // dpkg does not read POSIX's extended headers
            for (Map.Entry<String, Tree.Node> named : tree.nodes().entrySet()) {
                TarArchiveEntry entry = header(named.getKey(), named.getValue());
                byte[] bytes = named.getValue() instanceof Tree.File file
                        ? file.source().read()
                        : new byte[0];
                entry.setSize(bytes.length);
                entry.setModTime(FileTime.from(time));
                entry.setNames("root", "root");
                tar.putArchiveEntry(entry);
                tar.write(bytes);
                tar.closeArchiveEntry();
            }
        }
    }

    private static TarArchiveEntry header(String path, Tree.Node node) {
        return switch (node) {
            case Tree.Directory(int mode) -> header(path + "/", TarConstants.LF_DIR, mode, "");
            case Tree.Link(String target) -> header(path, TarConstants.LF_SYMLINK, 0777, target);
            case Tree.File file -> header(path, TarConstants.LF_NORMAL, file.mode(), "");
        };
    }

    private static TarArchiveEntry header(String path, byte type, int mode, String target) {
        TarArchiveEntry entry = new TarArchiveEntry(path, type);
        entry.setMode(mode);
        entry.setLinkName(target);
        return entry;
    }
}
