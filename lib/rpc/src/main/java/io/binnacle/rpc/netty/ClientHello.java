package io.binnacle.rpc.netty;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a TLS ClientHello (RFC 8446 §4.1.2) that are reported when the handshake is rejected.
 *
 * @param legacyVersion for example 0x303 for TLS 1.2
 * @param versions from the supported versions extension; empty if it is absent
 * @param suites the cipher suite numbers
 * @param protocols the ALPN protocols
 * @param serverName the requested server name; empty if not sent
 */
record ClientHello(
        int legacyVersion, List<Integer> versions, List<Integer> suites, List<String> protocols, String serverName) {

    /** Placeholder for a hello that could not be parsed. */
    static final ClientHello NONE = new ClientHello(0, List.of(), List.of(), List.of(), "");

    private static final int HELLO = 1;
    private static final int HEAD_BYTES = 4;
    private static final int RANDOM_BYTES = 32;
    private static final int SERVER_NAME = 0;
    private static final int ALPN = 16;
    private static final int SUPPORTED_VERSIONS = 43;
    private static final int TLS10 = 0x301;
    private static final int TLS12 = 0x303;

    ClientHello {
        versions = List.copyOf(versions);
        suites = List.copyOf(suites);
        protocols = List.copyOf(protocols);
    }

    /**
     * Parses a handshake message. Returns null if it is not a ClientHello or is malformed, which the TLS library will
     * report.
     */
    static @Nullable ClientHello read(ByteBuf message) {
        try {
            if (message.readableBytes() < HEAD_BYTES || message.readUnsignedByte() != HELLO) return null;
            ByteBuf body = message.readSlice(message.readUnsignedMedium());
            int legacy = body.readUnsignedShort();
            body.skipBytes(RANDOM_BYTES);
            body.skipBytes(body.readUnsignedByte()); // session
            List<Integer> suites = numbers(body.readSlice(body.readUnsignedShort()));
            body.skipBytes(body.readUnsignedByte()); // compression
            List<Integer> versions = List.of();
            List<String> protocols = List.of();
            String serverName = "";
            ByteBuf extensions = body.isReadable() ? body.readSlice(body.readUnsignedShort()) : body;
            while (extensions.isReadable()) {
                int type = extensions.readUnsignedShort();
                ByteBuf value = extensions.readSlice(extensions.readUnsignedShort());
                switch (type) {
                    case SERVER_NAME -> serverName = name(value);
                    case ALPN -> protocols = protocols(value.readSlice(value.readUnsignedShort()));
                    case SUPPORTED_VERSIONS -> versions = numbers(value.readSlice(value.readUnsignedByte()));
                    default -> {} // not reported
                }
            }
            return new ClientHello(legacy, versions, suites, protocols, serverName);
        } catch (IndexOutOfBoundsException cutShort) {
            return null;
        }
    }

    private static List<Integer> numbers(ByteBuf from) {
        List<Integer> numbers = new ArrayList<>();
        while (from.isReadable()) numbers.add(from.readUnsignedShort());
        return numbers;
    }

    private static List<String> protocols(ByteBuf from) {
        List<String> names = new ArrayList<>();
        while (from.isReadable()) {
            names.add(from.readCharSequence(from.readUnsignedByte(), StandardCharsets.ISO_8859_1)
                    .toString());
        }
        return names;
    }

    private static String name(ByteBuf from) {
        ByteBuf list = from.readSlice(from.readUnsignedShort());
        list.skipBytes(1); // name type; only one is defined
        String name = list.readCharSequence(list.readUnsignedShort(), StandardCharsets.US_ASCII)
                .toString();
        return name.endsWith(".") ? "" : name;
    }

    /** The versions offered, as Go prints them. */
    String offeredVersions() {
        List<Integer> offered = versions;
        if (offered.isEmpty()) {
            offered = new ArrayList<>();
            for (int version = Math.min(legacyVersion, TLS12); version >= TLS10; version--) offered.add(version);
        }
        return hex(offered);
    }

    /** The suites offered, as Go prints them. */
    String offeredSuites() {
        return hex(suites);
    }

    /** The protocols offered, as Go prints them. */
    String offeredProtocols() {
        return protocols.stream().map(name -> '"' + name + '"').collect(Collectors.joining(" ", "[", "]"));
    }

    private static String hex(List<Integer> numbers) {
        return numbers.stream().map(Integer::toHexString).collect(Collectors.joining(" ", "[", "]"));
    }
}
