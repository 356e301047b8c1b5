package io.binnacle.base.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The writer's bytes are those of Go's encoder. */
class JsonWriterTest {

    private final StringBuilder buffer = new StringBuilder();
    private final JsonWriter json = new JsonWriter(buffer);

    @Test
    void stringsAndNamesAreEscapedAsInGo() {
        json.field("<", "a\"\\\n\r\t\b\f\u0001>&\u2028é😀\udc80z");

        assertThat(buffer)
                .hasToString("\"\\u003c\":\"a\\\"\\\\\\n\\r\\t\\b\\f\\u0001\\u003e\\u0026\\u2028é😀\\ufffdz\"");
    }

    @Test
    void aLogLineKeepsMarkupAndMayBeSpaced() {
        json.withoutHtmlEscapes()
                .spaced()
                .open('{')
                .field("a", "<&>\n")
                .field("b", Arrays.asList(1, null, true, List.of()))
                .close('}');

        assertThat(buffer).hasToString("{\"a\": \"<&>\\n\", \"b\": [1, null, true, []]}");
    }

    @Test
    void commasSurviveADrainedBuffer() {
        json.open('[').value(1);
        buffer.setLength(0);
        json.open('{').close('}').value("x").close(']');

        assertThat(buffer).hasToString(",{},\"x\"]");
    }

    @Test
    void objectsNestAndMerge() {
        JsonObject inner = new JsonObject().unsigned("id", -1);
        JsonObject outer = new JsonObject()
                .fieldsOf("{}")
                .fieldsOf(inner.toString())
                .fieldsOf("{}")
                .list("all", List.of(inner, new JsonObject()))
                .list("none", null);

        assertThat(outer)
                .hasToString("{\"id\":18446744073709551615,\"all\":[{\"id\":18446744073709551615},{}],\"none\":null}");
    }
}
