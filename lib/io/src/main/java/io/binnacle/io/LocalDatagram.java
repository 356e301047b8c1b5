package io.binnacle.io;

import java.io.IOException;
import java.util.Locale;

/**
 * Sends datagrams to local ({@code AF_UNIX}) sockets, as used by init systems and journals. Linux only. Thread-safe.
 */
public final class LocalDatagram {

    private LocalDatagram() {}

    /**
     * Sends one message.
     *
     * @param address the socket path; a leading {@code @} denotes an abstract name
     * @throws IOException with Go's error message if there is no listener or the message is not accepted
     */
    public static void send(String address, byte[] message) throws IOException {
        if (!Platform.hasNativeCalls()) {
            throw new IOException("dial unixgram " + address + ": no native calls on this system");
        }
        try {
            NativeCalls.sendDatagram(address, message);
        } catch (IOException refused) {
            String text = String.valueOf(refused.getMessage());
            int reason = text.lastIndexOf(": ") + 2; // C capitalizes the reason; Go does not
            throw new IOException(
                    text.substring(0, reason) + text.substring(reason).toLowerCase(Locale.ROOT), refused);
        }
    }
}
