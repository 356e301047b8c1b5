package io.binnacle.member.state.credentials;

import io.binnacle.base.url.IpLiterals;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.BooleanSupplier;

/**
 * A caller waiting for a password to be hashed or verified.
 *
 * @param host the caller's host; calls from one host share its turn in the queue
 * @param requestBytes the size of the request that is held while the job waits
 * @param waits whether the result is still needed; must be thread-safe
 * @param refused called, on any thread, if the job is rejected because the queue is full
 */
public record PasswordAsker(String host, int requestBytes, BooleanSupplier waits, Runnable refused) {

    /** The length of the IPv6 prefix assumed to belong to a single owner. */
    private static final int NETWORK_BYTES = 8;

    /**
     * The host part of an address with a port. For IPv6 this is the network prefix, since a client with one address in
     * it can use them all.
     */
    public static String hostOf(String address) {
        if (!address.startsWith("[")) return address.substring(0, Math.max(0, address.lastIndexOf(':')));
        String host = address.substring(1, address.indexOf(']'));
        int zone = host.indexOf('%');
        byte[] bytes =
                IpLiterals.parse(zone < 0 ? host : host.substring(0, zone)).getAddress();
        return HexFormat.of().formatHex(Arrays.copyOf(bytes, NETWORK_BYTES));
    }
}
