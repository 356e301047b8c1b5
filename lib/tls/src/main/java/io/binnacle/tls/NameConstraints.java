package io.binnacle.tls;

import io.binnacle.base.Bytes;
import io.binnacle.base.url.IpLiterals;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names that one CA may sign for (RFC 5280 §4.2.1.10). As in etcd, they bind alternative names only, never the
 * subject. Immutable.
 */
final class NameConstraints {

    static final String EXTENSION = "2.5.29.30";

    /** Bounds the time that a chain takes on an event loop, since each name is compared with each constraint. */
    private static final long COMPARISONS_MAX = 250_000;

    private static final Pattern URI_HOST =
            Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*+://(?:[^/?#]*@)?([^/?#@:\\[]++)(?::[0-9]*+)?(?:[/?#].*+)?");

    /**
     * A name or a constraint.
     *
     * @param mailbox the part of an e-mail address up to and including the {@code @}; otherwise empty
     * @param domain in lower case; empty for an IP address
     */
    private record Name(int kind, Bytes raw, String mailbox, String domain) {}

    private final List<Name> permitted = new ArrayList<>();
    private final List<Name> excluded = new ArrayList<>();

    private NameConstraints(X509Certificate authority) throws CertificateParsingException {
        for (Der.Element subtrees : Der.extension(authority, EXTENSION)) {
            for (Der.Element subtree : subtrees.parts()) {
                Der.Element base = subtree.part(0);
                if (HostNames.KINDS.contains(base.tag())) {
                    (subtrees.tag() == Der.FIELD ? permitted : excluded).add(constraint(base));
                } else if (authority.getCriticalExtensionOIDs().contains(EXTENSION)) {
                    throw new CertificateParsingException("unhandled critical extension");
                }
            }
        }
    }

    /**
     * Whether each certificate of a path, leaf first, meets the constraints of all above it.
     *
     * @throws CertificateParsingException if a constraint, or a name that it binds, cannot be understood
     */
    static boolean allow(List<X509Certificate> path) throws CertificateParsingException {
        List<Der.Element> below = new ArrayList<>();
        long comparisons = 0;
        for (int at = 1; at < path.size(); at++) {
            below.addAll(Der.extension(path.get(at - 1), HostNames.ALTERNATIVES));
            NameConstraints constraints = new NameConstraints(path.get(at));
            comparisons += (long) below.size() * (constraints.permitted.size() + constraints.excluded.size());
            if (comparisons > COMPARISONS_MAX) throw new CertificateParsingException("too many name constraints");
            for (Der.Element name : below) {
                if (!constraints.allow(name)) return false;
            }
        }
        return true;
    }

    private boolean allow(Der.Element alternative) throws CertificateParsingException {
        List<Name> inside = ofKind(permitted, alternative.tag());
        List<Name> outside = ofKind(excluded, alternative.tag());
        if (inside.isEmpty() && outside.isEmpty()) return true;
        Name name = name(alternative);
        return outside.stream().noneMatch(base -> within(name, base) || wildcardReaches(name, base))
                && (inside.isEmpty() || inside.stream().anyMatch(base -> within(name, base)));
    }

    private static List<Name> ofKind(List<Name> constraints, int kind) {
        return constraints.stream().filter(base -> base.kind == kind).toList();
    }

    /** Parses a constraint. A malformed one is an error, since it would match nothing and so exclude nothing. */
    private static Name constraint(Der.Element base) throws CertificateParsingException {
        Name name = split(base, base.content().toUtf8());
        int length = name.raw.length();
        boolean valid = name.kind == HostNames.IP
                ? length == 2 * 4 || length == 2 * 16
                : isDomain(name.domain.startsWith(".") ? "*" + name.domain : name.domain);
        if (!valid) throw new CertificateParsingException("failed to parse name constraint");
        return name;
    }

    /** Parses a name. A malformed one, such as with a final dot, is an error, since it would evade an exclusion. */
    private static Name name(Der.Element alternative) throws CertificateParsingException {
        String text = alternative.content().toUtf8();
        if (alternative.tag() == HostNames.URI) {
            Matcher uri = URI_HOST.matcher(text);
            if (!uri.matches()
                    || IpLiterals.parseOrNull(uri.group(1)) != null
                    || uri.group(1).contains("%")) {
                throw new CertificateParsingException("URI without a host name cannot be matched against constraints");
            }
            text = uri.group(1);
        }
        Name name = split(alternative, text);
        if (!isDomain(name.domain) || (name.kind == HostNames.EMAIL && name.mailbox.length() < 2)) {
            throw new CertificateParsingException("cannot parse name \"" + text + "\"");
        }
        return name;
    }

    private static Name split(Der.Element name, String text) {
        int from = name.tag() == HostNames.EMAIL ? text.lastIndexOf('@') + 1 : 0;
        String domain = name.tag() == HostNames.IP ? "" : text.substring(from).toLowerCase(Locale.ROOT);
        return new Name(name.tag(), name.content(), text.substring(0, from), domain);
    }

    private static boolean isDomain(String text) {
        return !text.startsWith(".")
                && !text.endsWith(".")
                && !text.contains("..")
                && text.chars().allMatch(letter -> letter > ' ' && letter <= '~');
    }

    /** A constraint with a leading dot leaves out the domain itself. */
    private static boolean within(Name name, Name base) {
        if (name.kind == HostNames.IP) return inNetwork(name.raw, base.raw);
        if (!base.mailbox.isEmpty()) return name.mailbox.equals(base.mailbox) && name.domain.equals(base.domain);
        return base.domain.isEmpty()
                || name.domain.equals(base.domain)
                || name.domain.endsWith(base.domain.startsWith(".") ? base.domain : "." + base.domain);
    }

    /** Whether a wildcard covers an excluded name, as {@code *.example.com} covers {@code a.example.com}. */
    private static boolean wildcardReaches(Name name, Name base) {
        return name.kind == HostNames.DNS
                && name.domain.equals("*." + base.domain.substring(base.domain.indexOf('.') + 1));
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
}
