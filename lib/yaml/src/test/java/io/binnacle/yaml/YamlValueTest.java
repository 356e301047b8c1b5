package io.binnacle.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class YamlValueTest {
    @Test
    void aWrittenDocumentParsesToTheSameValues() throws IOException {
        YamlValue original = YamlValue.parse("""
            strings: {a: "yes", b: "010", c: "", d: "x: y", e: "two\\nlines", f: "# no comment", "on": "end:", g: é}
            others: {a: yes, b: 010, c: null, d: 1.5, e: {}, f: [], g: 8589934592}
            list: ["a,b", 1, {deep: [true]}]
            """);

        assertThat(YamlValue.parse(YamlValue.document(original.fields()))).isEqualTo(original);
    }

    @Test
    void aRadixWithoutDigitsIsText() throws IOException {
        assertThat(YamlValue.parse("[0o, 0x, 0b, 0o17]").elements())
                .extracting(YamlValue::text)
                .containsExactly("0o", "0x", "0b", "15");
    }
}
