package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.io.Agent;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.RejoinFile;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import java.io.IOException;

/** The core agent that deletes the note of a rejoin once the member is ready. It does so in every mode. */
public final class RejoinEnd implements Agent {

    private final LocalMember member;
    private final RejoinFile file;
    private boolean done;

    /** {@code rejoin.json} must exist: a rejoin is under way. */
    public RejoinEnd(LocalMember member, RejoinFile file) {
        this.member = member;
        this.file = file;
    }

    @Override
    public String name() {
        return "rejoin-end";
    }

    @Override
    public int doWork() throws IOException {
        if (done || !member.health().isDurablyReady()) return 0;
        done = true;
        RejoinFile.Note note = member.autopilot().allows(Action.REJOIN) ? file.read() : null;
        if (note != null && !note.loss().owner().is(member.id())) {
            String reason = "now member " + Member.hex(member.id()) + ", since "
                    + note.loss().evidence();
            var unused = member.autopilot().take(Action.REJOIN, reason);
        }
        file.delete();
        return 1;
    }
}
