package io.binnacle.member.autopilot;

import java.util.Locale;

/** How much a member may do by itself. Each mode includes those before it. */
public enum Mode {
    /** Nothing that etcd would not do. */
    OFF,
    /** What concerns the member alone and destroys nothing. */
    SELF,
    /** Also changes of membership, and discarding history. */
    FULL;

    /** Its spelling in settings, metrics and the status. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
