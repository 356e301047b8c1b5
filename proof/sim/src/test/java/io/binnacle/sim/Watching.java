package io.binnacle.sim;

import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchProgressRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.ClientCall;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One watch stream in a scripted test, with all the responses it received. */
final class Watching implements Replies {

    final List<WatchResponse> heard = new ArrayList<>();
    /** How long each message keeps the client busy. */
    long busyNanos;

    private final @Nullable ClientCall call;

    @Nullable
    Status end;

    Watching(Script script, Host host, int client, Metadata headers, WatchCreateRequest... creates) {
        call = host.call(script.link(client, host), "/etcdserverpb.Watch/Watch", headers, Long.MAX_VALUE, this);
        for (WatchCreateRequest create : creates) {
            send(WatchRequest.newBuilder().setCreateRequest(create).build());
        }
        script.until(
                "all watchers are made",
                () -> end != null || those(WatchResponse::getCreated).size() == creates.length);
    }

    private void send(WatchRequest request) {
        if (call == null) throw new AssertionError("no connection");
        call.send(Bytes.of(request.toByteArray()));
    }

    void askProgress() {
        send(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
    }

    @Override
    public long message(Bytes message) {
        heard.add(Replies.parse(message, WatchResponse.parser()));
        return busyNanos;
    }

    @Override
    public void ended(Status status) {
        end = status;
    }

    List<Event> events() {
        return heard.stream().flatMap(one -> one.getEventsList().stream()).toList();
    }

    /** The revisions of all events, in arrival order. */
    List<Long> revisions() {
        return events().stream().map(event -> event.getKv().getModRevision()).toList();
    }

    /** The responses that carry no events and neither create nor cancel a watcher. */
    List<WatchResponse> progress() {
        return those(one -> one.getEventsCount() == 0 && !one.getCreated() && !one.getCanceled());
    }

    List<WatchResponse> cancelled() {
        return those(WatchResponse::getCanceled);
    }

    List<WatchResponse> those(Predicate<WatchResponse> wanted) {
        return heard.stream().filter(wanted).toList();
    }

    static WatchCreateRequest since(String key, long revision) {
        return WatchCreateRequest.newBuilder()
                .setKey(Script.utf8(key))
                .setStartRevision(revision)
                .build();
    }
}
