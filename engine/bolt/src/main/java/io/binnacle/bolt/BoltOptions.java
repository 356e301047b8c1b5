package io.binnacle.bolt;

/**
 * Options for opening a file.
 *
 * @param pageSize the page size for a new file in bytes, a power of two from 1024 to 65536. An existing file keeps its
 *     own, with this value as the last resort if its first meta page is corrupt
 * @param freelistSync whether each commit persists the freelist; by default etcd does not, and rebuilds it on open
 * @param initialMapBytes the minimum size bbolt would map, which determines how the file grows; 0 for none
 * @param readOnly whether to take a shared lock and reject writers
 * @param noSync whether to skip all syncs; for throwaway files only
 * @param fillPercent how full split pages are unless a bucket overrides it, 0.1 to 1.0
 */
public record BoltOptions(
        int pageSize,
        boolean freelistSync,
        long initialMapBytes,
        boolean readOnly,
        boolean noSync,
        double fillPercent) {

    public BoltOptions {
        if (pageSize < 1024 || pageSize > 65536 || Integer.bitCount(pageSize) != 1) {
            throw new IllegalArgumentException("page size " + pageSize);
        }
        if (initialMapBytes < 0) throw new IllegalArgumentException("invalid initial map size: " + initialMapBytes);
        if (!(fillPercent >= 0.1 && fillPercent <= 1.0)) {
            throw new IllegalArgumentException("invalid fill percent: " + fillPercent);
        }
    }

    /** bbolt's defaults, but with an in-memory freelist as in etcd. */
    public static BoltOptions defaults() {
        return new BoltOptions(4096, false, 0, false, false, 0.5);
    }

    /** Returns a copy with this page size for new files. */
    public BoltOptions withPageSize(int bytes) {
        return new BoltOptions(bytes, freelistSync, initialMapBytes, readOnly, noSync, fillPercent);
    }

    public BoltOptions withFreelistSync(boolean sync) {
        return new BoltOptions(pageSize, sync, initialMapBytes, readOnly, noSync, fillPercent);
    }

    public BoltOptions withInitialMapBytes(long bytes) {
        return new BoltOptions(pageSize, freelistSync, bytes, readOnly, noSync, fillPercent);
    }

    public BoltOptions withReadOnly(boolean only) {
        return new BoltOptions(pageSize, freelistSync, initialMapBytes, only, noSync, fillPercent);
    }

    public BoltOptions withNoSync(boolean none) {
        return new BoltOptions(pageSize, freelistSync, initialMapBytes, readOnly, none, fillPercent);
    }

    public BoltOptions withFillPercent(double percent) {
        return new BoltOptions(pageSize, freelistSync, initialMapBytes, readOnly, noSync, percent);
    }
}
