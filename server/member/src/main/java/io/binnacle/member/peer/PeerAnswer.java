package io.binnacle.member.peer;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Metadata;

/** What came of a small request to another member. */
public sealed interface PeerAnswer {

    /** The member has answered, whatever it said. */
    record Answered(int status, Metadata headers, Bytes body) implements PeerAnswer {}

    /** Nobody has answered within the time; why not at the last URL. */
    record Failed(String why) implements PeerAnswer {}
}
