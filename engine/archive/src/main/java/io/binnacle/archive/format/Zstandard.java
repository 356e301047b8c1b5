package io.binnacle.archive.format;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import com.github.luben.zstd.util.Native;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The only user of the zstd library, which is thus loaded only when needed. */
final class Zstandard {
    private static final int LEVEL = 3;

    /** Keeps a damaged header from claiming more than 8 MiB of native memory. */
    private static final int WINDOW_LOG_MAX = 23;

    private Zstandard() {}

    static void load() throws IOException {
        try {
            Native.load();
        } catch (LinkageError failed) {
            throw new IOException("cannot load zstd: java.io.tmpdir must be writable and allow execution", failed);
        }
    }

    static OutputStream compress(OutputStream out) throws IOException {
        return new ZstdOutputStreamNoFinalizer(out, LEVEL);
    }

    static InputStream expand(InputStream in) throws IOException {
        return new ZstdInputStreamNoFinalizer(in).setLongMax(WINDOW_LOG_MAX);
    }
}
