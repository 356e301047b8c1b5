package io.binnacle.tls;

import io.binnacle.base.Bytes;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and reads the subset of ASN.1 DER that keys and certificates need. Pure functions. */
public final class Der {

    /** The SEQUENCE tag: an ordered group. */
    public static final int SEQUENCE = 0x30;
    /** The SET tag: an unordered group. */
    public static final int SET = 0x31;

    public static final int BOOLEAN = 1;
    public static final int INTEGER = 2;
    public static final int BIT_STRING = 3;
    public static final int OCTETS = 4;
    public static final int UTF8 = 12;
    /** The UTCTime tag: a time with a two-digit year. */
    public static final int UTC_TIME = 23;
    /** The GeneralizedTime tag: a time with the full year. */
    public static final int GENERALIZED_TIME = 24;

    /** The tag of the optional field [0] of a structure. */
    public static final int FIELD = 0xa0;

    private static final int LONG_FORM = 0x80; // the rest of this byte gives the size of the length
    private static final int LENGTH_BYTES_MAX = 4;

    private Der() {}

    /** One element as read. */
    public record Element(int tag, Bytes content) {

        /** The elements that this one consists of. */
        public List<Element> parts() throws CertificateParsingException {
            List<Element> parts = new ArrayList<>();
            for (Bytes rest = content; !rest.isEmpty(); ) {
                Element next = read(rest);
                parts.add(next);
                rest = rest.slice(headBytes(rest) + next.content.length(), rest.length());
            }
            return parts;
        }

        /** One of the elements that this one consists of. */
        public Element part(int index) throws CertificateParsingException {
            List<Element> parts = parts();
            if (index >= parts.size()) throw malformed();
            return parts.get(index);
        }

        /** The element with its tag and length. */
        byte[] encoded() {
            return of(tag, content.toByteArray());
        }
    }

    /** Reads the first element, and ignores what follows it. */
    public static Element read(Bytes der) throws CertificateParsingException {
        int head = headBytes(der);
        long length = head == 2 ? der.at(1) : 0;
        for (int at = 2; at < head; at++) length = length << 8 | (der.at(at) & 0xff);
        if (length > der.length() - head) throw malformed();
        return new Element(der.at(0) & 0xff, der.slice(head, head + (int) length));
    }

    private static int headBytes(Bytes der) throws CertificateParsingException {
        if (der.length() < 2) throw malformed();
        int first = der.at(1) & 0xff;
        if (first < LONG_FORM) return 2;
        int more = first - LONG_FORM;
        if (more == 0 || more > LENGTH_BYTES_MAX || 2 + more > der.length()) throw malformed();
        return 2 + more;
    }

    static CertificateParsingException malformed() {
        return new CertificateParsingException("malformed DER");
    }

    /** The parts of a certificate's extension; none if it is absent. */
    static List<Element> extension(X509Certificate certificate, String oid) throws CertificateParsingException {
        Element value = extensionValue(certificate, oid);
        return value == null ? List.of() : value.parts();
    }

    /** A certificate's extension; null if it is absent. */
    static @Nullable Element extensionValue(X509Certificate certificate, String oid)
            throws CertificateParsingException {
        byte[] octets = certificate.getExtensionValue(oid);
        return octets == null ? null : read(Bytes.of(octets)).part(0);
    }

    /** Encodes one element: tag, length, content. */
    public static byte[] of(int tag, byte[]... content) {
        byte[] body = concat(content);
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        head.write(tag);
        int lengthBytes = Math.max(1, Integer.BYTES - Integer.numberOfLeadingZeros(body.length) / Byte.SIZE);
        if (body.length >= LONG_FORM) head.write(LONG_FORM | lengthBytes);
        for (int at = lengthBytes - 1; at >= 0; at--) head.write(body.length >> (at * Byte.SIZE));
        return concat(head.toByteArray(), body);
    }

    public static byte[] integer(BigInteger value) {
        return of(INTEGER, value.toByteArray());
    }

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

    public static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) all.writeBytes(part);
        return all.toByteArray();
    }
}
