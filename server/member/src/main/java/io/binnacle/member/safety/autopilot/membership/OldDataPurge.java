package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.io.Agent;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The core agent that deletes what a pod has put aside as redundant, once its new member has caught up and votes. */
public final class OldDataPurge implements Agent {
    private static final Logger LOG = LoggerFactory.getLogger(OldDataPurge.class);

    private final LocalMember member;
    private final Offload offload;
    private final OldData oldData;
    private final List<String> names;
    private boolean done;

    public OldDataPurge(LocalMember member, MemberWorld world) throws IOException {
        this.member = member;
        this.offload = world.offload();
        this.oldData = new OldData(member.setup(), world.disk(), member.clock());
        this.names = oldData.redundant();
        this.done = names.isEmpty();
    }

    @Override
    public String name() {
        return "old-data-purge";
    }

    @Override
    public int doWork() {
        if (done || !member.health().isDurablyReady()) return 0;
        Member self = member.membership().member(member.id());
        if (self == null || self.learner()) return 0;
        done = true;
        String reason = "this pod votes, and the cluster has all that is in " + String.join(", ", names);
        if (member.autopilot().take(Action.DELETE_OLD_DATA, reason)) offload.run(this::delete);
        return 1;
    }

    private void delete() {
        try {
            for (String name : names) oldData.delete(name);
        } catch (IOException failed) {
            LOG.atWarn()
                    .addKeyValue("error", failed.getMessage())
                    .log("failed to delete old data; the next start tries again");
        }
    }
}
