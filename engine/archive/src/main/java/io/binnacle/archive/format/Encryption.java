package io.binnacle.archive.format;

import io.binnacle.base.Bytes;
import io.binnacle.base.Crc32c;
import io.binnacle.objects.BulkInput;
import io.binnacle.objects.BulkOutput;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-256-GCM over the chunks of one object. The key depends on the object's name, and a chunk's nonce on its position
 * and on whether it is the last, so nothing can be swapped, reordered or cut off.
 */
public final class Encryption {
    static final int CHUNK_BYTES = 16 << 10;
    static final int TAG_BYTES = 16;

    private static final byte[] MAGIC = "BINNENC1".getBytes(StandardCharsets.US_ASCII);
    private static final int SALT_BYTES = 32;
    private static final int CHECKED_BYTES = MAGIC.length + Keyring.ID_BYTES + SALT_BYTES;
    static final int HEADER_BYTES = CHECKED_BYTES + Integer.BYTES;

    private final SecretKeySpec key;
    private final Cipher cipher;
    private long chunks;

    private Encryption(Keyring keys, byte[] header, ObjectName name) {
        key = new SecretKeySpec(keys.derive(keyId(header), name.stem(), Bytes.of(header)), "AES");
        try {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException absent) {
            throw new IllegalStateException("every JDK has AES-GCM", absent);
        }
    }

    /** Encrypts under the current key. Closing the stream writes the last chunk and leaves {@code out} open. */
    public static OutputStream encrypt(OutputStream out, ObjectName name, Keyring keys) throws IOException {
        byte[] salt = new byte[SALT_BYTES];
        new SecureRandom().nextBytes(salt);
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        header.put(MAGIC)
                .put(HexFormat.of().parseHex(keys.currentId()))
                .put(salt)
                .putInt(checksum(header.array()));
        out.write(header.array());
        return new Encryption(keys, header.array(), name).new Sealer(out);
    }

    /** Reads the header now, and returns only authenticated bytes later. */
    static InputStream decrypt(InputStream in, ObjectName name, Keyring keys) throws IOException {
        byte[] header = in.readNBytes(HEADER_BYTES);
        // The checksum tells a damaged key id from a key that we were not given.
        if (header.length < HEADER_BYTES || ByteBuffer.wrap(header).getInt(CHECKED_BYTES) != checksum(header)) {
            throw new DamagedObject(name.path(), "its encryption header is invalid", null);
        }
        if (!keys.has(keyId(header))) {
            throw new IOException(name + " is encrypted with key " + keyId(header) + "; add it to the encryption keys");
        }
        return new Encryption(keys, header, name).new Opener(in);
    }

    private static String keyId(byte[] header) {
        return HexFormat.of().formatHex(header, MAGIC.length, MAGIC.length + Keyring.ID_BYTES);
    }

    private static int checksum(byte[] header) {
        return Crc32c.update(0, header, 0, CHECKED_BYTES);
    }

    /** Converts the next chunk. Only the last one does not fill its array. */
    private int convert(int mode, byte[] from, int length, byte[] to) throws IOException {
        byte[] nonce = ByteBuffer.allocate(12)
                .putLong(chunks++)
                .putInt(length < from.length ? 1 : 0)
                .array();
        try {
            cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
            return cipher.doFinal(from, 0, length, to);
        } catch (AEADBadTagException forged) {
            throw new IOException("encrypted chunk " + chunks + " fails authentication", forged);
        } catch (GeneralSecurityException misused) {
            throw new IllegalStateException(misused);
        }
    }

    private final class Sealer extends BulkOutput {
        private final OutputStream out;
        private final byte[] plain = new byte[CHUNK_BYTES];
        private final byte[] sealed = new byte[CHUNK_BYTES + TAG_BYTES];
        private int filled;
        private boolean closed;

        Sealer(OutputStream out) {
            this.out = out;
        }

        @Override
        protected int writeSome(byte[] from, int offset, int length) throws IOException {
            int count = Math.min(length, CHUNK_BYTES - filled);
            System.arraycopy(from, offset, plain, filled, count);
            filled += count;
            if (filled == CHUNK_BYTES) seal();
            return count;
        }

        private void seal() throws IOException {
            out.write(sealed, 0, convert(Cipher.ENCRYPT_MODE, plain, filled, sealed));
            filled = 0;
        }

        @Override
        public void close() throws IOException {
            if (closed) return;
            closed = true;
            seal();
        }
    }

    private final class Opener extends BulkInput {
        private final InputStream in;
        private final byte[] plain = new byte[CHUNK_BYTES];
        private final byte[] sealed = new byte[CHUNK_BYTES + TAG_BYTES];
        private int at = CHUNK_BYTES;
        private int end = CHUNK_BYTES;

        Opener(InputStream in) {
            this.in = in;
        }

        @Override
        protected int readSome(byte[] to, int offset, int length) throws IOException {
            if (at == CHUNK_BYTES) {
                int read = in.readNBytes(sealed, 0, sealed.length);
                if (read < TAG_BYTES) throw new EOFException();
                end = convert(Cipher.DECRYPT_MODE, sealed, read, plain);
                at = 0;
            }
            if (at == end) return -1;
            int count = Math.min(length, end - at);
            System.arraycopy(plain, at, to, offset, count);
            at += count;
            return count;
        }
    }
}
