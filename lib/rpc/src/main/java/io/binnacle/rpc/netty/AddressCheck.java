package io.binnacle.rpc.netty;

import io.binnacle.base.url.IpLiterals;
import io.binnacle.base.url.Lookups;
import io.binnacle.tls.HostNames;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks that a client's certificate is valid for its source address: it lists the address, a name of the address, or
 * a name that resolves to the address. Never blocks. Thread-safe.
 *
 * @param addresses finds the addresses of a name
 * @param names finds the names of an address
 */
record AddressCheck(Lookups<String, InetAddress> addresses, Lookups<InetAddress, String> names) {

    /**
     * Gives etcd's error message, or an empty string if the check passes. All lookups run at once, and the first match
     * decides. The future never fails, and may complete on any thread.
     */
    CompletableFuture<String> flaw(X509Certificate own, InetAddress address) {
        String host = IpLiterals.format(address);
        List<String> claimed = HostNames.dnsNames(own);
        List<String> listed = HostNames.addresses(own);
        if (listed.contains(host)) return CompletableFuture.completedFuture("");
        if (claimed.isEmpty()) {
            return CompletableFuture.completedFuture(listed.isEmpty() ? "" : HostNames.mismatch(own, host));
        }
        CompletableFuture<String> flaw = new CompletableFuture<>();
        List<CompletableFuture<String>> failures = new ArrayList<>();
        failures.add(search(names, address, name -> claimed.stream().anyMatch(each -> covers(each, name)), flaw));
        for (String name : claimed) {
            if (!flaw.isDone() && !name.startsWith("*.")) failures.add(search(addresses, name, address::equals, flaw));
        }
        var unused = CompletableFuture.allOf(failures.toArray(CompletableFuture[]::new))
                .thenRun(() -> flaw.complete(mismatch(host, claimed, failures)));
        return flaw;
    }

    /** Passes the check if the lookup finds a match. Gives the lookup's error, if any. */
    private static <K, V> CompletableFuture<String> search(
            Lookups<K, V> lookups, K key, Predicate<V> matches, CompletableFuture<String> flaw) {
        return lookups.find(key).thenApply(found -> {
            if (found.values().stream().anyMatch(matches)) flaw.complete("");
            return found.failure();
        });
    }

    /** As in etcd, a wildcard stands for any number of labels. */
    private static boolean covers(String claimed, String name) {
        return claimed.startsWith("*.") ? name.endsWith(claimed.substring(1)) : name.equals(claimed);
    }

    private static String mismatch(String host, List<String> claimed, List<CompletableFuture<String>> failures) {
        String last = "";
        for (CompletableFuture<String> failure : failures) {
            if (!failure.join().isEmpty()) last = " (" + failure.join() + ")";
        }
        return "tls: \"" + host + "\" does not match any of DNSNames "
                + claimed.stream().collect(Collectors.joining("\" \"", "[\"", "\"]")) + last;
    }
}
