package io.binnacle.kubernetes;

import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import java.util.HexFormat;
import java.util.function.Consumer;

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
