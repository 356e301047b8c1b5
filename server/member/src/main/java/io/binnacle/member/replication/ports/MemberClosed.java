package io.binnacle.member.replication.ports;

/** Thrown on an attempt to read from a stopped member. Does not indicate a member failure. */
public final class MemberClosed extends IllegalStateException {

    MemberClosed() {
        super("the member is closed");
    }
}
