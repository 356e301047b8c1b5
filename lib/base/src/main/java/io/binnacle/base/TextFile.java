package io.binnacle.base;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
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
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(BYTES_MAX + 1);
        } catch (IOException e) {
            throw new IOException("open " + file + ": " + FileFault.reason(e), e);
        }
        if (bytes.length > BYTES_MAX) throw new IOException(file + " is larger than 1 MiB; is it the right file?");
        String text = new String(bytes, charset(bytes));
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** UTF-8 unless a byte order mark, as written by Windows editors, says otherwise. */
    public static Charset charset(byte[] content) {
        int mark = content.length < 2 ? 0 : (content[0] & 0xFF) << 8 | (content[1] & 0xFF);
        return mark == 0xFFFE || mark == 0xFEFF ? UTF_16 : UTF_8; // UTF_16 reads the mark itself
    }
}
