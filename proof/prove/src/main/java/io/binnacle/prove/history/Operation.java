package io.binnacle.prove.history;

import org.jspecify.annotations.Nullable;

/**
 * One client request and its response.
 *
 * @param client the caller; each client has one operation in flight at a time
 * @param output the response; null if the outcome is unknown, in which case the request may take effect at any later
 *     time or never
 * @param callNanos when the request was sent, on the monotonic clock
 * @param returnNanos when the response arrived; meaningless without an output
 */
public record Operation(int client, Input input, @Nullable Output output, long callNanos, long returnNanos) {
    /** A request. */
    public sealed interface Input {
        String key();
    }

    /** Writes a value. */
    public record Put(String key, String value) implements Input {}

    /** Deletes a key. */
    public record Delete(String key) implements Input {}

    /** Reads a key linearizably. */
    public record Get(String key) implements Input {}

    /** Writes a value if the key was last modified at the expected revision; 0 means that the key must be absent. */
    public record Swap(String key, long expectedModRevision, String value) implements Input {}

    /**
     * A response.
     *
     * @param revision the store's revision, from the header
     * @param value for a Get, the value, or null if absent
     * @param modRevision for a Get, the revision of the key's last change, or 0 if absent
     * @param changed for a Delete, whether the key existed; for a Swap, whether it succeeded
     */
    public record Output(long revision, @Nullable String value, long modRevision, boolean changed) {}
}
