package io.binnacle.rpc.netty;

import io.binnacle.base.pem.HostNames;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that a client's certificate is valid for its source address, either directly or through a forward or reverse
 * DNS lookup. The methods are pure apart from those lookups.
 */
final class AddressCheck {

    private AddressCheck() {}

    /** Whether the check requires a DNS lookup. */
    static boolean needsLookup(X509Certificate own, InetAddress address) {
        return !HostNames.dnsNames(own).isEmpty() && !HostNames.addresses(own).contains(HostNames.text(address));
    }

    /** Returns etcd's error message, or an empty string if the check passes. Blocks on DNS if {@link #needsLookup}. */
    static String flaw(X509Certificate own, InetAddress address) {
        String host = HostNames.text(address);
        List<String> names = HostNames.dnsNames(own);
        List<String> addresses = HostNames.addresses(own);
        if (names.isEmpty() && addresses.isEmpty()) return "";
        if (addresses.contains(host)) return "";
        return names.isEmpty() ? HostNames.mismatch(own, host) : lookedUp(names, address, host);
    }

    private static String lookedUp(List<String> names, InetAddress address, String host) {
        String reverse = nameOf(address);
        if (names.stream().anyMatch(name -> leadsTo(name, reverse))) return "";
        String problem = reverse.isEmpty() ? " (lookup " + host + ": no such host)" : "";
        List<String> quoted = new ArrayList<>();
        for (String name : names) {
            quoted.add('"' + name + '"');
            if (name.startsWith("*.")) continue;
            try {
                if (List.of(InetAddress.getAllByName(name)).contains(address)) return "";
            } catch (UnknownHostException unknown) {
                problem = " (lookup " + name + ": no such host)";
            }
        }
        return "tls: \"" + host + "\" does not match any of DNSNames [" + String.join(" ", quoted) + "]" + problem;
    }

    private static boolean leadsTo(String name, String reverse) {
        return name.startsWith("*.") ? reverse.endsWith(name.substring(1)) : !reverse.isEmpty() && name.equals(reverse);
    }

    /** The reverse DNS name of an address, or an empty string. */
    private static String nameOf(InetAddress address) {
        try {
            String name = InetAddress.getByAddress(address.getAddress()).getCanonicalHostName();
            if (name.equals(address.getHostAddress())) return "";
            return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException(impossible); // 4 or 16 bytes
        }
    }
}
