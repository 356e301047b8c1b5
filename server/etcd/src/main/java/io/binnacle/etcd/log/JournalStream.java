package io.binnacle.etcd.log;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends each line to systemd's journal as one native-protocol datagram with etcd's fields: the level's priority, the
 * caller's package and the program name. Lines the journal rejects go to standard error.
 */
record JournalStream(Logs.Journal journal) implements LineOutput {

    private static final String PROGRAM = "etcd";
    /** Extracts the level and caller from a line in either format. */
    private static final Pattern PARTS = Pattern.compile(
            "^(?:\\{\"level\":\"(?<level>\\w+)\".*?\"caller\":\"(?<caller>[^\"]*)\"|\\S+\t(?<word>\\w+)\t(?:\\w+"
                    + "\t)?(?<place>\\S+\\.java:\\d+)\t).*",
            Pattern.DOTALL);

    @Override
    public void write(byte[] line) {
        try {
            journal.send(datagram(line));
        } catch (IOException refused) {
            System.err.write(line, 0, line.length);
            System.err.flush();
        }
    }

    static byte[] datagram(byte[] message) {
        Matcher parts = PARTS.matcher(new String(message, StandardCharsets.UTF_8));
        boolean known = parts.matches();
        boolean json = known && parts.group("level") != null;
        String level = !known ? "info" : json ? parts.group("level") : parts.group("word");
        String caller = !known ? "" : json ? parts.group("caller") : parts.group("place");
        ByteArrayOutputStream out = new ByteArrayOutputStream(message.length + 128);
        field(out, "PRIORITY", priority(level).getBytes(StandardCharsets.UTF_8));
        field(out, "MESSAGE", message);
        field(
                out,
                "PACKAGE",
                (caller.contains("/") ? caller.substring(0, caller.lastIndexOf('/')) : ".")
                        .getBytes(StandardCharsets.UTF_8));
        field(out, "SYSLOG_IDENTIFIER", PROGRAM.getBytes(StandardCharsets.UTF_8));
        return out.toByteArray();
    }

    /** Maps a level to its syslog priority. */
    private static String priority(String level) {
        return switch (level) {
            case "debug" -> "7";
            case "info" -> "6";
            case "warn" -> "4";
            case "error" -> "3";
            default -> "2";
        };
    }

    /** Values with line breaks are preceded by their length instead of an equals sign. */
    private static void field(ByteArrayOutputStream out, String name, byte[] value) {
        out.writeBytes(name.getBytes(StandardCharsets.UTF_8));
        boolean lines = false;
        for (byte each : value) lines |= each == '\n';
        if (lines) {
            out.write('\n');
            out.writeBytes(ByteBuffer.allocate(Long.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(value.length)
                    .array());
        } else {
            out.write('=');
        }
        out.writeBytes(value);
        out.write('\n');
    }
}
