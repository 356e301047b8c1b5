package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.WatchCreateRequest;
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
    private final WatchCreateRequest request;
    private final List<Heard> heard = new ArrayList<>();
    private long nextRevision;

    /** Whether it may end before the history does, since its client has cancelled it or may lack the permission. */
    public boolean mayEnd;

    /** Creates the log for a watcher. Each stream moves the start of the request to where the watcher stands. */
    public WatchLog(String name, WatchCreateRequest request) {
        this.name = name;
        this.request = request;
    }

    /** Records a response and advances the revision from which the client would resume. */
    public void add(Heard one) {
        heard.add(one);
        switch (one) {
            case Created(long from) -> nextRevision = Math.max(nextRevision, from);
            case Events events -> {
                long last = events.events().getLast().getKv().getModRevision();
                nextRevision = Math.max(nextRevision, events.fragment() ? last : last + 1);
            }
            case Progress(long revision) -> nextRevision = Math.max(nextRevision, revision + 1);
            case Compacted(long revision) -> nextRevision = Math.max(nextRevision, revision);
        }
    }

    /** The request with which it begins or resumes. */
    WatchCreateRequest resumed() {
        return nextRevision == 0
                ? request
                : request.toBuilder().setStartRevision(nextRevision).build();
    }

    /** The name used in messages. */
    public String name() {
        return name;
    }

    /** Its range, its filters, and whether events include the previous pair. */
    public WatchCreateRequest request() {
        return request;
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
