package io.binnacle.console.export;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class KeysJsonTest {
    /** As PowerShell saves it. */
    private static KeysJson.Contents read(String text) throws IOException {
        return KeysJson.read(
                new ByteArrayInputStream(("\uFEFF" + text.replace('\'', '"') + "\r\n").getBytes(UTF_16LE)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'header':{},'kvs':[{'key':'L2E=','version':1,'value':'MQ=='},{'key':'L2I='}],'count':2}",
                "{'kvs':[{'key':'L2E=','value':'MQ=='}]} {'header':{}} {'kvs':[{'key':'L2I='}]}",
                "[{'key':'L2E=','mod_revision':2,'value':'MQ=='},{'key':'L2I=','mod_revision':3}]",
                "{'key':'L2E=','value':'MQ=='} {'key':'L2I=','value':null}",
                "{'key':'/a','value':'1'} {'key':'/b','value':''}"
            })
    void whatJqLeavesOfEtcdctlsOutputHasTheSameKeys(String text) throws IOException {
        assertThat(read(text).pairs())
                .isEqualTo(Map.of(Bytes.utf8("/a"), Bytes.utf8("1"), Bytes.utf8("/b"), Bytes.EMPTY));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'kvs':[{'key':'L2E='}]} | --keys-only",
                "[{'key':'Zm9v','value':'YmFy'}] | Base64 or text",
                "[{'key':'/a','version':1,'value':'MQ=='}] | decode both",
                "[{'key':'L2E=','value':'1'}] | decode both",
                "[{'key':'/a','value':'1'},{'key':'/b'}] | a string in value"
            })
    void aFileInDoubtIsRefused(String text, String advice) {
        assertThatThrownBy(() -> read(text)).hasMessageContaining(advice);
    }

    @Test
    void aLeasedKeyAndALimitAreNamed() throws IOException {
        var file = read("{'kvs':[{'key':'L2E=','value':'MQ=='},{'key':'L2I=','lease':7}],'more':true}");
        assertThat(file.pairs()).containsOnlyKeys(Bytes.utf8("/a"));
        assertThat(file.warnings().toString()).contains("--limit", ": /b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"L2E=", "Zm9v", "test", "/config/"})
    void anExportedKeyThatLooksLikeBase64StaysAsItIs(String text) throws IOException {
        Bytes both = Bytes.utf8(text);
        assertThat(read(KeysJson.element(new KeyValue(both, 1, 1, 1, both, 0))).pairs())
                .isEqualTo(Map.of(both, both));
    }
}
