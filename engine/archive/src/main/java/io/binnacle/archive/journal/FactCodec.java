package io.binnacle.archive.journal;

import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.format.Sha256;
import io.binnacle.base.Bytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A fact as a letter and its fields in order. */
final class FactCodec {
    private static final int TEXT_CHARS_MAX = 2000;

    /** So many characters always fit one stored text. */
    private static final int PIECE_CHARS = 0xffff / 3;

    private FactCodec() {}

    static void write(Fact fact, DataOutput out) throws IOException {
        switch (fact) {
            case Item item -> writeItem(item, out);
            case Fact.Seen seen -> writeSeen(seen, out);
            case Fact.Began began -> {
                out.writeByte('T');
                numbers(out, began.timeline(), began.clusterId(), began.parent(), began.parentRevision());
                text(out, began.reason());
                numbers(out, nanos(began.time()));
            }
            case Fact.Configured configured -> writeSettings(configured, out);
            case Fact.Digest digest -> {
                out.writeByte('D');
                out.writeBoolean(digest.ofBase());
                numbers(out, digest.revision());
                out.writeShort(digest.blinded().length());
                out.write(digest.blinded().toByteArray());
            }
            case Fact.Verified verified -> {
                out.writeByte('V');
                out.writeUTF(verified.base().path());
                numbers(out, verified.revision(), nanos(verified.time()));
                text(out, verified.failure());
            }
            case Fact.Restored(long timeline, long revision, long newRevision, long clusterId, Instant time) -> {
                out.writeByte('R');
                numbers(out, timeline, revision, newRevision, clusterId, nanos(time));
            }
            case Fact.Pinned pin -> {
                out.writeByte('P');
                numbers(out, pin.id());
                out.writeUTF(pin.base().path());
                numbers(out, pin.revision(), nanos(pin.expires()));
            }
            case Fact.Pruned pruned -> {
                out.writeByte('X');
                numbers(out, pruned.id());
                out.writeInt(pruned.names().size());
                for (ObjectName name : pruned.names()) out.writeUTF(name.path());
            }
        }
    }

    /**
     * Settings are stored as the beginning of timeline 0, since a reader takes an unknown letter for damage. They are
     * never cut: the number of the parent says how many further pieces of their text follow.
     */
    private static void writeSettings(Fact.Configured configured, DataOutput out) throws IOException {
        StringJoiner words = new StringJoiner(" ");
        new TreeMap<>(configured.values()).forEach((name, value) -> words.add(name + "=" + value));
        String text = words.toString();
        int further = text.length() / PIECE_CHARS;
        out.writeByte('T');
        numbers(out, 0, 0, further, configured.serial());
        for (int piece = 0; piece <= further; piece++) {
            out.writeUTF(text.substring(piece * PIECE_CHARS, Math.min(text.length(), (piece + 1) * PIECE_CHARS)));
            if (piece == 0) numbers(out, nanos(Instant.EPOCH));
        }
    }

    private static Fact undisguised(Fact.Began began, DataInput in) throws IOException {
        if (began.timeline() != 0) return began;
        StringBuilder text = new StringBuilder(began.reason());
        for (long left = began.parent(); left > 0; left--) text.append(in.readUTF());
        Map<String, String> values = new HashMap<>();
        for (String word : text.toString().split(" ", -1)) {
            int sign = word.indexOf('=');
            if (sign > 0) values.put(word.substring(0, sign), word.substring(sign + 1));
        }
        return new Fact.Configured(began.parentRevision(), Map.copyOf(values));
    }

    private static void writeItem(Item item, DataOutput out) throws IOException {
        out.writeByte('O');
        numbers(out, item.timeline());
        out.writeUTF(item.path());
        numbers(out, item.storedBytes(), item.rawBytes());
        writeHash(item.sha256(), out);
        text(out, item.keyId());
        text(out, item.writer());
        numbers(out, item.events(), item.firstNanos(), item.lastNanos());
    }

