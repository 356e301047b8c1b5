package io.binnacle.member.service;

import io.binnacle.member.apply.Refusal;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.BooleanSupplier;

/**
 * A caller that waits for a password to be hashed or compared.
 *
 * @param host where the call comes from; calls from one host share its turns
 * @param waits whether the answer is still of use; for any thread
 * @param refused told, on any thread, if the work will not be done because too many wait
 */
record PasswordAsker(String host, BooleanSupplier waits, Runnable refused) {

    /** What the networks of one owner have in common at least, of an IPv6 address. */
    private static final int NETWORK_BYTES = 8;

    /** The client of a call, which is refused with it. */
    static PasswordAsker of(UnaryCall call) {
        long deadline = call.deadlineNanos();
        return new PasswordAsker(
                hostOf(call.remoteAddress()),
                () -> call.wanted()
                        && (deadline == Long.MAX_VALUE || deadline - call.loop().nanoTime() > 0),
                () -> call.loop().execute(() -> Services.refuse(call, Refusal.TOO_MANY_REQUESTS)));
    }

    /** The host of an address with a port. Of IPv6 it is the network: who has one address there has them all. */
    static String hostOf(String address) {
        if (!address.startsWith("[")) return address.substring(0, Math.max(0, address.lastIndexOf(':')));
        String host = address.substring(1, address.indexOf(']'));
        int zone = host.indexOf('%');
        byte[] bytes =
                InetAddress.ofLiteral(zone < 0 ? host : host.substring(0, zone)).getAddress();
        return HexFormat.of().formatHex(Arrays.copyOf(bytes, NETWORK_BYTES));
    }
}
