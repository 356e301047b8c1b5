package io.binnacle.proxy.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.base.Bytes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically fetches the member list and updates the upstream endpoints. Blocks its thread. */
final class EndpointSync implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(EndpointSync.class);
    private static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Upstream upstream;
    private final long intervalNanos;

    EndpointSync(Upstream upstream, long intervalNanos) {
        this.upstream = upstream;
        this.intervalNanos = intervalNanos;
    }

    @Override
    public void run() {
        try {
            while (true) {
                TimeUnit.NANOSECONDS.sleep(intervalNanos);
                try {
                    CallContext self = new CallContext(Map.of(), System.nanoTime() + REQUEST_NANOS);
                    Bytes reply = upstream.ask("/etcdserverpb.Cluster/MemberList", true, Bytes.EMPTY, self);
                    List<String> urls = MemberListResponse.parseFrom(reply.toByteArray()).getMembersList().stream()
                            .filter(member -> !member.getName().isEmpty() && !member.getIsLearner())
                            .map(Member::getClientURLsList)
                            .flatMap(List::stream)
                            .toList();
                    if (upstream.move(urls)) {
                        LOG.atInfo().addKeyValue("endpoints", urls).log("the members have changed");
                    }
                } catch (Refused | InvalidProtocolBufferException refused) {
                    LOG.atWarn().addKeyValue("error", refused.getMessage()).log("Auto sync endpoints failed.");
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
