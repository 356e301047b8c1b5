package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Metadata;

/** The outcome of a small request to a peer. */
public sealed interface PeerAnswer {

    /** The peer responded, with any status. */
    record Answered(int status, Metadata headers, Bytes body) implements PeerAnswer {}

    /** No URL responded in time. Holds the error from the last URL tried. */
    record Failed(String why) implements PeerAnswer {}
}
