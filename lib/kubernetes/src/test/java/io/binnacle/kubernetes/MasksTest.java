package io.binnacle.kubernetes;

import static io.binnacle.kubernetes.Values.decode;
import static io.binnacle.kubernetes.Values.json;
import static io.binnacle.kubernetes.Values.protobuf;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MasksTest {
    /** It is also Base64. */
    private static final String WORD = "hunter22";

    private static final String SECRET = """
        {"apiVersion":"v1","kind":"Secret","type":"Opaque","data":{"password":"hunter22","user":"root"},\
        "metadata":{"name":"db","annotations":{"any.example/copy":"hunter22","meta.helm.sh/release-name":"shop"}}}\
        """;
    private static final String QUOTED = "\"" + SECRET.replace("\"", "\\\"") + "\"";
    private static final String WRAPPER = """
        {"apiVersion":"x/v1","kind":"Bundle","metadata":{"annotations":{"applied":%s}},"spec":{"items":[%s]}}\
        """;

    @Test
    void aSecretKeepsItsNamesAndLosesItsValues() {
        assertThat(decode(protobuf(SECRET)).text(View.YAML)).isEqualTo("""
            apiVersion: v1
            data:
              password: (hidden)
              user: (hidden)
            kind: Secret
            metadata:
              annotations:
                any.example/copy: (hidden)
                meta.helm.sh/release-name: shop
              name: db
              resourceVersion: "7"
            type: Opaque
            """);
    }

    @Test
    void aSecretIsMaskedWhereverItStands() {
        Bytes whole = protobuf(SECRET);
        List<Decoded> hiding = List.of(
                decode(whole),
                decode(whole.slice(0, whole.length() - 1)),
                json(SECRET),
                json(SECRET + "}"),
                json("[" + SECRET + "]"),
                json(WRAPPER.formatted(QUOTED, "")),
                json(WRAPPER.formatted("\"\"", SECRET)),
                json(WRAPPER.formatted("\"kind: Secret\\nstringData:\\n  a: hunter22\"", "")),
                json("kind: Secret\ndata:\n  a: " + WORD),
                decode(Values.envelope("v2", "Secret", Values.message(out -> out.unlessEmpty(9, WORD)))),
                decode("/registry/secrets/shop/db", Bytes.utf8(SECRET.replace("Secret", "Other"))),
                json("{\"users\":[{\"dbPassword\":\"hunter22\"}]}"),
                json("[\"-----BEGIN EC PRIVATE KEY-----hunter22\"]"),
                json("redis://:hunter22@db.example"),
                json("app:hunter22@tcp(db:3306)/shop"),
                json("Server=db;Uid=app;Pwd=hunter22"),
                json("<db><password>hunter22</password></db>"),
                json("[{\"name\":\"DB_PASSWORD\",\"value\":\"hunter22\"}]"),
                json("- name: DB_PASSWORD\n  value: hunter22"),
                json("{\"Authorization\":\"Bearer hunter22\"}"),
                json("{\"plugins\":{\"key-auth\":{\"key\":\"hunter22\"}}}"),
                json("users:\n- user:\n    client-key-data: hunter22"),
                decode("/app/db/pass", Bytes.utf8(WORD)),
                decode("/app/db/credentials", Bytes.utf8(WORD)),
                json("host=db password=hunter22"),
                decode("/app/db/password", Bytes.utf8(WORD)),
                decode("/app/api_key", Bytes.utf8("[\"hunter22\"]")),
                json("{\"password\":{\"value\":\"hunter22\"}}"),
                decode("/app/secrets/db", Bytes.utf8(WORD)));
        Decoded other = json(WRAPPER.formatted("\"\"", "1"));
        for (Decoded each : hiding) {
            String shown = each.text(View.YAML)
                    + each.text(View.JSON)
                    + each.searchText()
                    + each.tree()
                    + each.note()
                    + Synopsis.of(other, each)
                    + Synopsis.of(each, other)
                    + Diff.of(each, other, View.YAML).unified()
                    + Diff.of(other, each, View.YAML).unified();
            assertThat(shown).contains("(hidden").doesNotContain(WORD, "hunter", "68 75 6e");
            assertThat(each.isMasked()).isTrue();
            assertThat(each.revealed().isMasked()).isFalse();
            assertThat(each.revealed().searchText()).contains(WORD);
        }
    }

    @Test
    void aReferenceToASecretAndANamespaceCalledSecretsAreNoSecrets() {
        String reference = "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"name\":\"tls\"}";
        String quoted = "\"{\\\"metadata\\\":{},\\\"ref\\\":{\\\"kind\\\":\\\"Secret\\\"}}\"";
        assertThat(json(WRAPPER.formatted(quoted, reference)).isMasked()).isFalse();
        assertThat(decode("/registry/pods/secrets/web", protobuf(Values.POD)).isMasked())
                .isFalse();
    }

    @Test
    void aDiffSaysWhichSecretChangedButNotHow() {
        Decoded before = decode(protobuf(SECRET));
        Decoded after = decode(protobuf(SECRET.replace("root", "toor")));
        assertThat(Diff.of(before, after, View.YAML).unified())
                .contains("   password: (hidden)\n-  user: (hidden)\n+  user: (hidden, changed)\n");
        assertThat(Synopsis.of(before, after)).isEqualTo("data.user changed");
        assertThat(Diff.of(before.revealed(), after.revealed(), View.YAML).unified())
                .contains("-  user: root\n+  user: toor\n");
        assertThat(Diff.of(decode("/a/secrets/b", Bytes.utf8("1")), decode("/a/secrets/b", Bytes.utf8("2")), View.YAML)
                        .unified())
                .isEqualTo("@@ -1,1 +1,1 @@\n-(hidden)\n+(hidden, changed)\n");
    }

    @Test
    void aUrlWithAPortAndASettingAboutPasswordsAreNoSecrets() {
        assertThat(json("{\"bypass\":1,\"proxy_pass\":\"a\",\"allow_credential\":true,\"key-auth\":{}}")
                        .isMasked())
                .isFalse();
        assertThat(json("{\"url\":\"https://db.example:8443/a@b\",\"password_length\":8}")
                        .isMasked())
                .isFalse();
    }
}
