package io.binnacle.member.serving.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.api.v3electionpb.LeaderRequest;
import io.binnacle.api.v3electionpb.LeaderResponse;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Status;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One Observe call: streams the current leader's key and its updates, then the next leader's. As in etcd, an internal
 * error ends the stream with an OK status. While a slow client takes no more messages, the watch is cancelled. It is
 * later resumed where it left off, or from the latest state if that revision has been compacted.
 */
final class ObserveCall implements CallReceiver {

    private static final StrictWalk WALK = StrictWalk.of(LeaderRequest.class);

    private final Services services;
    private final InnerCalls calls;
    private final Call call;
    private @Nullable Candidacy queue;
    /** The leader key being watched, empty while there is no leader, and the revision to watch from. */
    private ByteString followed = ByteString.EMPTY;

    private long from;
    /** Whether the watch is suspended because the client is not reading. */
    private boolean paused;

    ObserveCall(Services services, InnerCalls calls, Call call) {
        this.services = services;
        this.calls = calls;
        this.call = call;
    }

    @Override
    public void message(Bytes message) {
        if (!Services.isReadable(call, WALK, message)) return;
        if (!services.admits(call)) return;
        try {
            ByteString name = LeaderRequest.parseFrom(message.asByteBuffer()).getName();
            queue = new Candidacy(calls, call, name, text -> call.finish(Status.OK));
            look(queue);
        } catch (InvalidProtocolBufferException malformed) {
            call.finish(RefusalStatus.unreadableOnStream(malformed.getMessage()));
        }
    }

    private void look(Candidacy at) {
        at.range(at.first(), found -> {
            if (found.getKvsCount() > 0) {
                lead(at, found);
            } else {
                awaitFirst(at, found.getHeader().getRevision());
            }
        });
    }

    private void lead(Candidacy at, RangeResponse found) {
        KeyValue leader = found.getKvs(0);
        boolean alreadySent = leader.getKey().equals(followed) && leader.getModRevision() < from;
        if (!alreadySent) tell(found.getHeader(), leader);
        follow(at, leader.getKey(), found.getHeader().getRevision() + 1);
    }

    /** With no leader, the first key put under the prefix belongs to the next one. */
    private void awaitFirst(Candidacy at, long revision) {
        BiConsumer<WatchResponse, KeyValue> elected = (response, leader) -> {
            tell(atRevision(response, leader), leader);
            follow(at, leader.getKey(), leader.getModRevision() + 1);
        };
        at.awaitEvent(Event.EventType.PUT, at.prefix(), at.first().getRangeEnd(), revision, elected, () -> look(at));
    }

    private void follow(Candidacy at, ByteString key, long revision) {
        followed = key;
        from = revision;
        if (!call.writable()) {
            paused = true; // resumes when the client reads
            return;
        }
        at.watch(key, ByteString.EMPTY, revision, response -> changed(at, response), () -> look(at));
    }

    private void changed(Candidacy at, WatchResponse response) {
        for (Event event : response.getEventsList()) {
            if (event.getType() == Event.EventType.DELETE) {
                at.leaveWatch();
                followed = ByteString.EMPTY;
                look(at);
                return;
            }
            tell(atRevision(response, event.getKv()), event.getKv());
            from = event.getKv().getModRevision() + 1;
        }
        if (call.writable()) return;
        at.leaveWatch();
        paused = true;
    }

    /** The watch response's header, with the event's revision. */
    private static ResponseHeader atRevision(WatchResponse response, KeyValue pair) {
        return response.getHeader().toBuilder()
                .setRevision(pair.getModRevision())
                .build();
    }

    /** The transport counts what the client has not read, which a queue in this class would escape. */
    private void tell(ResponseHeader header, KeyValue pair) {
        call.send(Services.encode(LeaderResponse.newBuilder().setHeader(header).setKv(pair)));
    }

    @Override
    public void writable() {
        if (paused && queue != null && !call.ended()) {
            paused = false;
            follow(queue, followed, from);
        }
    }

    @Override
    public void cancelled(Status why) {
        if (queue != null) queue.leaveWatch();
    }
}
