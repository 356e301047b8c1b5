package io.binnacle.api.wire;

import io.binnacle.base.Bytes;

/** Builds messages nested as deeply as Go's library, and therefore etcd, accepts. */
public final class DeepMessages {

    private static final int UNKNOWN_FIELD = 99;
    private static final int SUCCESS = 2;
    private static final int REQUEST_TXN = 4;

    private DeepMessages() {}

    /** Appends nested unknown groups after the message's fields. */
    public static Bytes withGroups(Bytes message, int depth) {
        ProtoWriter out = new ProtoWriter(message.length() + 4 * depth);
        out.raw(message);
        for (int level = 0; level < depth; level++) out.tag(UNKNOWN_FIELD, Wire.GROUP_START);
        for (int level = 0; level < depth; level++) out.tag(UNKNOWN_FIELD, Wire.GROUP_END);
        return out.take();
    }

    /** A transaction whose only operation is a transaction, and so on down to {@code innermost}. */
    public static Bytes transactions(int depth, Bytes innermost) {
        // filled back to front, since a length precedes its content
        byte[] all = new byte[innermost.length() + 12 * depth];
        int from = all.length - innermost.length();
        innermost.copyTo(all, from);
        for (int level = 0; level < depth; level++) {
            for (int field : new int[] {REQUEST_TXN, SUCCESS}) {
                ProtoWriter head = new ProtoWriter(8);
                head.message(field, all.length - from);
                from -= head.length();
                head.toBytes().copyTo(all, from);
            }
        }
        return Bytes.of(all, from, all.length - from);
    }
}
