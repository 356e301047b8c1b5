package io.binnacle.client.dns;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A DNS query (RFC 1035) for the records of one name and type.
 *
 * @param id used to match the response
 * @param name a valid name with a trailing dot
 * @param type {@link #SRV} or {@link #PTR}
 */
record DnsQuery(int id, String name, int type) {
    /** The largest datagram that avoids fragmentation on any network. */
    static final int DATAGRAM_BYTES_MAX = 1_232;

    static final int PTR = 12;
    static final int SRV = 33;
    static final int INTERNET = 1;
    private static final int RECURSION_DESIRED = 0x0100;
    private static final int SETTINGS = 41; // the OPT record, which sets the response size limit (RFC 6891)
    private static final int BYTES_MAX = 512;

    byte[] encoded() {
        ByteBuffer out = ByteBuffer.allocate(BYTES_MAX);
        out.putShort((short) id).putShort((short) RECURSION_DESIRED);
        out.putShort((short) 1).putShort((short) 0).putShort((short) 0).putShort((short) 1);
        for (String label : name.split("\\.", -1)) { // the empty last label terminates the name
            out.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        }
        out.putShort((short) type).putShort((short) INTERNET);
        out.put((byte) 0)
                .putShort((short) SETTINGS)
                .putShort((short) DATAGRAM_BYTES_MAX)
                .putInt(0)
                .putShort((short) 0);
        return Arrays.copyOf(out.array(), out.position());
    }
}
