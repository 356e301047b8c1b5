package io.binnacle.base.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Complete values are found wherever the input is split, and invalid JSON is reported as in Go. */
class JsonValuesTest {
    private static final String END = new JsonValues.End().toString();

    @Test
    void valuesAreFoundWhereverThePiecesAreCut() {
        String text = " {\"a\":[1,-2.5e+3,true,\"x\\u00e9\\\"}\"],\"b\":{}}{} [ ] \"s\" 12\nnull ";
        List<String> whole =
                List.of("{\"a\":[1,-2.5e+3,true,\"x\\u00e9\\\"}\"],\"b\":{}}", "{}", "[ ]", "\"s\"", "12", "null", END);

        for (int size = 1; size <= text.length(); size++) {
            assertThat(all(text, size)).as("pieces of %d", size).isEqualTo(whole);
        }
    }

    @Test
    void whatIsNoJsonIsToldInGosWords() {
        refused("{", "unexpected EOF");
        refused("tru", "unexpected EOF");
        refused("-", "unexpected EOF");
        refused("key=Zm9v", "invalid character 'k' looking for beginning of value");
        refused("not json", "invalid character 'o' in literal null (expecting 'u')");
        refused("{a", "invalid character 'a' looking for beginning of object key string");
        refused("{\"a\",", "invalid character ',' after object key");
        refused("{\"a\":1 2", "invalid character '2' after object key:value pair");
        refused("{\"a\":1,}", "invalid character '}' looking for beginning of object key string");
        refused("[1 2", "invalid character '2' after array element");
        refused("[1,]", "invalid character ']' looking for beginning of value");
        refused("\"a\n", "invalid character '\\n' in string literal");
        refused("\"\\x", "invalid character 'x' in string escape code");
        refused("\"\\u12g", "invalid character 'g' in \\u hexadecimal character escape");
        refused("-a", "invalid character 'a' in numeric literal");
        refused("1.a", "invalid character 'a' after decimal point in numeric literal");
        refused("1e'", "invalid character '\\'' in exponent of numeric literal");
        refused("1e+\"", "invalid character '\"' in exponent of numeric literal");
        refused("\u0001", "invalid character '\\x01' looking for beginning of value");
        refused("[".repeat(10_001), "invalid character '[' exceeded max depth");
        assertThat(all("{} x", 1)).containsExactly("{}", "invalid character 'x' looking for beginning of value");
        assertThat(all("01", 1)).containsExactly("0", "1", END);
    }

    private static void refused(String text, String why) {
        assertThat(all(text, 3)).as(text).containsExactly(why);
    }

    @Test
    void aValueThatIsTooLongEndsIt() {
        JsonValues values = new JsonValues(10);
        values.feed(Bytes.utf8("{} \"" + "x".repeat(50)));

        assertThat(values.next()).isEqualTo(new JsonValues.Value(Bytes.utf8("{}")));
        assertThat(values.next()).isInstanceOf(JsonValues.TooLong.class);
    }

    private static List<String> all(String text, int size) {
        JsonValues values = new JsonValues(1 << 20);
        List<String> found = new ArrayList<>();
        Bytes rest = Bytes.utf8(text);
        while (true) {
            switch (values.next()) {
                case JsonValues.Value(Bytes json) -> found.add(json.toUtf8());
                case JsonValues.Unfinished unused -> {
                    Bytes piece = rest.slice(0, Math.min(rest.length(), size));
                    rest = rest.slice(piece.length(), rest.length());
                    values.feed(piece);
                    if (piece.isEmpty()) values.ended();
                }
                case JsonValues.Next last -> {
                    found.add(last instanceof JsonValues.Broken(String reason) ? reason : last.toString());
                    return found;
                }
            }
        }
    }
}
