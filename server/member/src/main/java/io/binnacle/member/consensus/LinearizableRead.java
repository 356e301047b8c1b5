package io.binnacle.member.consensus;

import io.binnacle.member.apply.Refusal;

/** A reader that waits until the published state is new enough. Called once, on any thread. */
public interface LinearizableRead {

    /** The newest published state holds every write that was acknowledged before the read was asked for. */
    void ready();

    /** It will not in time. */
    void refused(Refusal why);
}
