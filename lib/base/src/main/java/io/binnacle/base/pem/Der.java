package io.binnacle.base.pem;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;

/** Encodes the subset of ASN.1 DER that keys and certificates need. Pure functions. */
public final class Der {

    /** The SEQUENCE tag: an ordered group. */
    public static final int SEQUENCE = 0x30;
    /** The SET tag: an unordered group. */
    public static final int SET = 0x31;
    /** The BOOLEAN tag. */
    public static final int BOOLEAN = 1;
    /** The BIT STRING tag. */
    public static final int BIT_STRING = 3;
    /** The OCTET STRING tag. */
    public static final int OCTETS = 4;
    /** The UTF8String tag. */
    public static final int UTF8 = 12;
    /** The UTCTime tag: a time with a two-digit year. */
    public static final int UTC_TIME = 23;
    /** The GeneralizedTime tag: a time with the full year. */
    public static final int GENERALIZED_TIME = 24;

    private Der() {}

    /** Encodes one element: tag, length, content. */
    public static byte[] of(int tag, byte[]... content) {
        byte[] body = concat(content);
        byte[] length;
        if (body.length < 0x80) {
            length = new byte[] {(byte) body.length};
        } else if (body.length < 0x100) {
            length = new byte[] {(byte) 0x81, (byte) body.length};
        } else {
            length = new byte[] {(byte) 0x82, (byte) (body.length >> 8), (byte) body.length};
        }
        return concat(new byte[] {(byte) tag}, length, body);
    }

    /** Encodes an integer. */
    public static byte[] integer(BigInteger value) {
        return of(2, value.toByteArray());
    }

    /** Encodes an ASCII string. */
    public static byte[] text(int tag, String text) {
        return of(tag, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Encodes an object identifier given in dotted form. */
    public static byte[] oid(String dotted) {
        String[] arcs = dotted.split("\\.", -1);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.write(40 * Integer.parseInt(arcs[0]) + Integer.parseInt(arcs[1]));
        for (int at = 2; at < arcs.length; at++) {
            int arc = Integer.parseInt(arcs[at]);
            for (int shift = 28; shift > 0; shift -= 7) {
                if (arc >>> shift != 0) body.write(((arc >>> shift) & 0x7f) | 0x80);
            }
            body.write(arc & 0x7f);
        }
        return of(6, body.toByteArray());
    }

    /** Encodes a bit string of whole bytes. */
    public static byte[] bits(byte[] bytes) {
        return of(BIT_STRING, new byte[1], bytes);
    }

    /** Concatenates byte arrays. */
    public static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) all.writeBytes(part);
        return all.toByteArray();
    }
}
