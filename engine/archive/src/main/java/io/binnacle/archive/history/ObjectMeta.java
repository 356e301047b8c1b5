package io.binnacle.archive.history;

import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.kubernetes.Compression;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.kubernetes.Metadata;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a stored Kubernetes object says about its life.
 *
 * @param uid its id, or empty
 * @param owners the ids in its {@code ownerReferences}
 * @param deletionRequested when it was marked for deletion, by the API server's clock; null if it was not
 */
public record ObjectMeta(
        String uid, List<String> owners, @Nullable Instant deletionRequested) {
    private static final Bytes PROTOBUF = Bytes.utf8("k8s\0");
    private static final Bytes JSON = Bytes.utf8("{");
    private static final Bytes CBOR = Bytes.of(new byte[] {(byte) 0xd9, (byte) 0xd9, (byte) 0xf7});
    private static final Bytes ENCRYPTED = Bytes.utf8("k8s:enc:");
    private static final Decoder KEYLESS = new Decoder(KubernetesPrefixes.USUAL, EncryptionConfig.EMPTY);

    private static final int ENVELOPE_OBJECT = 2;
    private static final int OBJECT_METADATA = 1;
    private static final int UID = 5 << 3 | Wire.BYTES;
    private static final int DELETION_TIMESTAMP = 9 << 3 | Wire.BYTES;
    private static final int DELETION_GRACE_SECONDS = 10 << 3 | Wire.VARINT;
    private static final int OWNER = 13 << 3 | Wire.BYTES;
    private static final int OWNER_UID = 4;
    private static final int TIME_SECONDS = 1 << 3 | Wire.VARINT;

    /** Reads protobuf, JSON and CBOR, compressed or not. Returns null for any other value, such as an encrypted one. */
    public static @Nullable ObjectMeta read(Bytes stored) {
        Bytes value = Compression.unwrapIfReadable(stored);
        try {
            if (value.startsWith(CBOR)) return of(KEYLESS.decode(Bytes.EMPTY, value, 0));
            if (value.startsWith(JSON)) return ofJson(Json.parse(value).get("metadata"));
            if (!value.startsWith(PROTOBUF)) return null;
            Bytes envelope = value.slice(PROTOBUF.length(), value.length());
            return ofProtobuf(field(field(envelope, ENVELOPE_OBJECT), OBJECT_METADATA));
        } catch (BadJson | ProtoFormatException | DateTimeException | ArithmeticException malformed) {
            return null; // any client may have written any bytes
        }
    }

    /** Null unless the value is an object. */
    public static @Nullable ObjectMeta of(Decoded value) {
        Metadata object = value.metadata();
        if (object == null) return null;
        return new ObjectMeta(
                object.uid(), object.owners().stream().map(Metadata.Owner::uid).toList(), object.deletionRequested());
    }

    /** Whether the value is an object that is marked for deletion. */
    public static boolean isTerminating(Bytes value) {
        ObjectMeta meta = read(value);
        return meta != null && meta.deletionRequested != null;
    }

    /** Whether a value is wrapped as only an API server does it, whatever its key. */
    public static boolean isWrapped(Bytes value) {
        return value.startsWith(ENCRYPTED) || Compression.isFramed(value);
    }

    /** Whether a value may be an object, but does not show its uid, its owners and its mark. */
    public static boolean isOpaque(Bytes value, boolean hasKubernetesKey) {
        return (hasKubernetesKey || isWrapped(value)) && read(value) == null;
    }

    private static ObjectMeta ofJson(Json metadata) {
        Json deadline = metadata.get("deletionTimestamp");
        long graceSeconds = Objects.requireNonNullElse(
                metadata.get("deletionGracePeriodSeconds").whole(), 0L);
        return new ObjectMeta(
                metadata.get("uid").text(),
                metadata.get("ownerReferences").elements().stream()
                        .map(owner -> owner.get("uid").text())
                        .toList(),
                deadline.kind() == Json.Kind.STRING
                        ? Instant.parse(deadline.text()).minusSeconds(graceSeconds)
                        : null);
    }

    private static ObjectMeta ofProtobuf(Bytes metadata) {
        String uid = "";
        List<String> owners = new ArrayList<>();
        Instant deadline = null;
        long graceSeconds = 0;
        ProtoReader reader = new ProtoReader(metadata);
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case UID -> uid = reader.utf8();
                case DELETION_TIMESTAMP -> deadline = time(reader.bytes());
                case DELETION_GRACE_SECONDS -> graceSeconds = reader.varint();
                case OWNER -> owners.add(field(reader.bytes(), OWNER_UID).toUtf8());
                default -> reader.skip(tag);
            }
        }
        return new ObjectMeta(uid, List.copyOf(owners), deadline == null ? null : deadline.minusSeconds(graceSeconds));
    }

    private static @Nullable Instant time(Bytes message) {
        ProtoReader reader = new ProtoReader(message);
        return reader.next() == TIME_SECONDS ? Instant.ofEpochSecond(reader.varint()) : null;
    }

    private static Bytes field(Bytes message, int number) {
        ProtoReader reader = new ProtoReader(message);
        for (int tag; (tag = reader.next()) != 0; reader.skip(tag)) {
            if (tag == Wire.tag(number, Wire.BYTES)) return reader.bytes();
        }
        return Bytes.EMPTY;
    }
}
