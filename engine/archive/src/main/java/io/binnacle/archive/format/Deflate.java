package io.binnacle.archive.format;

import io.binnacle.objects.BulkInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.InflaterInputStream;

/** The JDK's gzip and zlib streams. They write at their fastest level, and refuse trailing bytes. */
final class Deflate {
    private static final int GZIP_TRAILER_BYTES = 8;

    private Deflate() {}

    static OutputStream gzip(OutputStream target) throws IOException {
        return new GZIPOutputStream(target, Codec.BUFFER_BYTES) {
            {
                def.setLevel(Deflater.BEST_SPEED);
            }
        };
    }

    static OutputStream zlib(OutputStream target) {
        return new DeflaterOutputStream(target) {
            {
                def.setLevel(Deflater.BEST_SPEED);
                buf = new byte[Codec.BUFFER_BYTES];
            }
        };
    }

    static InputStream gunzip(InputStream source) throws IOException {
        Counted counted = new Counted(source);
        return new GZIPInputStream(counted, Codec.BUFFER_BYTES) {
            private final long headerBytes = counted.bytes;

            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                int read = super.read(to, offset, length);
                if (read < 0) counted.endsAt(headerBytes + inf.getBytesRead() + GZIP_TRAILER_BYTES);
                return read;
            }
        };
    }

    static InputStream unzlib(InputStream source) {
        Counted counted = new Counted(source);
        return new InflaterInputStream(counted) {
            {
                buf = new byte[Codec.BUFFER_BYTES];
            }

            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                int read = super.read(to, offset, length);
                if (read < 0) counted.endsAt(inf.getBytesRead());
                return read;
            }
        };
    }

    private static final class Counted extends BulkInput {
        private final InputStream in;
        private long bytes;

        Counted(InputStream in) {
            this.in = in;
        }

        @Override
        protected int readSome(byte[] to, int offset, int length) throws IOException {
            int read = in.read(to, offset, length);
            if (read > 0) bytes += read;
            return read;
        }

        void endsAt(long end) throws IOException {
            if (read() >= 0 || bytes != end) throw new IOException("bytes follow the compressed data");
        }
    }
}
