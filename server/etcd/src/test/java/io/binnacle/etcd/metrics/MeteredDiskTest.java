package io.binnacle.etcd.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.metrics.Series;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.SystemClock;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MeteredDiskTest {
    @Test
    void zerosReachTheLogButNotItsMetrics(@TempDir Path log) throws IOException {
        MeteredDisk disk = new MeteredDisk(new SystemDisk(), new SystemClock(), log);
        try (DiskFile segment = disk.open(log.resolve("0.wal"), Disk.Open.CREATE_NEW)) {
            segment.write(0, ByteBuffer.allocate(10));
            segment.zero(10, 90);
            assertThat(segment.size()).isEqualTo(100);
        }
        Series series = new Series();
        disk.addTo(series);
        assertThat(series.text().lines())
                .contains("etcd_disk_wal_write_bytes_total 10", "etcd_disk_wal_write_duration_seconds_count 1");
    }
}
