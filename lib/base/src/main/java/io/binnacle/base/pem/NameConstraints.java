package io.binnacle.base.pem;

import io.binnacle.base.Bytes;
import java.net.URI;
import java.net.URISyntaxException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The names that a CA may sign for (RFC 5280 §4.2.1.10). As in etcd, they bind alternative names only, never the
 * subject. Pure functions.
 */
final class NameConstraints {

    static final String EXTENSION = "2.5.29.30";
    private static final Set<Integer> KINDS = Set.of(HostNames.EMAIL, HostNames.DNS, HostNames.URI, HostNames.IP);

    private NameConstraints() {}

    /** Checks each certificate of a path, leaf first, against all above it. Returns an empty string if all pass. */
    static String violation(List<X509Certificate> path) {
        try {
            for (int at = 1; at < path.size(); at++) {
                String violation = violation(path.get(at), path.subList(0, at));
                if (!violation.isEmpty()) return violation;
            }
            return "";
        } catch (CertificateParsingException | URISyntaxException malformed) {
            return "x509: cannot check name constraints: " + malformed.getMessage();
        }
    }

    private static String violation(X509Certificate authority, List<X509Certificate> below)
            throws CertificateParsingException, URISyntaxException {
        List<Der.Element> permitted = new ArrayList<>();
        List<Der.Element> excluded = new ArrayList<>();
        for (Der.Element subtrees : Der.extension(authority, EXTENSION)) {
            for (Der.Element subtree : subtrees.parts()) {
                Der.Element base = subtree.part(0);
                if (!KINDS.contains(base.tag())
                        && authority.getCriticalExtensionOIDs().contains(EXTENSION)) {
                    return "x509: unhandled critical extension";
                }
                (subtrees.tag() == Der.FIELD ? permitted : excluded).add(base);
            }
        }
        if (permitted.isEmpty() && excluded.isEmpty()) return "";
        for (X509Certificate certificate : below) {
            for (Der.Element name : Der.extension(certificate, HostNames.ALTERNATIVES)) {
                if (KINDS.contains(name.tag()) && !allowed(name, permitted, excluded)) {
                    return "x509: a root or intermediate certificate is not authorized to sign for this name";
                }
            }
        }
        return "";
    }

    private static boolean allowed(Der.Element name, List<Der.Element> permitted, List<Der.Element> excluded)
            throws URISyntaxException {
        for (Der.Element base : excluded) {
            if (base.tag() == name.tag() && (within(name, base) || wildcardReaches(name, base))) return false;
        }
        boolean limited = false;
        for (Der.Element base : permitted) {
            if (base.tag() != name.tag()) continue;
            if (within(name, base)) return true;
            limited = true;
        }
        return !limited;
    }

    private static boolean within(Der.Element name, Der.Element base) throws URISyntaxException {
        if (name.tag() == HostNames.IP) return inNetwork(name.content(), base.content());
        String text = lower(name);
        String limit = lower(base);
        return switch (name.tag()) {
            case HostNames.EMAIL ->
                limit.contains("@") ? text.equals(limit) : inDomain(text.substring(text.lastIndexOf('@') + 1), limit);
            case HostNames.URI -> inDomain(hostOf(text), limit);
            default -> inDomain(text, limit);
        };
    }

    /** {@code *.example.com} would be valid for an excluded {@code a.example.com}. */
    private static boolean wildcardReaches(Der.Element name, Der.Element base) {
        String limit = lower(base);
        return name.tag() == HostNames.DNS && lower(name).equals("*." + limit.substring(limit.indexOf('.') + 1));
    }

    /** A leading dot leaves out the domain itself. */
    private static boolean inDomain(String host, String domain) {
        return domain.isEmpty() || host.equals(domain) || host.endsWith(domain.startsWith(".") ? domain : "." + domain);
    }

    private static String hostOf(String uri) throws URISyntaxException {
        String host = new URI(uri).getHost();
        if (host == null || host.startsWith("[") || HostNames.literal(host) != null) {
            throw new URISyntaxException(uri, "no host name");
        }
        return host;
    }

    /** A network is an address followed by its mask. */
    private static boolean inNetwork(Bytes address, Bytes network) {
        int length = address.length();
        if (network.length() != 2 * length) return false;
        for (int at = 0; at < length; at++) {
            if (((address.at(at) ^ network.at(at)) & network.at(length + at)) != 0) return false;
        }
        return true;
    }

    private static String lower(Der.Element name) {
        return name.content().toUtf8().toLowerCase(Locale.ROOT);
    }
}
