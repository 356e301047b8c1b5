package io.binnacle.console.source;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a file is, by its first bytes. The first form that matches counts. */
enum FileForm {
    TAR(".{257}ustar[ \\x00]", ""),
    GZIP("\\x1f\\x8b", ""),
    /** pzstd begins with a skippable frame. */
    ZSTD("\\x28\\xb5\\x2f\\xfd|[\\x50-\\x5f]\\x2a\\x4d\\x18", ""),
    XZ("\\xfd7zXZ", ""),
    ZIP("PK(\\x03\\x04|\\x05\\x06|\\x07\\x08)", ""),
    /** Either of bbolt's two meta pages, since one may be damaged. */
    DATABASE("(.{4096})?.{16}\\xed\\xda\\x0c\\xed", ""),
    BZIP2("BZh[1-9]1AY", ""),
    LZ4("\\x04\\x22\\x4d\\x18", "it is packed with lz4: unpack it with lz4 -d"),
    SEVEN_ZIP("7z\\xbc\\xaf", "it is packed with 7-Zip: unpack it with 7z x"),
    RAR("Rar!\\x1a", "it is packed with RAR: unpack it with unrar x"),
    AGE("age-encryption\\.org/|-----BEGIN AGE ENCRYPTED", "it is encrypted with age: decrypt it with age -d"),
    /** The packet of a session key: its tag, its length and its version. */
    GPG(
            "([\\x84\\x8c\\xc1\\xc3].|[\\x85\\xc1]..)[\\x03-\\x06]|-----BEGIN PGP MESSAGE",
            "it is encrypted with GnuPG: decrypt it with gpg -d"),
    OPENSSL("Salted__|U2FsdGVkX1", "it is encrypted with OpenSSL: decrypt it with openssl enc -d"),
    BACKUP("BINNENC1", "it is encrypted by etcdbrctl: give its store with --store-folder"),
    /** Files that are named like snapshots: macOS's ._ files, Windows' Thumbs.db and SQLite's databases. */
    NAMESAKE("\\x00\\x05\\x16\\x07|\\xd0\\xcf\\x11\\xe0|SQLite format", ""),
    BLANK("\\x00*\\z", "it is empty, or begins with zeros"),
    UNKNOWN("", "it does not begin as a snapshot does, so it is damaged or of an unknown form");

    static final int HEAD_BYTES = 8 << 10;

    private final Pattern start;
    private final String obstacle;

    FileForm(String start, String obstacle) {
        this.start = Pattern.compile(start, Pattern.DOTALL);
        this.obstacle = obstacle;
    }

    static FileForm of(byte[] head) {
        String text = new String(head, StandardCharsets.ISO_8859_1);
        return Stream.of(values())
                .filter(form -> form.start.matcher(text).lookingAt())
                .findFirst()
                .orElseThrow();
    }

    /** Why a snapshot in this form cannot be read. */
    String obstacle() {
        return obstacle;
    }
}
