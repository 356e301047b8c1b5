package io.binnacle.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Small files that people write, such as configurations and tokens. */
public final class TextFile {
    private static final int BYTES_MAX = 1 << 20;

    private TextFile() {}

    /** The text without a byte order mark and without white space around it. */
    public static String read(Path file) throws IOException {
        return indented(file).strip();
    }

    /** The text without a byte order mark, for formats in which white space has a meaning. */
    public static String indented(Path file) throws IOException {
        return decode(bytes(file), file.toString());
    }

    /** The content, for a format that names its own encoding. */
    public static byte[] bytes(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(BYTES_MAX + 1);
        } catch (IOException e) {
            throw new IOException("open " + file + ": " + FileFault.reason(e), e);
        }
        if (bytes.length > BYTES_MAX) throw new IOException(file + " is larger than 1 MiB; is it the right file?");
        return bytes;
    }

    /** UTF-8 without its byte order mark. An error names the source. */
    public static String decode(byte[] bytes, String source) throws IOException {
        try {
            String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            if (text.contains("\0")) throw new CharacterCodingException();
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw new IOException(source + " is not UTF-8 text; if it is UTF-16 or Latin-1, save it as UTF-8", e);
        }
    }
}
