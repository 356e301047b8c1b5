package io.binnacle.jsonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** JSON requests are parsed and rejected as by Go's protojson in etcd. */
class JsonRequestTest {

    @Test
    void numbersAreReadInAllTheirForms() throws Exception {
        for (String form : new String[] {"5", "\"5\"", "5.0", "50e-1", "\"0.5e1\"", "5e0", "\"5 x\""}) {
            assertThat(put("{\"lease\":" + form + "}").getLease()).as(form).isEqualTo(5);
        }
        for (String zero : new String[] {"0", "-0", "0.00", "0e5", "0e-5", "\"0\""}) {
            assertThat(put("{\"lease\":" + zero + "}")).as(zero).isEqualTo(PutRequest.getDefaultInstance());
        }
        assertThat(put("{\"lease\":\"-9223372036854775808\"}").getLease()).isEqualTo(Long.MIN_VALUE);
        for (String none : new String[] {
            "1.5", "\"x\"", "\"\"", "\" 5\"", "\"05\"", "1e99999999999", "10e-2", "9223372036854775808", "true", "[]"
        }) {
            String raw = none.equals("[]") ? "[" : none;
            refused("{\"lease\":" + none + "}", "proto: (line 1:10): invalid value for int64 field lease: " + raw);
        }
    }

    @Test
    void bytesAreBase64OfEitherAlphabet() throws Exception {
        assertThat(put("{\"key\":\"_-8=\"}").getKey().toByteArray()).isEqualTo(new byte[] {(byte) 0xff, (byte) 0xef});
        assertThat(put("{\"key\":\"/+8\"}").getKey().toByteArray()).isEqualTo(new byte[] {(byte) 0xff, (byte) 0xef});
        assertThat(put("{\"key\":\"Zm\\n9v\"}").getKey().toStringUtf8()).isEqualTo("foo");
        assertThat(put("{\"key\":\"Zm9\"}").getKey().toStringUtf8()).isEqualTo("fo");
        for (String none :
                new String[] {"!!!", "Z", "Zm9v=", "_+8=", "Zg=", "Zg==\\n", "Zg\\n\\n", "\\u00e9\\u00e9\\u00e9\\u00e9"
                }) {
            refused(
                    "{\"key\":\"" + none + "\"}",
                    "proto: (line 1:8): invalid value for bytes field key: \"" + none + "\"");
        }
    }

    @Test
    void fieldsHaveTwoNamesAndComeOnce() throws Exception {
        assertThat(put("{\"prev_kv\":true}")).isEqualTo(put("{\"prevKv\":true}"));
        assertThat(put("{\"PrevKv\":true,\"nope\":[{\"a\":[1,{}]}],\"key\":null}"))
                .isEqualTo(PutRequest.getDefaultInstance());
        refused("{\"prev_kv\":true,\n \"prevKv\":true}", "proto: (line 2:2): duplicate field \"prevKv\"");
        refused("{\"key\":null,\"key\":null}", "proto: (line 1:13): duplicate field \"key\"");
    }

    @Test
    void enumerationsAreNamesOrNumbersAndUnknownNamesAreNothing() throws Exception {
        assertThat(range("{\"sort_order\":\"DESCEND\",\"sortTarget\":3}"))
                .isEqualTo(RangeRequest.newBuilder()
                        .setSortOrder(RangeRequest.SortOrder.DESCEND)
                        .setSortTarget(RangeRequest.SortTarget.MOD)
                        .build());
        assertThat(range("{\"sort_order\":\"FOO\"}")).isEqualTo(RangeRequest.getDefaultInstance());
        assertThat(range("{\"sort_order\":9}").getSortOrderValue()).isEqualTo(9);
        assertThat(parse(
                        WatchRequest.getDefaultInstance(),
                        "{\"create_request\":{\"filters\":[\"NODELETE\",\"FOO\",0]}}"))
                .isEqualTo(parse(WatchRequest.getDefaultInstance(), "{\"createRequest\":{\"filters\":[1,\"NOPUT\"]}}"));
    }

