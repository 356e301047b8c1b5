package io.binnacle.io;

import java.io.IOException;
import java.util.Locale;

/**
 * Datagrams to local sockets ({@code AF_UNIX}), as init systems and journals take them. Linux only; safe for all
 * threads.
 */
public final class LocalDatagram {

    private LocalDatagram() {}

    /**
     * Sends one message.
     *
     * @param address the socket's path; {@code @} at its beginning stands for an abstract name
     * @throws IOException with Go's text if nobody listens there, or does not take it
     */
    public static void send(String address, byte[] message) throws IOException {
        try {
            NativeFiles.sendDatagram(address, message);
        } catch (IOException refused) {
            String text = String.valueOf(refused.getMessage());
            int reason = text.lastIndexOf(": ") + 2; // C writes the reason with a capital, Go does not
            throw new IOException(
                    text.substring(0, reason) + text.substring(reason).toLowerCase(Locale.ROOT), refused);
        }
    }
}
