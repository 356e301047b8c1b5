package io.binnacle.io;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The named restores that a member's data has been through, oldest first, one per line of {@code member/restores}. A
 * tool that has just restored the data writes {@code member/restores.pending} instead, and the member replaces it once
 * it may start on that data. etcd reads neither.
 *
 * <p>The line before an id may be {@code ID MOMENT}. Members pass it on like an id, so every volume gets it.
 *
 * @param root the data directory
 */
public record RestoreIds(Disk disk, Path root) {

    /** What an id may be, for error messages. */
    public static final String FORM = "1 to 63 letters, digits, '.', '_' or '-'";

    private static final String DONE = DataLayout.MEMBER + "/restores";
    private static final String PENDING = DONE + ".pending";
    private static final String OVERTAKEN = DONE + ".overtaken";
    private static final int BYTES_MAX = 1 << 20;

    public static boolean isValid(String id) {
        return id.matches("[\\w.-]{1,63}");
    }

    /** Whether the data was restored under the last id, and no member has started on it. */
    public boolean isPending() throws IOException {
        return disk.exists(root.resolve(PENDING));
    }

    /** What was restored under an id; empty if nothing was, or by a release that did not record it. */
    public Optional<String> moment(String id) throws IOException {
        return read().stream()
                .filter(line -> line.startsWith(id + " "))
                .map(line -> line.substring(id.length() + 1))
                .findFirst();
    }

    /** All lines, with a pending id last. */
    public List<String> read() throws IOException {
        return read(root.resolve(isPending() ? PENDING : DONE));
    }

    private List<String> read(Path file) throws IOException {
        return disk.exists(file) ? disk.read(file, BYTES_MAX).toUtf8().lines().toList() : List.of();
    }

    /**
     * Marks the data in another directory as the outcome of restoring this one under an id. The earlier ids are kept
     * there too, for a restore that was interrupted after it had put the old data aside.
     */
    public void stage(String id, String moment, Path other) throws IOException {
        Path earlier = other.resolve("restores.earlier");
        if (!read().isEmpty()) write(earlier, read());
        List<String> ids = new ArrayList<>(read(earlier));
        ids.add(id + " " + moment);
        ids.add(id);
        write(other.resolve(PENDING), ids);
    }

    /** Whether the cluster was seen to be ahead of the pending data. */
    public boolean isOvertaken() throws IOException {
        return disk.exists(root.resolve(OVERTAKEN));
    }

    /** Records that, until the next restore replaces the data. */
    public void markOvertaken() throws IOException {
        write(root.resolve(OVERTAKEN), read());
    }

    /** Records that a member starts on the pending data. {@code earlier} are the ids that other volumes remember. */
    public void confirm(List<String> earlier) throws IOException {
        write(
                root.resolve(DONE),
                Stream.concat(earlier.stream(), read().stream()).distinct().toList());
        disk.delete(root.resolve(PENDING));
        disk.syncDirectory(root.resolve(DataLayout.MEMBER));
    }

    /** Takes the ids of the cluster that an empty member is about to join. */
    public void adopt(List<String> ids) throws IOException {
        if (ids.isEmpty()) return;
        disk.createDirectories(root.resolve(DataLayout.MEMBER));
        write(root.resolve(DONE), ids);
    }

    /** A crash may cut the file short. It is only written beside data that is not in use yet. */
    private void write(Path path, List<String> ids) throws IOException {
        disk.write(path, Bytes.utf8(String.join("\n", ids) + "\n"));
        disk.syncDirectory(Check.present(path.getParent()));
    }
}
