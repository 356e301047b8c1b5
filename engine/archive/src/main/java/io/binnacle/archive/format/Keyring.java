package io.binnacle.archive.format;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The master keys. The first encrypts, and all decrypt. Immutable. */
public final class Keyring {

    /** Supplies the keys for each object anew, so that they can change while a program runs. Thread-safe. */
    @FunctionalInterface
    public interface Source {
        Keyring keys() throws IOException;
    }

    public static final Keyring NONE = new Keyring(Map.of());

    static final int ID_BYTES = 8;

    private final Map<String, byte[]> keys;

    private Keyring(Map<String, byte[]> keys) {
        this.keys = keys;
    }

    /**
     * Parses one key a line, each 32 bytes in base64 or hexadecimal. Skips empty lines and {@code #} comments.
     *
     * @param source where the text came from, for errors, which never quote the text
     */
    public static Keyring parse(String text, String source) throws IOException {
        Map<String, byte[]> keys = new LinkedHashMap<>();
        List<String> lines = text.lines().toList();
        String advice = "; make one with: openssl rand -base64 32";
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) continue;
            byte[] key;
            if (line.matches("\\p{XDigit}{64}")) {
                key = HexFormat.of().parseHex(line);
            } else if (line.matches("[A-Za-z0-9+/]{43}=?")) {
                key = Base64.getDecoder().decode(line);
            } else {
                throw new IOException(source + ", line " + (i + 1) + ": not a 32-byte key in base64 or hex" + advice);
            }
            keys.put(HexFormat.of().formatHex(derive(key, "id", Bytes.EMPTY), 0, ID_BYTES), key);
        }
        if (keys.isEmpty()) throw new IOException(source + " holds no key" + advice);
        return new Keyring(keys);
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    /** The id of the key that encrypts; empty if there is none. */
    public String currentId() {
        return isEmpty() ? "" : keys.keySet().iterator().next();
    }

    /** Only the key that encrypts. */
    public Keyring current() {
        return isEmpty() ? this : new Keyring(Map.of(currentId(), Check.present(keys.get(currentId()))));
    }

    public boolean has(String id) {
        return keys.containsKey(id);
    }

    /** Hides a digest of cluster data, so that nobody without the key can test guesses against it. */
    public Bytes blind(Bytes digest) {
        return isEmpty() || digest.isEmpty() ? digest : Bytes.of(derive(currentId(), "digest", digest));
    }

    /** Whether {@link #blind} made {@code blinded} of this digest, under any of the keys or none. */
    public boolean matches(Bytes blinded, Bytes digest) {
        return blinded.equals(digest)
                || keys.values().stream().anyMatch(key -> blinded.equals(Bytes.of(derive(key, "digest", digest))));
    }

    byte[] derive(String id, String purpose, Bytes input) {
        return derive(Check.present(keys.get(id)), purpose, input);
    }

    private static byte[] derive(byte[] key, String purpose, Bytes input) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            mac.update((purpose + "\0").getBytes(StandardCharsets.UTF_8));
            return mac.doFinal(input.toByteArray());
        } catch (GeneralSecurityException absent) {
            throw new IllegalStateException("every JDK has HMAC-SHA256", absent);
        }
    }
}
