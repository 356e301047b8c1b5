package io.binnacle.etcdbrctl.kubernetes;

import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.json.JsonObject;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import java.io.IOException;
import java.time.Instant;

/** The Lease that tells that a member is alive, and in which role. Thread-safe. */
public final class MemberLease {
    private final KubernetesLease lease;

    /** The Lease that has the member's name. Makes no request. */
    public MemberLease(Console console, String member) throws CommandFailure {
        lease = new KubernetesLease(console, ApiServer.SERVICE_ACCOUNT, member);
    }

    /** Records what the member has just said about itself. */
    public void renew(StatusResponse status, boolean peerTls, Instant now) throws IOException, InterruptedException {
        long id = status.getHeader().getMemberId();
        String holder =
                Long.toHexString(id) + ":" + Long.toHexString(status.getHeader().getClusterId()) + ":"
                        + (status.getLeader() == id ? "Leader" : "Member");
        JsonObject annotations =
                new JsonObject().put("member.etcd.gardener.cloud/tls-enabled", Boolean.toString(peerTls));
        lease.renew(holder, now, new JsonObject().put("annotations", annotations));
    }
}
