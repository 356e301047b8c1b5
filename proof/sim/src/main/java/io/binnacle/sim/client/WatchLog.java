package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import io.binnacle.api.mvccpb.Event;
import java.util.ArrayList;
import java.util.List;

/** What one watcher heard, over all the streams that it lived on; the facts of its beginning stay the same. */
public final class WatchLog {

    /** Something that the watcher heard. */
    public sealed interface Heard {}

    /** It is there, from a revision on that it asked for, or the one after the answer's if it asked for none. */
    public record Created(long fromRevision) implements Heard {}

    /** Events of one answer, whose header named a revision. */
    public record Events(long headerRevision, List<Event> events, boolean fragment, long nanos) implements Heard {}

    /** All events up to this revision have been sent. */
    public record Progress(long revision) implements Heard {}

    /** What it wanted was compacted away; the client goes on from this revision. */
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

    /** Of a watcher on a range. */
    public WatchLog(
            String name, ByteString key, ByteString rangeEnd, boolean noPuts, boolean noDeletes, boolean prevKv) {
        this.name = name;
        this.key = key;
        this.rangeEnd = rangeEnd;
        this.noPuts = noPuts;
        this.noDeletes = noDeletes;
        this.prevKv = prevKv;
    }

    /** Adds what was heard and moves the revision from which the client would go on. */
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

    /** For messages. */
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

    /** Whether events come with what was there before. */
    public boolean prevKv() {
        return prevKv;
    }

    /** The first revision that it must hear of; 0 while it was never created. */
    public long fromRevision() {
        return fromRevision;
    }

    /** The first revision that it has not heard of. */
    public long nextRevision() {
        return nextRevision;
    }

    /** All of it, in order. */
    public List<Heard> heard() {
        return heard;
    }
}
