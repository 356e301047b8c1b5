package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import io.binnacle.api.mvccpb.Event;
import java.util.ArrayList;
import java.util.List;

/** The responses that one watcher received across all its streams. Its creation parameters never change. */
public final class WatchLog {

    /** A response that the watcher received. */
    public sealed interface Heard {}

    /**
     * The watcher was created. It starts at the requested revision or, if none was requested, just after the response's
     * revision.
     */
    public record Created(long fromRevision) implements Heard {}

    /** The events of one response, with the revision from its header. */
    public record Events(long headerRevision, List<Event> events, boolean fragment, long nanos) implements Heard {}

    /** All events up to this revision have been sent. */
    public record Progress(long revision) implements Heard {}

    /** The requested revision was compacted; the client resumes from this revision. */
    public record Compacted(long revision) implements Heard {}

    private final String name;
    private final ByteString key;
    private final ByteString rangeEnd;
    private final boolean noPuts;
    private final boolean noDeletes;
    private final boolean prevKv;
    private final List<Heard> heard = new ArrayList<>();
    private long nextRevision;
    private long fromRevision;

    /** Creates the log for a watcher on a range. */
    public WatchLog(
            String name, ByteString key, ByteString rangeEnd, boolean noPuts, boolean noDeletes, boolean prevKv) {
        this.name = name;
        this.key = key;
        this.rangeEnd = rangeEnd;
        this.noPuts = noPuts;
        this.noDeletes = noDeletes;
        this.prevKv = prevKv;
    }

    /** Records a response and advances the revision from which the client would resume. */
    public void add(Heard one) {
        heard.add(one);
        switch (one) {
            case Created(long from) -> {
                if (fromRevision == 0) fromRevision = from;
                nextRevision = Math.max(nextRevision, from);
            }
            case Events events -> {
                long last = events.events().getLast().getKv().getModRevision();
                nextRevision = Math.max(nextRevision, events.fragment() ? last : last + 1);
            }
            case Progress(long revision) -> nextRevision = Math.max(nextRevision, revision + 1);
            case Compacted(long revision) -> nextRevision = Math.max(nextRevision, revision);
        }
    }

    /** The name used in messages. */
    public String name() {
        return name;
    }

    /** The first key. */
    public ByteString key() {
        return key;
    }

    /** The end of the range as in requests. */
    public ByteString rangeEnd() {
        return rangeEnd;
    }

    /** Whether puts are filtered out. */
    public boolean noPuts() {
        return noPuts;
    }

    /** Whether deletions are filtered out. */
    public boolean noDeletes() {
        return noDeletes;
    }

    /** Whether events include the previous key-value pair. */
    public boolean prevKv() {
        return prevKv;
    }

    /** The first revision the watcher must receive; 0 until it is first created. */
    public long fromRevision() {
        return fromRevision;
    }

    /** The first revision not yet received. */
    public long nextRevision() {
        return nextRevision;
    }

    /** Everything received, in order. */
    public List<Heard> heard() {
        return heard;
    }
}
