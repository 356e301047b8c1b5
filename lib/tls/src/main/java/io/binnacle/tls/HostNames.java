package io.binnacle.tls;

import io.binnacle.base.Bytes;
import io.binnacle.base.url.IpLiterals;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The names in a certificate (RFC 5280 §4.2.1.6), read as Go reads them. Pure functions. */
public final class HostNames {

    static final String ALTERNATIVES = "2.5.29.17";
    // The DER tags of the kinds of names.
    static final int EMAIL = 0x81;
    static final int DNS = 0x82;
    static final int URI = 0x86;
    static final int IP = 0x87;
    static final Set<Integer> KINDS = Set.of(EMAIL, DNS, URI, IP);

    private static final byte[] COMMON_NAME = Der.oid("2.5.4.3");
    private static final int BMP_STRING = 30;

    private static final int LISTED_MAX = 100;

    private HostNames() {}

    /** The DNS names the certificate is valid for, excluding its common name. */
    public static List<String> dnsNames(X509Certificate certificate) {
        return alternatives(certificate, DNS).stream().map(Bytes::toUtf8).toList();
    }

    /** The IP addresses that the certificate is valid for, in their shortest form. */
    public static List<String> addresses(X509Certificate certificate) {
        List<String> addresses = new ArrayList<>();
        for (Bytes each : alternatives(certificate, IP)) {
            try {
                addresses.add(IpLiterals.format(InetAddress.getByAddress(each.toByteArray())));
            } catch (UnknownHostException wrongLength) {
                // It matches no address.
            }
        }
        return addresses;
    }

    /** The JDK's own list fails as a whole if it dislikes one name, such as an empty one. */
    private static List<Bytes> alternatives(X509Certificate certificate, int kind) {
        try {
            return Der.extension(certificate, ALTERNATIVES).stream()
                    .filter(name -> name.tag() == kind)
                    .map(Der.Element::content)
                    .toList();
        } catch (CertificateParsingException malformed) {
            return List.of(); // not valid for any name
        }
    }

    /** Fails if the alternative names are malformed. Returns whether any is of a kind that Go knows. */
    static boolean checkAlternatives(X509Certificate certificate) throws CertificateParsingException {
        boolean known = false;
        for (Der.Element name : Der.extension(certificate, ALTERNATIVES)) {
            if (!KINDS.contains(name.tag())) continue;
            known = true;
            int length = name.content().length();
            boolean valid = name.tag() == IP
                    ? length == 4 || length == 16
                    : name.content().toUtf8().chars().allMatch(letter -> letter < 0x80);
            if (!valid) throw new CertificateParsingException("invalid subject alternative name");
        }
        return known;
    }

    /** Whether the certificate is valid for a host; a leftmost {@code *} matches any single label. */
    public static boolean covers(X509Certificate certificate, String host) {
        return mismatch(certificate, host).isEmpty();
    }

    /** Go's x509 error message for a certificate that does not cover this host name or address; empty if it does. */
    public static String mismatch(X509Certificate certificate, String host) {
        String bare = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        InetAddress address = IpLiterals.parseOrNull(bare);
        String shown = address == null ? host : bare;
        List<String> names = address == null ? dnsNames(certificate) : addresses(certificate);
        boolean valid = address == null
                ? names.stream().anyMatch(name -> matches(name, host))
                : names.contains(IpLiterals.format(address));
        if (valid) return "";
        if (!hasAlternatives(certificate) && matches(commonName(certificate), shown)) {
            return "x509: certificate relies on legacy Common Name field, use SANs instead";
        }
        if (!names.isEmpty()) return validFor(names, shown);
        return address == null
                ? "x509: certificate is not valid for any names, but wanted to match " + shown
                : "x509: cannot validate certificate for " + shown + " because it doesn't contain any IP SANs";
    }

    private static String validFor(List<String> names, String host) {
        if (names.size() >= LISTED_MAX) {
            return "x509: certificate is valid for " + names.size() + " names, but none matched " + host;
        }
        return "x509: certificate is valid for " + String.join(", ", names) + ", not " + host;
    }

    private static boolean matches(String name, String host) {
        String pattern = name.toLowerCase(Locale.ROOT);
        String wanted = (host.endsWith(".") ? host.substring(0, host.length() - 1) : host).toLowerCase(Locale.ROOT);
        int dot = wanted.indexOf('.');
        boolean wild =
                pattern.startsWith("*.") && dot > 0 && wanted.substring(dot).equals(pattern.substring(1));
        return !wanted.isEmpty() && (wild || pattern.equals(wanted) || pattern.equals(host.toLowerCase(Locale.ROOT)));
    }

    private static boolean hasAlternatives(X509Certificate certificate) {
        return certificate.getExtensionValue(ALTERNATIVES) != null;
    }

    /** The subject's common name: the last if there are several, or empty if there is none. */
    public static String commonName(X509Certificate certificate) {
        try {
            String last = "";
            Bytes subject = Bytes.of(certificate.getSubjectX500Principal().getEncoded());
            for (Der.Element set : Der.read(subject).parts()) {
                for (Der.Element attribute : set.parts()) {
                    if (Arrays.equals(attribute.part(0).encoded(), COMMON_NAME)) last = string(attribute.part(1));
                }
            }
            return last;
        } catch (CertificateParsingException malformed) {
            throw new IllegalStateException("cannot parse a subject name encoded by the JDK", malformed);
        }
    }

    private static String string(Der.Element value) {
        Charset charset = switch (value.tag()) {
            case Der.UTF8 -> StandardCharsets.UTF_8;
            case BMP_STRING -> StandardCharsets.UTF_16BE;
            default -> StandardCharsets.ISO_8859_1;
        };
        return new String(value.content().toByteArray(), charset);
    }
}
