package io.binnacle.jsonapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmResponse;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.ResponseOp;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Responses are encoded as by etcd's gateway, however they are chunked. */
class JsonAnswerTest {

    @Test
    void zerosAreLeftOutAndPresentMessagesStay() {
        is(RangeResponse.newBuilder(), "{}");
        is(
                RangeResponse.newBuilder()
                        .setHeader(ResponseHeader.getDefaultInstance())
                        .setCount(3)
                        .setMore(true),
                "{\"header\":{},\"more\":true,\"count\":\"3\"}");
        is(
                TxnResponse.newBuilder()
                        .setSucceeded(true)
                        .addResponses(ResponseOp.newBuilder()
                                .setResponseTxn(TxnResponse.newBuilder()
                                        .setHeader(ResponseHeader.getDefaultInstance())
                                        .addResponses(ResponseOp.getDefaultInstance())))
                        .addResponses(ResponseOp.newBuilder()
                                .setResponseRange(RangeResponse.newBuilder().setCount(1))),
                "{\"succeeded\":true,\"responses\":[{\"response_txn\":{\"header\":{},\"responses\":[{}]}},"
                        + "{\"response_range\":{\"count\":\"1\"}}]}");
    }

    @Test
    void longNumbersAreQuotedAndShortOnesAreNot() {
        is(
                HashKVResponse.newBuilder()
                        .setHash(-1)
                        .setCompactRevision(-1)
                        .setHeader(ResponseHeader.newBuilder().setClusterId(-1)),
                "{\"header\":{\"cluster_id\":\"18446744073709551615\"},"
                        + "\"hash\":4294967295,\"compact_revision\":\"-1\"}");
    }

    @Test
    void bytesAreBase64WithPadding() {
        RangeResponse.Builder kvs = RangeResponse.newBuilder();
        for (String value : new String[] {"", "a", "ab", "abc", "\u00ff\u00ef"}) {
            kvs.addKvs(KeyValue.newBuilder().setKey(ByteString.copyFrom(value, StandardCharsets.ISO_8859_1)));
        }
        is(kvs, "{\"kvs\":[{},{\"key\":\"YQ==\"},{\"key\":\"YWI=\"},{\"key\":\"YWJj\"},{\"key\":\"/+8=\"}]}");
        is(
                LeaseTimeToLiveResponse.newBuilder().addKeys(ByteString.EMPTY).addKeys(ByteString.copyFromUtf8("a")),
                "{\"keys\":[\"\",\"YQ==\"]}");
    }

    @Test
    void textsAreEscapedAndEnumerationsNamed() {
        is(
                StatusResponse.newBuilder()
                        .setVersion("a\"\\\n\u0001<\u00e4😀")
                        .addErrors("")
                        .addErrors("x"),
                "{\"version\":\"a\\\"\\\\\\n\\u0001<\u00e4😀\",\"errors\":[\"\",\"x\"]}");
        is(
                AlarmResponse.newBuilder()
                        .addAlarms(AlarmMember.newBuilder().setAlarm(AlarmType.CORRUPT))
                        .addAlarms(AlarmMember.newBuilder().setAlarmValue(77)),
                "{\"alarms\":[{\"alarm\":\"CORRUPT\"},{\"alarm\":77}]}");
    }

    @Test
    void inStreamsWhatLooksLikeHtmlIsEscaped() {
        JsonOutput out = new JsonOutput(true);
        write(StatusResponse.newBuilder().setVersion("<&>").build(), 100, out);
        assertThat(out.take().toUtf8()).isEqualTo("{\"version\":\"\\u003c\\u0026\\u003e\"}");
    }

    private static void is(Message.Builder given, String json) {
        Message answer = given.build();
        int length = Math.max(1, answer.getSerializedSize());
        for (int piece = 1; piece <= length; piece++) {
            JsonOutput out = new JsonOutput(false);
            write(answer, piece, out);
            assertThat(out.take().toUtf8()).as("in pieces of %d", piece).isEqualTo(json);
            JsonOutput measure = out.measuring();
            write(answer, piece, measure);
            assertThat(measure.measuredBytes()).isEqualTo(Bytes.utf8(json).length());
        }
    }

    private static void write(Message answer, int piece, JsonOutput out) {
        JsonAnswer writer = new JsonAnswer(AnswerShape.of(answer.getDescriptorForType()), out);
        Bytes bytes = Bytes.of(answer.toByteArray());
        for (int at = 0; at < bytes.length(); at += piece) {
            writer.add(bytes.slice(at, Math.min(bytes.length(), at + piece)));
        }
        writer.end();
    }
}
