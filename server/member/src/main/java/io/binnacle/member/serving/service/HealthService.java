package io.binnacle.member.serving.service;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.health.HealthCheckRequest;
import io.binnacle.api.health.HealthCheckResponse;
import io.binnacle.api.health.HealthCheckResponse.ServingStatus;
import io.binnacle.api.health.HealthListRequest;
import io.binnacle.api.health.HealthListResponse;
import io.binnacle.api.wire.ApiDescriptors;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The standard gRPC health service. The empty service name refers to the whole member, which reports that it is serving
 * unless paused. Any thread may pause it; each call is handled on its own event loop.
 */
public final class HealthService {

    private static final String NAME = "grpc.health.v1.Health";
    private static final StrictWalk LIST = StrictWalk.of(HealthListRequest.class);

    private static final Logger LOG = LoggerFactory.getLogger(HealthService.class);

    private final Services services;
    /** Open Watch calls waiting for the next change; bounded by the connections' stream limits. */
    private final Set<WatchCall> watching = ConcurrentHashMap.newKeySet();

    private volatile boolean paused;

    public HealthService(Services services) {
        this.services = services;
    }

    /** Switches the reported status to not serving, or back to serving, and notifies watchers. */
    public void pause(boolean pauses) {
        paused = pauses;
        LOG.atInfo()
                .addKeyValue("service", "")
                .addKeyValue("status", now().name())
                .log("grpc service status changed");
        for (WatchCall each : watching) {
            each.call().loop().execute(() -> each.call().send(status(now())));
        }
    }

    private ServingStatus now() {
        return paused ? ServingStatus.NOT_SERVING : ServingStatus.SERVING;
    }

    public List<RpcMethod> methods() {
        return List.of(
                services.method(NAME, "Check", HealthCheckRequest.getDefaultInstance(), this::check),
                new RpcMethod(NAME, "List", CallKind.UNARY, call -> services.unary(call, LIST, this::list)),
                new RpcMethod(NAME, "Watch", CallKind.SERVER_STREAM, call -> new WatchCall(this, call)));
    }

    private void check(Call call, HealthCheckRequest request) {
        if (request.getService().isEmpty()) {
            call.reply(status(now()));
        } else {
            call.finish(RefusalStatus.UNKNOWN_SERVICE);
        }
    }

    private void list(Call call, Bytes message) {
        ApiDescriptors.load(); // a map field loads descriptors, which could deadlock in another order
        HealthListResponse response = HealthListResponse.newBuilder()
                .putStatuses(
                        "", HealthCheckResponse.newBuilder().setStatus(now()).build())
                .build();
        call.reply(Bytes.of(response.toByteArray()));
    }

    private static Bytes status(ServingStatus status) {
        return Services.encode(HealthCheckResponse.newBuilder().setStatus(status));
    }

    /** Streams the current status and every later change. */
    private record WatchCall(HealthService health, Call call) implements CallReceiver {

        @Override
        public void message(Bytes message) {
            if (!health.services.admits(call)) return;
            try {
                boolean known = HealthCheckRequest.parseFrom(message.asByteBuffer())
                        .getService()
                        .isEmpty();
                if (known) health.watching.add(this);
                call.send(status(known ? health.now() : ServingStatus.SERVICE_UNKNOWN));
            } catch (InvalidProtocolBufferException malformed) {
                call.finish(RefusalStatus.unreadableOnStream(malformed.getMessage()));
            }
        }

        @Override
        public void cancelled(Status why) {
            health.watching.remove(this);
        }
    }
}
