package io.binnacle.archive.format;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** How an object is compressed. Levels favour speed, because backups share their cores with a member. */
public enum Codec {
    NONE(""),
    /** One gzip member. */
    GZIP(".gz"),
    /** RFC 1950. */
    ZLIB(".zlib"),
    /** Bare LZW, least significant bit first. */
    LZW(".Z"),
    /** Zstandard, which etcd-backup-restore cannot read. */
    ZSTD(".zst");

    static final int BUFFER_BYTES = 64 << 10;

    private final String suffix;

    Codec(String suffix) {
        this.suffix = suffix;
    }

    /** The suffix in object names. */
    public String suffix() {
        return suffix;
    }

    /** A compressing stream. Closing it completes and closes {@code out}. */
    OutputStream compress(OutputStream out) throws IOException {
        load();
        return switch (this) {
            case NONE -> out;
            case GZIP -> Deflate.gzip(out);
            case ZLIB -> Deflate.zlib(out);
            case LZW -> new Lzw.Encoder(new BufferedOutputStream(out, BUFFER_BYTES));
            case ZSTD -> Zstandard.compress(out);
        };
    }

    /** An expanding stream that refuses bytes after the compressed data. */
    public InputStream expand(InputStream in) throws IOException {
        return switch (this) {
            case NONE -> in;
            case GZIP -> Deflate.gunzip(in);
            case ZLIB -> Deflate.unzlib(in);
            case LZW -> new Lzw.Decoder(new BufferedInputStream(in, BUFFER_BYTES));
            case ZSTD -> Zstandard.expand(in);
        };
    }

    /** Fails if this machine cannot run the codec. */
    public void load() throws IOException {
        if (this == ZSTD) Zstandard.load();
    }
}
