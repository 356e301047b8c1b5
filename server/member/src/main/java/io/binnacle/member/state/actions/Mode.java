package io.binnacle.member.state.actions;

import java.util.Locale;

/** How much a member may do by itself. Each mode includes those before it. */
public enum Mode {
    /** Nothing that etcd would not do. */
    OFF,
    /** What gives service back, or obeys the operator's own limit. */
    SELF,
    /** Also changes of membership, discarding history, and refusing or delaying some clients for the sake of others. */
    FULL;

    /** Its spelling in settings, metrics and the status. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
