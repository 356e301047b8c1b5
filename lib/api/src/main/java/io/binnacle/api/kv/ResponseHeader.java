package io.binnacle.api.kv;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;

/**
 * The header at the start of every response, in field 1.
 *
 * @param clusterId the cluster ID, unsigned
 * @param memberId the responding member's ID, unsigned
 * @param revision the store revision at the time of the response
 * @param raftTerm the term, unsigned
 */
public record ResponseHeader(long clusterId, long memberId, long revision, long raftTerm) {

    public int encodedLength() {
        return Wire.sizeUnlessZero(1, clusterId)
                + Wire.sizeUnlessZero(2, memberId)
                + Wire.sizeUnlessZero(3, revision)
                + Wire.sizeUnlessZero(4, raftTerm);
    }

    /** Writes the fields in ascending order, omitting zero values. */
    public void encode(ProtoWriter to) {
        to.unlessZero(1, clusterId);
        to.unlessZero(2, memberId);
        to.unlessZero(3, revision);
        to.unlessZero(4, raftTerm);
    }

    public Bytes encoded() {
        ProtoWriter writer = new ProtoWriter(encodedLength());
        encode(writer);
        return writer.take();
    }
}