    @Test
    void aChosenZeroIsKeptAndASecondChoiceRefused() throws Exception {
        TxnRequest txn = (TxnRequest) parse(TxnRequest.getDefaultInstance(), "{\"compare\":[{\"version\":\"0\"},{}]}");
        assertThat(txn.getCompare(0).getTargetUnionCase()).isEqualTo(Compare.TargetUnionCase.VERSION);
        assertThat(txn.getCompare(1)).isEqualTo(Compare.getDefaultInstance());
        assertThatThrownBy(() -> parse(
                        TxnRequest.getDefaultInstance(),
                        "{\"success\":[{\"request_put\":{\"key\":\"Zm9v\"},\"request_range\":{\"key\":\"Zm9v\"}}]}"))
                .hasMessage(
                        "proto: (line 1:43): error parsing \"request_range\", oneof etcdserverpb.RequestOp.request is"
                                + " already set");
    }

    @Test
    void listsHoldWhatTheyShould() throws Exception {
        assertThat(parse(
                        MemberAddRequest.getDefaultInstance(),
                        "{\"peerURLs\":[\"a\",\"\\u00e4\\ud83d\\ude00\\n\",\"\"]}"))
                .isEqualTo(MemberAddRequest.newBuilder()
                        .addPeerURLs("a")
                        .addPeerURLs("ä😀\n")
                        .addPeerURLs("")
                        .build());
        assertThatThrownBy(() -> parse(MemberAddRequest.getDefaultInstance(), "{\"peerURLs\":\"a\"}"))
                .hasMessage("proto: syntax error (line 1:13): unexpected token \"a\"");
        assertThatThrownBy(() -> parse(MemberAddRequest.getDefaultInstance(), "{\"peerURLs\":[\"a\",null]}"))
                .hasMessage("proto: (line 1:18): invalid value for string field peerURLs: null");
        assertThatThrownBy(() -> parse(TxnRequest.getDefaultInstance(), "{\"success\":[null]}"))
                .hasMessage("proto: syntax error (line 1:13): unexpected token null");
    }

    @Test
    void onlyAnObjectIsAMessage() {
        for (String none : new String[] {"null", "1", "\"x\"", "true"}) {
            refused(none, "proto: syntax error (line 1:1): unexpected token " + none);
        }
        refused("[1]", "proto: syntax error (line 1:1): unexpected token [");
    }

    @Test
    void textsMustBeUnicode() {
        refused(
                "{\"key\":\"\", \"\u00ff\":1}",
                StandardCharsets.ISO_8859_1,
                "proto: syntax error (line 1:12): invalid UTF-8 in string");
        refused(
                "{\"a\":\"\\ud800\",\"b\":\"xyz\"}",
                "proto: syntax error (line 1:6): invalid escape code \"\\\",\\\"b\\\":\" in string");
        refused("{\"a\":\"\\ud800\"}", "proto: unexpected EOF");
    }

    @Test
    void deepNestingNeedsNoStack() throws Exception {
        int levels = 3_000;
        String json = "{\"success\":[{\"request_txn\":".repeat(levels) + "{}" + "}]}".repeat(levels);
        Bytes message = JsonRequest.parse(TxnRequest.getDescriptor(), Bytes.utf8(json));
        int depth = 0;
        ProtoReader reader = new ProtoReader(message);
        while (reader.next() != 0) {
            reader.enter();
            depth++;
        }
        assertThat(depth).isEqualTo(2 * levels);
    }

    private static PutRequest put(String json) throws Exception {
        return (PutRequest) parse(PutRequest.getDefaultInstance(), json);
    }

    private static RangeRequest range(String json) throws Exception {
        return (RangeRequest) parse(RangeRequest.getDefaultInstance(), json);
    }

    private static Message parse(Message type, String json) throws Exception {
        Bytes message = JsonRequest.parse(type.getDescriptorForType(), Bytes.utf8(json));
        return type.newBuilderForType().mergeFrom(message.toByteArray()).build();
    }

    private static void refused(String json, String why) {
        refused(json, StandardCharsets.UTF_8, why);
    }

    private static void refused(String json, Charset charset, String why) {
        assertThatThrownBy(() -> JsonRequest.parse(PutRequest.getDescriptor(), Bytes.of(json.getBytes(charset))))
                .as(json)
                .isInstanceOf(BadJson.class)
                .hasMessage(why);
    }
}
