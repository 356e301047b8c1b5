package io.binnacle.base.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import org.junit.jupiter.api.Test;

/** Documents are parsed into trees, and invalid input is reported as by Go's {@code json.Unmarshal}. */
class JsonTest {

    @Test
    void aMemberIsRead() throws BadJson {
        Json member =
                Json.parse(Bytes.utf8(" {\"id\":18446744073709551615,\"peerURLs\":[\"http://a:1\",\"http://b:2\"],"
                        + "\"isLearner\":true,\"name\":\"m\\u00e9\\n" + "\",\"x\":null} "));

        assertThat(member.kind()).isEqualTo(Json.Kind.OBJECT);
        assertThat(member.get("id").text()).isEqualTo("18446744073709551615");
        assertThat(member.get("id").whole())
                .as("more than a signed number holds")
                .isNull();
        assertThat(member.get("peerURLs").texts()).containsExactly("http://a:1", "http://b:2");
        assertThat(member.get("isLearner").isTrue()).isTrue();
        assertThat(member.get("name").text()).isEqualTo("mé\n");
        assertThat(member.get("x").kind()).isEqualTo(Json.Kind.NULL);
        assertThat(member.fields().keySet()).containsExactly("id", "peerURLs", "isLearner", "name", "x");
    }

    @Test
    void whatIsNotThereIsAbsentAndHasNothingInIt() throws BadJson {
        Json absent = Json.parse(Bytes.utf8("[1, -5, 2.5]")).get("a").get("b");

        assertThat(absent.kind()).isEqualTo(Json.Kind.ABSENT);
        assertThat(absent.text()).isEmpty();
        assertThat(absent.texts()).isEmpty();
        assertThat(absent.isTrue()).isFalse();
        assertThat(absent.whole()).isNull();
    }

    @Test
    void numbersAreWholeAsTheyAreWritten() throws BadJson {
        assertThat(Json.parse(Bytes.utf8("[0, -5, 2.5, 1e3, \"7\"]")).elements())
                .extracting(Json::whole)
                .containsExactly(0L, -5L, null, null, null);
    }

    @Test
    void whatIsNoJsonIsRefusedInGosWords() {
        refused("", "unexpected end of JSON input");
        refused("  ", "unexpected end of JSON input");
        refused("{\"a\":", "unexpected end of JSON input");
        refused("{a}", "invalid character 'a' looking for beginning of object key string");
        refused(" {} x", "invalid character 'x' after top-level value");
        refused("1 2", "invalid character '2' after top-level value");
        refused("[".repeat(100_000), "exceeded max depth");
        refused("[".repeat(100) + "]".repeat(100), "exceeded max depth");
    }

    private static void refused(String text, String why) {
        assertThatThrownBy(() -> Json.parse(Bytes.utf8(text)))
                .as(text.substring(0, Math.min(20, text.length())))
                .isInstanceOf(BadJson.class)
                .hasMessageContaining(why);
    }
}
