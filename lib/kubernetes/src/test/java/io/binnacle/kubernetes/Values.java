package io.binnacle.kubernetes;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;

/** Makes stored values. */
final class Values {
    static final Decoder DECODER = new Decoder(KubernetesPrefixes.USUAL, EncryptionConfig.EMPTY);

    static final String POD = """
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"web","namespace":"shop","uid":"u1",
         "creationTimestamp":"2026-05-04T03:00:00Z","deletionTimestamp":"2026-05-04T04:00:30Z",
         "deletionGracePeriodSeconds":30,"labels":{"a10":"yes","a2":""},
         "ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"web-1","uid":"u0","controller":true}],
         "managedFields":[{"manager":"kubelet","operation":"Update","fieldsV1":{"f:status":{}}}]},
         "spec":{"containers":[{"name":"web","image":"web:1","securityContext":{"runAsUser":0},
          "resources":{"limits":{"memory":"1Gi"}},"livenessProbe":{"httpGet":{"port":"http"}},
          "readinessProbe":{"tcpSocket":{"port":80}}}]},"status":{}}
        """;

    private Values() {}

    static Decoded decode(Bytes value) {
        return decode("/some/key", value);
    }

    static Decoded decode(String key, Bytes value) {
        return DECODER.decode(Bytes.utf8(key), value, 7);
    }

    static Decoded json(String json) {
        return decode(Bytes.utf8(json));
    }

    static Bytes protobuf(String json) {
        return Encoder.encode((Node.Mapping) json(json).revealed().tree());
    }

    /** As Kubernetes 1.38 compresses an object. */
    static Bytes compressed(Bytes plain) {
        return deflated(plain.length(), deflate(plain));
    }

    static Bytes deflated(long statedLength, Bytes stream) {
        return frame(1, message(out -> {
            out.varint(statedLength);
            out.raw(stream);
        }));
    }

    static Bytes deflate(Bytes plain) {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
        deflater.setInput(plain.toByteArray());
        deflater.finish();
        byte[] stream = new byte[2 * plain.length() + 64];
        int length = deflater.deflate(stream);
        deflater.end();
        return Bytes.of(stream, 0, length);
    }

    static Bytes frame(int algorithm, Bytes body) {
        byte[] head = {0, 'k', '8', 's', (byte) algorithm};
        CRC32C crc = new CRC32C();
        crc.update(head);
        crc.update(body.toByteArray());
        return Bytes.of(ByteBuffer.allocate(9 + body.length())
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(head)
                .putInt((int) crc.getValue())
                .put(body.toByteArray())
                .array());
    }

    static Bytes hex(String digits) {
        return Bytes.of(HexFormat.of().parseHex(digits.replace(" ", "")));
    }

    static Bytes message(Consumer<ProtoWriter> fields) {
        ProtoWriter out = new ProtoWriter(64);
        fields.accept(out);
        return out.take();
    }

    static Bytes envelope(String apiVersion, String kind, Bytes object) {
        return message(out -> {
            out.raw(ProtobufReader.MAGIC);
            out.bytesField(1, message(type -> {
                type.unlessEmpty(1, apiVersion);
                type.unlessEmpty(2, kind);
            }));
            out.bytesField(2, object);
        });
    }
}
