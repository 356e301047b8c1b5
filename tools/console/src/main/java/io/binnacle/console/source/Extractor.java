package io.binnacle.console.source;

import com.github.luben.zstd.ZstdIOException;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.binnacle.archive.format.Codec;
import io.binnacle.base.FileFault;
import io.binnacle.base.text.ReportText;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.store.Scratch;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.io.input.ChecksumInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.jspecify.annotations.Nullable;
import org.tukaani.xz.XZIOException;
import org.tukaani.xz.XZInputStream;

/**
 * Finds the databases in one file, through any layers of tar, zip, gzip, bzip2, zstd and xz. No name from an archive
 * becomes a path on disk. One thread uses it, for one file.
 */
final class Extractor {
    private static final int LAYERS_MAX = 8;
    private static final int ENTRIES_MAX = 200_000;
    private static final int READ_BYTES = 64 << 10;
    /** Enough for xz -9. */
    private static final int XZ_MEMORY_KIB_MAX = 66 << 10;

    /** Only its name tells a ruined snapshot from another file. A member's TERM-INDEX.snap has no keys. */
    private static final Pattern SNAPSHOT_NAME =
            Pattern.compile("(?i)(?<!\\p{XDigit}{16}-\\p{XDigit}{16})\\.(db|snap|snapshot|etcd|tar|tgz|zip|gz|zst|enc)$"
                    + "|\\.(db|snap|tar)\\.(z|zlib|br|lz|lz4|lzo|lzma|xz|bz2|age|gpg)$");

    /** k3s ends a snapshot's name with the time. */
    private static final Pattern DATED_NAME = Pattern.compile("\\d\\dZ?$");

    /** Takes a database. Its content can be had only during the call. */
    interface Visitor {
        void database(TreeEntry entry, Content content) throws IOException;

        /** Is offered each unpacked file that is no database, and returns whether it has dealt with it. */
        default boolean other(TreeEntry entry, InputStream content) throws IOException {
            return false;
        }

        /** Whether bytes after a compressed stream are a failure, since they may be more of the same. */
        default boolean wantsEveryByte() {
            return false;
        }
    }

    interface Content {
        /** The file itself if it is not packed, or else a copy in the directory. */
        Path plain(Path directory) throws IOException;
    }

    /** A file that is or may hold a snapshot, and why it cannot be read. */
    record Failure(TreeEntry entry, String reason) {}

    private final Path scratch;
    private final ProgressMeter progress;
    private final Predicate<TreeEntry> wanted;
    private final Visitor visitor;
    private final List<Failure> failures = new ArrayList<>();
    private int entries;
    private int others;

    /** Of an archive's entries, only the wanted ones are looked at. */
    Extractor(Path scratch, ProgressMeter progress, Predicate<TreeEntry> wanted, Visitor visitor) {
        this.scratch = scratch;
        this.progress = progress;
        this.wanted = wanted;
        this.visitor = visitor;
    }

    /** Visits the databases of a file on disk. The visitor's failures are among those returned. */
    List<Failure> walk(TreeEntry file) {
        try (InputStream in = Files.newInputStream(file.file())) {
            read(file, file.path(), in, 0);
        } catch (IOException unreadable) {
            fail(file, unreadable);
        }
        return failures;
    }

    /** Visits what a stream holds. That counts as a layer, since the entry is not on disk. */
    List<Failure> walk(TreeEntry entry, InputStream in) {
        try {
            read(entry, entry.path(), in, 1);
        } catch (IOException unreadable) {
            fail(entry, unreadable);
        }
        return failures;
    }

    /** How many files had nothing to do with snapshots. */
    int others() {
        return others;
    }

    private void fail(TreeEntry entry, IOException failure) {
        String reason = switch (failure) {
            case EOFException _ -> "it is cut short";
            case ZipException _ -> "it is damaged (" + Log.describe(failure) + "): use another copy";
            case ZstdIOException _ -> "it cannot be unpacked (" + Log.describe(failure) + "): try zstd -d --long=31";
            case XZIOException _ -> "it cannot be unpacked (" + Log.describe(failure) + "): try xz -dk";
            case FileSystemException own when entry.path().equals(own.getFile()) -> FileFault.reason(own);
            default -> Log.describe(failure);
        };
        failures.add(new Failure(entry, ReportText.printable(reason)));
    }

    /** Leaves the stream open. The name has lost the endings of the compressions that are undone. */
    private void read(TreeEntry entry, String name, InputStream stream, int layers) throws IOException {
        if (layers > LAYERS_MAX) throw new IOException("it is packed over " + LAYERS_MAX + " times: unpack it first");
        InputStream in = new BufferedInputStream(CloseShieldInputStream.wrap(stream), FileForm.HEAD_BYTES);
        in.mark(FileForm.HEAD_BYTES);
        FileForm form = FileForm.of(in.readNBytes(FileForm.HEAD_BYTES));
        in.reset();
        Content content = directory -> layers == 0 ? entry.file() : copy(in, directory);
        switch (form) {
            case DATABASE -> visitor.database(entry, content);
            case TAR -> readTar(entry, in, layers + 1);
            case ZIP -> readZip(entry, content, layers + 1);
            case GZIP -> readPacked(entry, name, gunzip(in), layers + 1);
            case ZSTD -> readPacked(entry, name, unzstd(in), layers + 1);
            case XZ -> readPacked(entry, name, new XZInputStream(in, XZ_MEMORY_KIB_MAX), layers + 1);
            case BZIP2 -> readPacked(entry, name, new BZip2CompressorInputStream(in, true), layers + 1);
            case LZ4, SEVEN_ZIP, RAR, AGE, GPG, OPENSSL, BACKUP -> throw new IOException(form.obstacle());
            case NAMESAKE, BLANK, UNKNOWN -> {
                if (visitor.other(entry, in)) return;
                if (form != FileForm.NAMESAKE && isNamedAsSnapshot(name, form)) throw new IOException(form.obstacle());
                others++;
            }
        }
    }

