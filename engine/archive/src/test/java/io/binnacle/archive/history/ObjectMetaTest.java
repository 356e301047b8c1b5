package io.binnacle.archive.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ObjectMetaTest {
    @Test
    void anObjectInCborShowsItsUid() {
        // A letter from "a" on begins a text, and is its length.
        String cbor = "\u00d9\u00d9\u00f7\u00a3" + "japiVersionbv1" + "dkindaK" + "hmetadata\u00a1cuidau";
        assertThat(ObjectMeta.read(Bytes.of(cbor.getBytes(StandardCharsets.ISO_8859_1))))
                .isEqualTo(new ObjectMeta("u", List.of(), null));
    }

    @Test
    void anUnreadableValueIsOpaqueIfItsKeyOrItsWrappingIsKubernetes() {
        assertThat(ObjectMeta.isOpaque(Bytes.utf8("text"), true)).isTrue();
        assertThat(ObjectMeta.isOpaque(Bytes.utf8("\0k8s cut"), false)).isTrue();
        assertThat(ObjectMeta.isOpaque(Bytes.utf8("k8s:enc:kms:v2:a:"), false)).isTrue();
        assertThat(ObjectMeta.isOpaque(Bytes.utf8("text"), false)).isFalse();
        assertThat(ObjectMeta.isOpaque(Bytes.utf8("{}"), true)).isFalse();
    }
}
