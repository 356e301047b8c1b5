package io.binnacle.io;

import io.binnacle.base.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * {@code member/stop-waiting}, with which an operator ends a member's wait. A member that waits obeys any such file.
 * One that it finds at its start may be left over from another incident, so that counts only if the command has written
 * it lately and in this very directory. The file holds the time of writing, and its own time of creation.
 *
 * @param root the data directory
 */
public record WaitSignal(Disk disk, Path root) {

    /** How long a signal holds for a member that is yet to start: three times Kubernetes' longest back-off. */
    public static final Duration LIFETIME = Duration.ofMinutes(15);

    private static final int BYTES_MAX = 64;

    public Path path() {
        return root.resolve(DataLayout.STOP_WAITING);
    }

    /** The command that gives the signal, to be pasted in any directory. */
    public String command() {
        return "binnacle stop-waiting" + DataPart.flag("data-dir", root);
    }

    /** Writes a signal that any user can read, and returns the file, which the caller renames to {@link #path}. */
    public Path draft(long wallMillis) throws IOException {
        Path draft = root.resolve(DataLayout.STOP_WAITING + ".tmp");
        if (disk.exists(draft)) disk.delete(draft);
        disk.open(draft, Disk.Open.CREATE_NEW).close();
        long created = disk.createdNanos(draft);
        disk.write(draft, Bytes.utf8(wallMillis + " " + created));
        boolean keepsCreation = disk.createdNanos(draft) == created;
        if (!keepsCreation) disk.write(draft, Bytes.utf8(Long.toString(wallMillis)));
        disk.chmod(draft, 0644);
        return draft;
    }

    public boolean isGiven() throws IOException {
        return disk.exists(path());
    }

    /** Whether a signal that is given may count for a member that starts now. */
    public boolean isFresh(long wallMillis) {
        try {
            String[] words = disk.read(path(), BYTES_MAX).toUtf8().split(" ", -1);
            return words[0].matches("[0-9]{1,18}")
                    && Math.abs(wallMillis - Long.parseLong(words[0])) <= LIFETIME.toMillis()
                    && (words.length == 1 || words[1].equals(Long.toString(disk.createdNanos(path()))));
        } catch (IOException unreadable) {
            return false; // the command did not write it, or has just withdrawn it
        }
    }

    /** Deletes the signal, and returns whether it was given. The member and the command may both try at once. */
    public boolean take() throws IOException {
        if (!isGiven()) return false;
        try {
            disk.delete(path());
            return true;
        } catch (IOException failed) {
            if (isGiven()) throw failed;
            return false;
        }
    }
}
