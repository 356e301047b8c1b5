package io.binnacle.member.consensus;

/** Somebody wants to read from a member that has ended: no failure of it. */
public final class MemberClosed extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    MemberClosed() {
        super("the member is closed");
    }
}
