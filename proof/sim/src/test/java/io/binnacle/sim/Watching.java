package io.binnacle.sim;

import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchProgressRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.world.Host;
import java.util.List;
import java.util.function.Predicate;

/** One watch stream in a scripted test, with all the responses it received. */
final class Watching extends Hearing<WatchResponse> {

    Watching(Script script, Host host, int client, Metadata headers, WatchCreateRequest... creates) {
        super(script, host, client, Rpc.watch(), headers);
        for (WatchCreateRequest create : creates) send(WatchRequest.newBuilder().setCreateRequest(create));
        script.until(
                "all watchers are made",
                () -> end != null || those(WatchResponse::getCreated).size() == creates.length);
    }

    void askProgress() {
        send(WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance()));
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
