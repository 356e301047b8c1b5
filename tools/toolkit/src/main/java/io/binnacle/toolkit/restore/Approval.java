package io.binnacle.toolkit.restore;

import io.binnacle.base.text.ReportText;
import io.binnacle.command.Flag;

/** What a user can ask for, beyond bringing back the keys that are missing. */
public enum Approval {
    /** Counts whatever else is asked for. */
    ONLY_MISSING("overwrite no key that exists"),
    OVERWRITE("in a namespace or the undo of a deletion, also write over the keys that exist"),
    REPLACE_RECREATED("also replace objects that have another uid now, which can erase a claim's volume"),
    DELETE_NEWER("also delete the selected keys that did not exist then; implies --overwrite"),
    WITH_HELD("also change keys on a living lease, which may take a lock from its holder"),
    WITH_LEASED("also put back the keys that had a lease"),
    WHILE_CONTROLLERS_RUN(
            "do not wait for kube-controller-manager to stop, which may delete objects again or run a job twice");

    private final String usage;

    Approval(String usage) {
        this.usage = usage;
    }

    public Flag flag() {
        return Flag.bool(ReportText.of(this).replace('_', '-'), usage);
    }
}
