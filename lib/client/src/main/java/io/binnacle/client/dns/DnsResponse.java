package io.binnacle.client.dns;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A DNS response (RFC 1035).
 *
 * @param code the response code; 0 for success
 * @param lame whether this is a lame referral: the server neither knows the name nor recurses
 * @param records the SRV records in the answer section
 * @param names the names that its PTR records point to, each with a trailing dot
 * @param lifeSeconds the shortest time to live in that section
 */
record DnsResponse(int code, boolean lame, List<SrvRecord> records, List<String> names, long lifeSeconds) {
    static final int NO_SUCH_NAME = 3;

    private static final int IS_ANSWER = 0x8000;
    private static final int AUTHORITATIVE = 0x0400;
    private static final int TRUNCATED = 0x0200;
    private static final int RECURSION_AVAILABLE = 0x0080;
    private static final int CODE = 0x000f;
    private static final int POINTER = 0xc0;
    private static final int POINTERS_MAX = 10;
    private static final int NAME_BYTES_MAX = 255;

    /** The bytes are not a valid DNS message. */
    static final class Garbled extends Exception {
        private static final long serialVersionUID = 1L;

        Garbled(String what) {
            super(what);
        }
    }

    /** Whether the message is a response to this particular question. */
    static boolean answers(byte[] message, DnsQuery question) {
        ByteBuffer in = ByteBuffer.wrap(message);
        try {
            int id = unsigned(in);
            int flags = unsigned(in);
            int questions = unsigned(in);
            in.position(in.position() + 6);
            return id == question.id()
                    && (flags & IS_ANSWER) != 0
                    && questions == 1
                    && name(in).equalsIgnoreCase(question.name())
                    && unsigned(in) == question.type()
                    && unsigned(in) == DnsQuery.INTERNET;
        } catch (Garbled | BufferUnderflowException | IllegalArgumentException invalid) {
            return false;
        }
    }

    /** Whether the response was truncated to fit in a datagram. */
    static boolean isTruncated(byte[] message) {
        return (ByteBuffer.wrap(message).getShort(2) & TRUNCATED) != 0;
    }

    /** Reads a message that {@link #answers} a question. */
    static DnsResponse of(byte[] message) throws Garbled {
        ByteBuffer in = ByteBuffer.wrap(message);
        try {
            in.position(2);
            int flags = unsigned(in);
            in.position(6);
            int answers = unsigned(in);
            in.position(10);
            int others = unsigned(in);
            var unused = name(in);
            in.position(in.position() + 4);
            List<SrvRecord> records = new ArrayList<>();
            List<String> names = new ArrayList<>();
            long life = Integer.MAX_VALUE;
            for (int left = answers; left > 0; left--) life = Math.min(life, record(in, records, names));
            int known = AUTHORITATIVE | RECURSION_AVAILABLE;
            return new DnsResponse(
                    flags & CODE, (flags & known) == 0 && answers == 0 && others == 0, records, names, life);
        } catch (BufferUnderflowException | IllegalArgumentException cut) {
            throw new Garbled("truncated response: " + cut);
        }
    }

    /** Consumes one record, keeping it if it is an SRV or PTR record. Returns its time to live in seconds. */
    private static int record(ByteBuffer in, List<SrvRecord> records, List<String> names) throws Garbled {
        var unused = name(in);
        int type = unsigned(in);
        in.position(in.position() + 2); // class
        int life = Math.max(0, in.getInt()); // RFC 2181 §8
        int length = unsigned(in);
        int end = in.position() + length;
        switch (type) {
            case DnsQuery.SRV -> records.add(new SrvRecord(unsigned(in), unsigned(in), unsigned(in), name(in)));
            case DnsQuery.PTR -> names.add(name(in));
            default -> in.position(end);
        }
        if (in.position() != end) throw new Garbled("record length does not match its fields");
        return life;
    }

    private static int unsigned(ByteBuffer in) {
        return Short.toUnsignedInt(in.getShort());
    }

    /** Reads a name, returning it with a trailing dot and leaving the position just after it. */
    private static String name(ByteBuffer in) throws Garbled {
        StringBuilder name = new StringBuilder();
        ByteBuffer at = in;
        int pointers = 0;
        for (int length = at.get() & 0xff; length != 0; length = at.get() & 0xff) {
            if ((length & POINTER) == POINTER) { // compression pointer
                int place = (length & ~POINTER) << 8 | (at.get() & 0xff);
                if (++pointers > POINTERS_MAX) throw new Garbled("compression pointer loop in a name");
                at = in.duplicate().position(place);
                continue;
            }
            if ((length & POINTER) != 0 || name.length() + length + 2 > NAME_BYTES_MAX) {
                throw new Garbled("unknown label type or name too long");
            }
            byte[] label = new byte[length];
            at.get(label);
            String text = new String(label, StandardCharsets.ISO_8859_1);
            if (text.indexOf('.') >= 0) throw new Garbled("a dot inside a label");
            name.append(text).append('.');
        }
        return name.isEmpty() ? "." : name.toString();
    }
}
