package io.binnacle.etcd.metrics;

import io.binnacle.base.Histogram;
import io.binnacle.base.metrics.Series;
import io.binnacle.base.text.GoDuration;
import io.binnacle.io.Clock;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.ForwardingDisk;
import io.binnacle.io.ForwardingFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A disk that measures write and sync latency of the WAL and snapshot files and logs slow WAL syncs. Database I/O is
 * passed through, since the committer keeps its own metrics. Thread-safe.
 */
public final class MeteredDisk extends ForwardingDisk {

    private static final Logger LOG = LoggerFactory.getLogger(MeteredDisk.class);
    private static final long SYNC_NANOS_EXPECTED = TimeUnit.SECONDS.toNanos(1);

    private final Clock clock;
    private final Path logDirectory;
    private final Histogram logSyncs = Histogram.doubling(0.001, 14);
    private final Histogram logWrites = Histogram.doubling(0.001, 14);
    private final LongAdder logBytes = new LongAdder();
    private final Histogram snapSyncs = Histogram.doubling(0.001, 14);
    private final Histogram databaseSyncs = Histogram.doubling(0.001, 14);

    /** Files in {@code logDirectory} are counted as WAL files. */
    public MeteredDisk(Disk disk, Clock clock, Path logDirectory) {
        super(disk);
        this.clock = clock;
        this.logDirectory = logDirectory;
    }

    void addTo(Series series) {
        series.histogram(
                "etcd_disk_wal_fsync_duration_seconds", "The latency distributions of fsync called by WAL.", logSyncs);
        series.histogram(
                "etcd_disk_wal_write_duration_seconds", "The latency distributions of write called by WAL.", logWrites);
        series.gauge("etcd_disk_wal_write_bytes_total", "Total number of bytes written in WAL.", logBytes::sum);
        series.histogram(
                "etcd_snap_fsync_duration_seconds", "The latency distributions of fsync called by snap.", snapSyncs);
        series.histogram(
                "etcd_snap_db_fsync_duration_seconds",
                "The latency distributions of fsyncing .snap.db file",
                databaseSyncs);
    }

    @Override
    public DiskFile open(Path path, Open how) throws IOException {
        DiskFile file = super.open(path, how);
        if (how == Open.READ) return file;
        if (logDirectory.equals(path.getParent())) return new Metered(file, logSyncs, logWrites);
        String name = String.valueOf(path.getFileName());
        if (name.endsWith(".snap")) return new Metered(file, snapSyncs, null);
        boolean received = name.endsWith(DataLayout.RECEIVED_SUFFIX) || name.startsWith("tmp");
        return received ? new Metered(file, databaseSyncs, null) : file;
    }

    /** Measures a file's syncs and, for WAL files, its writes. */
    private final class Metered extends ForwardingFile {

        private final Histogram syncs;
        private final @Nullable Histogram writes;

        Metered(DiskFile file, Histogram syncs, @Nullable Histogram writes) {
            super(file);
            this.syncs = syncs;
            this.writes = writes;
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            if (writes == null) {
                super.write(position, source);
                return;
            }
            int bytes = source.remaining();
            long began = clock.nanoTime();
            super.write(position, source);
            writes.observeNanos(clock.nanoTime() - began);
            logBytes.add(bytes);
        }

        @Override
        public void zero(long position, int length) throws IOException {
            super.write(position, ByteBuffer.allocate(length));
        }

        @Override
        public void datasync() throws IOException {
            long began = clock.nanoTime();
            super.datasync();
            synced(clock.nanoTime() - began);
        }

        @Override
        public void sync() throws IOException {
            long began = clock.nanoTime();
            super.sync();
            synced(clock.nanoTime() - began);
        }

        private void synced(long nanos) {
            syncs.observeNanos(nanos);
            if (writes == null || nanos <= SYNC_NANOS_EXPECTED) return;
            LOG.atWarn()
                    .addKeyValue("took", GoDuration.format(nanos))
                    .addKeyValue("expected-duration", GoDuration.format(SYNC_NANOS_EXPECTED))
                    .log("slow fdatasync");
        }
    }
}