    private static void writeSeen(Fact.Seen seen, DataOutput out) throws IOException {
        out.writeByte('S');
        numbers(out, seen.timeline(), seen.revision(), nanos(seen.time()));
        out.writeInt(seen.granted().size());
        for (Map.Entry<Long, Long> lease : seen.granted().entrySet()) numbers(out, lease.getKey(), lease.getValue());
        out.writeInt(seen.ended().size());
        for (long lease : seen.ended()) out.writeLong(lease);
        out.writeBoolean(seen.allLeases());
        numbers(
                out,
                seen.compactRevision(),
                switch (seen.users()) {
                    case Users.Untold() -> 0;
                    case Users.Stored(long revision) -> revision;
                    case Users.Live(long revision) -> -revision;
                });
        LiveHash hash = seen.hash();
        out.writeBoolean(hash != null);
        if (hash != null) numbers(out, hash.revision(), hash.compactRevision(), hash.hash());
    }

    static void writeHash(@Nullable Sha256 hash, DataOutput out) throws IOException {
        out.writeBoolean(hash != null);
        if (hash != null) out.write(hash.encoded().toByteArray());
    }

    private static void numbers(DataOutput out, long... numbers) throws IOException {
        for (long number : numbers) out.writeLong(number);
    }

    private static void text(DataOutput out, String text) throws IOException {
        out.writeUTF(text.substring(0, Math.min(text.length(), TEXT_CHARS_MAX)));
    }

    private static long nanos(Instant time) {
        return ChronoUnit.NANOS.between(Instant.EPOCH, time);
    }

    /** Runs before the checksum is known, so it trusts no count to size a collection. */
    static Fact read(DataInput in) throws IOException {
        return switch (in.readByte()) {
            case 'O' ->
                new Item(
                        in.readLong(),
                        name(in),
                        in.readLong(),
                        in.readLong(),
                        readHash(in),
                        in.readUTF(),
                        in.readUTF(),
                        in.readLong(),
                        in.readLong(),
                        in.readLong());
            case 'S' ->
                new Fact.Seen(
                        in.readLong(),
                        in.readLong(),
                        time(in),
                        granted(in),
                        ended(in),
                        in.readBoolean(),
                        in.readLong(),
                        users(in.readLong()),
                        in.readBoolean() ? new LiveHash(in.readLong(), in.readLong(), in.readLong()) : null);
            case 'T' ->
                undisguised(
                        new Fact.Began(
                                in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readUTF(), time(in)),
                        in);
            case 'D' -> new Fact.Digest(in.readBoolean(), in.readLong(), bytes(in, in.readUnsignedShort()));
            case 'V' -> new Fact.Verified(name(in), in.readLong(), time(in), verdict(in.readUTF()));
            case 'R' -> new Fact.Restored(in.readLong(), in.readLong(), in.readLong(), in.readLong(), time(in));
            case 'P' -> new Fact.Pinned(in.readLong(), name(in), in.readLong(), time(in));
            case 'X' -> new Fact.Pruned(in.readLong(), names(in));
            default -> throw new StreamCorruptedException("unknown kind of fact");
        };
    }

    private static Users users(long stored) {
        return Users.of(Math.abs(stored), stored > 0);
    }

    private static Verdict verdict(String stored) {
        if (stored.isEmpty()) return new Verdict.Passed();
        return stored.startsWith(Verdict.Disputed.HEADING)
                ? new Verdict.Disputed(stored.substring(Verdict.Disputed.HEADING.length()))
                : new Verdict.Failed(stored);
    }

    static @Nullable Sha256 readHash(DataInput in) throws IOException {
        return in.readBoolean() ? Sha256.decode(bytes(in, Sha256.BYTES)) : null;
    }

    private static Bytes bytes(DataInput in, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return Bytes.of(bytes);
    }

    private static Instant time(DataInput in) throws IOException {
        return Instant.EPOCH.plusNanos(in.readLong());
    }

    private static ObjectName name(DataInput in) throws IOException {
        ObjectName name = ObjectName.parse(in.readUTF());
        if (name == null) throw new StreamCorruptedException("invalid object name");
        return name;
    }

    private static List<ObjectName> names(DataInput in) throws IOException {
        List<ObjectName> names = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) names.add(name(in));
        return List.copyOf(names);
    }

    private static Map<Long, Long> granted(DataInput in) throws IOException {
        Map<Long, Long> granted = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) granted.put(in.readLong(), in.readLong());
        return Map.copyOf(granted);
    }

    private static Set<Long> ended(DataInput in) throws IOException {
        List<Long> ended = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) ended.add(in.readLong());
        return Set.copyOf(ended);
    }
}
