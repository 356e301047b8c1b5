package io.binnacle.member.replication.transport.http;

import io.binnacle.raft.Message;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** The two streams between members. */
public enum StreamKind {
    /** Append requests only, in their compact encoding. */
    APPEND("msgapp", "stream MsgApp v2"),
    /** All other messages, plus append requests while their own stream is unavailable. */
    MESSAGE("message", "stream Message");

    private final String path;
    private final String label;

    StreamKind(String path, String label) {
        this.path = path;
        this.label = label;
    }

    /** The URL path segment for this stream. */
    String path() {
        return path;
    }

    /** The name in logs. */
    String label() {
        return label;
    }

    static @Nullable StreamKind ofPath(String path) {
        for (StreamKind kind : values()) {
            if (kind.path.equals(path)) return kind;
        }
        return null;
    }

    /** An encoder for a new stream. */
    public StreamEncoder encoder() {
        return switch (this) {
            case APPEND -> new AppendEncoder();
            case MESSAGE -> new MessageEncoder();
        };
    }

    /**
     * A decoder for a new stream from the remote member to the local one.
     *
     * @param sink takes each message in order, link heartbeats too, with the size of its full encoding for the metrics
     */
    public StreamDecoder decoder(long local, long remote, ObjLongConsumer<Message> sink) {
        return switch (this) {
            case APPEND -> new AppendDecoder(local, remote, sink);
            case MESSAGE -> new MessageDecoder(sink);
        };
    }
}
