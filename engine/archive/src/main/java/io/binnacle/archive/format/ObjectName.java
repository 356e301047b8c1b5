package io.binnacle.archive.format;

import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of a base or delta, such as {@code v2/Incr-00000023-00000036-1797829174.gz}.
 *
 * @param folder {@code v2/}, {@code v1/Backup-SECONDS/} in the old layout, or that of a branch
 * @param base true for a full snapshot
 * @param first the first revision; 0 for a base
 * @param last the last revision
 * @param seconds when the object was named, in Unix time
 * @param suffix everything from the first dot
 */
public record ObjectName(String folder, boolean base, long first, long last, long seconds, String suffix) {

    /** Holds a folder for each branch. No path in it has "v1" or "v2", which etcd-backup-restore looks for. */
    public static final String BRANCHES = "binnacle/branches/";

    private static final String FOLDER = "v2/";
    private static final Pattern BRANCH = Pattern.compile(BRANCHES + "([1-9]\\d{0,8})/");
    private static final String FINAL = ".final";

    /** Comes first, because etcd-backup-restore refuses an unknown first suffix but ignores later ones. */
    private static final String ENCRYPTED = ".enc";

    private static final String REVISION = "(\\d{8}|[1-9]\\d{8,17}|[1-8]\\d{18})";
    private static final Pattern PATH =
            Pattern.compile("(v2/|v1/Backup-\\d+/|" + BRANCHES + "[1-9]\\d{0,8}/)(Full|Incr)-" + REVISION + "-"
                    + REVISION + "-(0|[1-9]\\d{0,8}|[1-8]\\d{9})(\\.[\\w.]*|)");
    private static final int CHUNK_SUFFIX_CHARS = 11;
    private static final Pattern CHUNK = Pattern.compile("(.*)/\\d{10}");

    /** Shares the strings, since an archive has many names and few folders and suffixes. */
    public ObjectName {
        folder = folder.intern();
        suffix = suffix.intern();
    }

    public static ObjectName ofBase(long revision, Instant now, Codec codec, boolean isFinal) {
        return new ObjectName(FOLDER, true, 0, revision, now.getEpochSecond(), codec.suffix() + (isFinal ? FINAL : ""));
    }

    public static ObjectName ofDelta(long first, long last, Instant now, Codec codec) {
        return new ObjectName(FOLDER, false, first, last, now.getEpochSecond(), codec.suffix());
    }

    /** Parses a path below the store's prefix; null if it names neither a base nor a delta. */
    public static @Nullable ObjectName parse(String path) {
        Matcher parts = PATH.matcher(path);
        if (!parts.matches()) return null;
        long first = Long.parseLong(parts.group(3));
        long last = Long.parseLong(parts.group(4));
        if (first > last) return null;
        boolean base = parts.group(2).equals("Full");
        return new ObjectName(parts.group(1), base, first, last, Long.parseLong(parts.group(5)), parts.group(6));
    }

    /** The object that an upload chunk belongs to; null if the path is not a chunk's. */
    public static @Nullable ObjectName ownerOfChunk(String path) {
        if (!path.startsWith("/", path.length() - CHUNK_SUFFIX_CHARS)) return null;
        Matcher parts = CHUNK.matcher(path);
        return parts.matches() ? parse(parts.group(1)) : null;
    }

    /** Where a branch's new objects go. The trunk is branch 0. */
    public static String folderOf(long branch) {
        return branch == 0 ? FOLDER : BRANCHES + branch + "/";
    }

    /** The branch that any path lies in. */
    public static long branchOf(String path) {
        Matcher folder = BRANCH.matcher(path);
        return folder.lookingAt() ? Long.parseLong(folder.group(1)) : 0;
    }

    public long branch() {
        return folder.equals(FOLDER) ? 0 : branchOf(folder);
    }

    /** The same name in a branch. */
    public ObjectName in(long branch) {
        return new ObjectName(folderOf(branch), base, first, last, seconds, suffix);
    }

    /** The path below the store's prefix. */
    public String path() {
        return folder + file();
    }

    /** The path without its folder. */
    public String file() {
        return stem() + suffix;
    }

    /** The name without folder and suffix, which an object shares with its copies in other stores. */
    public String stem() {
        return kind() + "-" + padded(first) + "-" + padded(last) + "-" + seconds;
    }

    private static String padded(long revision) {
        String digits = Long.toString(revision);
        return "0".repeat(Math.max(0, 8 - digits.length())) + digits;
    }

    /** {@code Full} or {@code Incr}. */
    public String kind() {
        return base ? "Full" : "Incr";
    }

    /** When the object was named. */
    public Instant created() {
        return Instant.ofEpochSecond(seconds);
    }

    /** Whether this is the last base before a cluster moves. */
    public boolean isFinal() {
        return suffix.endsWith(FINAL);
    }

    public boolean encrypted() {
        return (suffix + ".").startsWith(ENCRYPTED + ".");
    }

    /** The compression; null if the suffix is unknown. */
    public @Nullable Codec codec() {
        String rest = copied().suffix.substring(encrypted() ? ENCRYPTED.length() : 0);
        int dot = rest.indexOf('.', 1);
        String own = dot < 0 ? rest : rest.substring(0, dot);
        for (Codec codec : Codec.values()) {
            if (codec.suffix().equals(own)) return codec;
        }
        return null;
    }

    public ObjectName withEncryption() {
        return encrypted() ? this : new ObjectName(folder, base, first, last, seconds, ENCRYPTED + suffix);
    }

    /** The name to try when this one is taken. */
    public ObjectName later(int laterSeconds) {
        return new ObjectName(folder, base, first, last, seconds + laterSeconds, suffix);
    }

    /** The name of a copy, which is in the current layout and never final. */
    public ObjectName copied() {
        String kept = suffix.substring(0, suffix.length() - (isFinal() ? FINAL.length() : 0));
        return new ObjectName(folderOf(branch()), base, first, last, seconds, kept);
    }

    @Override
    public String toString() {
        return path();
    }
}