    /** The JDK's reader passes over whatever follows the last member, such as padding. */
    private InputStream gunzip(InputStream in) throws IOException {
        return visitor.wantsEveryByte()
                ? GzipCompressorInputStream.builder()
                        .setInputStream(in)
                        .setDecompressConcatenated(true)
                        .get()
                : new GZIPInputStream(in, READ_BYTES);
    }

    private void readPacked(TreeEntry entry, String name, InputStream plain, int layers) throws IOException {
        try (plain) {
            read(entry, name.replaceFirst("(?i)\\.(gz|bz2|zst|xz)$", ""), plain, layers);
        }
    }

    private static boolean isNamedAsSnapshot(String name, FileForm form) {
        if (name.contains("/.metadata/")) return false; // k3s keeps notes there, under each snapshot's name
        return SNAPSHOT_NAME.matcher(name).find()
                || (form == FileForm.BLANK && DATED_NAME.matcher(name).find());
    }

    /** Takes windows up to 128 MiB, as the zstd command does. */
    private static InputStream unzstd(InputStream in) throws IOException {
        Codec.ZSTD.load();
        return new ZstdInputStreamNoFinalizer(in);
    }

    private void readTar(TreeEntry archive, InputStream in, int layers) throws IOException {
        try (TarArchiveInputStream tar = new WholeTar(in)) {
            int index = 0;
            for (TarArchiveEntry header; (header = tar.getNextEntry()) != null; ) {
                if (!header.isCheckSumOK()) throw new IOException("the header of a file in it is damaged");
                TreeEntry entry = child(archive, index++, header, header.getRealSize());
                if (header.isDirectory() || header.isSymbolicLink() || header.isLink() || !wanted.test(entry)) continue;
                try {
                    read(entry, entry.path(), tar, layers);
                } catch (IOException unreadable) {
                    fail(entry, unreadable);
                }
            }
            in.transferTo(OutputStream.nullOutputStream()); // the compressions end with their checksums
        }
    }

    /** Only the directory at a zip's end tells every entry's size, so a zip is read from a file. */
    private void readZip(TreeEntry archive, Content content, int layers) throws IOException {
        try (Scratch directory = Scratch.in(scratch);
                ZipFile zip = openZip(content.plain(directory.path()))) {
            int index = 0;
            for (var headers = zip.getEntries(); headers.hasMoreElements(); ) {
                ZipArchiveEntry header = headers.nextElement();
                TreeEntry entry = child(archive, index++, header, header.getSize());
                if (header.isDirectory() || header.isUnixSymlink() || !wanted.test(entry)) continue;
                try (InputStream in = unzip(zip, header)) {
                    read(entry, entry.path(), in, layers);
                } catch (IOException unreadable) {
                    fail(entry, unreadable);
                }
            }
        }
    }

    private static ZipFile openZip(Path file) throws IOException {
        try {
            return ZipFile.builder().setPath(file).get();
        } catch (IOException malformed) {
            throw new IOException("it is a zip that is damaged or cut short", malformed);
        }
    }

    private static InputStream unzip(ZipFile zip, ZipArchiveEntry header) throws IOException {
        // Commons Compress puts no bound on the memory of xz in a zip.
        if (!zip.canReadEntryData(header) || header.getMethod() == ZipMethod.XZ.getCode())
            throw new IOException("its zip has a password or a rare compression: unpack it first");
        return ChecksumInputStream.builder()
                .setChecksum(new CRC32())
                .setExpectedChecksumValue(header.getCrc())
                .setInputStream(zip.getInputStream(header))
                .get();
    }

    private TreeEntry child(TreeEntry archive, int index, ArchiveEntry header, long bytes) throws IOException {
        progress.set(0, 0);
        if (++entries > ENTRIES_MAX || failures.size() > SnapshotCatalog.COUNT_MAX)
            throw new IOException("it has too many files: unpack the snapshots from it");
        return archive.child(
                index, header.getName(), bytes, header.getLastModifiedDate().toInstant());
    }

    /** Takes at most half of the free space, since a member may share the disk. */
    private Path copy(InputStream in, Path directory) throws IOException {
        Path plain = directory.resolve("unpacked");
        long room = Files.getFileStore(directory).getUsableSpace() / 2;
        try (OutputStream out = Files.newOutputStream(plain)) {
            byte[] part = new byte[READ_BYTES];
            long done = 0;
            for (int count; (count = in.readNBytes(part, 0, part.length)) > 0; ) {
                done += count;
                progress.set(done, 0);
                if (done > room) throw new IOException("no room to unpack it: give another --snapstore-temp-directory");
                out.write(part, 0, count);
            }
        }
        return plain;
    }

    /** Commons Compress takes a tar that is cut between two files for a whole one. */
    private static final class WholeTar extends TarArchiveInputStream {
        WholeTar(InputStream in) {
            super(in);
        }

        @Override
        protected byte @Nullable [] readRecord() throws IOException {
            byte[] record = super.readRecord();
            if (record == null && !isAtEOF()) throw new EOFException();
            return record;
        }
    }
}
