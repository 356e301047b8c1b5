package io.binnacle.etcdctl;

import static io.binnacle.etcdctl.ScriptedMember.encoded;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@code make-mirror} between clusters with different request and response size limits. */
class MirrorCommandTest {
    private static final int KEYS = 20;
    private static final int VALUE_BYTES = 30_000;
    private static final ResponseHeader HEADER =
            ResponseHeader.newBuilder().setRevision(21).build();

    private final List<String> mirrored = Collections.synchronizedList(new ArrayList<>());
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private int firstValueBytes = VALUE_BYTES;

    private KeyValue pair(int number) {
        return KeyValue.newBuilder()
                .setKey(key(number))
                .setValue(ByteString.copyFrom(new byte[number == 0 ? firstValueBytes : VALUE_BYTES]))
                .setModRevision(22)
                .build();
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("k" + (char) ('a' + number));
    }

    /** A source that holds all keys, changes them all in one transaction, and reports later revisions as compacted. */
    private List<RpcMethod> source() {
        return List.of(
                ScriptedMember.unary("KV", "Range", (call, message) -> {
                    RangeRequest request = RangeRequest.parseFrom(message.toByteArray());
                    RangeResponse.Builder reply = RangeResponse.newBuilder().setHeader(HEADER);
                    for (int number = 0; number < KEYS && request.getLimit() > 0; number++) {
                        if (ByteString.unsignedLexicographicalComparator().compare(key(number), request.getKey()) < 0) {
                            continue;
                        }
                        if (reply.getKvsCount() < request.getLimit()) {
                            reply.addKvs(pair(number));
                        } else {
                            reply.setMore(true);
                        }
                    }
                    call.reply(encoded(reply));
                }),
                ScriptedMember.watch((call, _) -> {
                    WatchResponse.Builder events = WatchResponse.newBuilder().setHeader(HEADER);
                    for (int number = 0; number < KEYS; number++) {
                        events.addEvents(Event.newBuilder().setKv(pair(number)));
                    }
                    call.send(
                            encoded(WatchResponse.newBuilder().setHeader(HEADER).setCreated(true)));
                    call.send(encoded(events));
                    call.send(encoded(WatchResponse.newBuilder()
                            .setHeader(HEADER)
                            .setCanceled(true)
                            .setCompactRevision(30)));
                }));
    }

    /** A destination with the given limits on request size and operations per transaction. */
    private List<RpcMethod> target(int bytesMax, int opsMax) {
        return List.of(
                ScriptedMember.unary("KV", "Put", (call, message) -> {
                    if (refused(call, message.length() > bytesMax, "etcdserver: request is too large")) return;
                    mirrored.add("put "
                            + PutRequest.parseFrom(message.toByteArray())
                                    .getKey()
                                    .toStringUtf8());
                    call.reply(Bytes.EMPTY);
                }),
                ScriptedMember.unary("KV", "Txn", (call, message) -> {
                    TxnRequest request = TxnRequest.parseFrom(message.toByteArray());
                    if (refused(
                                    call,
                                    request.getSuccessCount() > opsMax,
                                    "etcdserver: too many operations in txn request")
                            || refused(call, message.length() > bytesMax, "etcdserver: request is too large")) {
                        return;
                    }
                    request.getSuccessList()
                            .forEach(op -> mirrored.add(
                                    "txn " + op.getRequestPut().getKey().toStringUtf8()));
                    call.reply(Bytes.EMPTY);
                }));
    }

    private static boolean refused(Call call, boolean yes, String why) {
        if (yes) call.finish(new Status(Code.INVALID_ARGUMENT, why));
        return yes;
    }

    private int mirror(int bytesMax, int opsMax, String... flags) throws Exception {
        try (ScriptedMember from = new ScriptedMember(source());
                ScriptedMember to = new ScriptedMember(target(bytesMax, opsMax))) {
            List<String> line = new ArrayList<>(
                    List.of("make-mirror", "--endpoints=" + from.address(), "--dest-insecure-transport", to.address()));
            line.addAll(Arrays.asList(flags));
            return Etcdctl.run(line, ScriptedMember.console(Path.of(""), said));
        }
    }

    private static List<String> all(String how) throws IOException {
        List<String> all = new ArrayList<>();
        for (int number = 0; number < KEYS; number++) {
            all.add(how + " " + key(number).toStringUtf8());
        }
        return all;
    }

    @Test
    void pagesAndTransactionsGetAsSmallAsBothSidesWantThem() throws Exception {
        mirror(4 * VALUE_BYTES, 7, "--max-recv-bytes=" + 25 * VALUE_BYTES, "--max-request-bytes=" + 20 * VALUE_BYTES);

        List<String> expected = all("put");
        expected.addAll(all("txn"));
        assertThat(mirrored).isEqualTo(expected);
        assertThat(said.toString(StandardCharsets.UTF_8))
                .endsWith("Error: etcdserver: mvcc: required revision has been compacted\n");
    }

    @Test
    void aPageThatIsLongerThanWhatMayBeReceivedIsAskedForInParts() throws Exception {
        mirror(2 * VALUE_BYTES, 128, "--max-recv-bytes=" + 3 * VALUE_BYTES, "--max-request-bytes=" + 2 * VALUE_BYTES);

        assertThat(mirrored).startsWith(all("put").toArray(String[]::new));
    }

    @Test
    void aKeyThatIsTooLargeForTheDestinationIsNamed() throws Exception {
        assertThat(mirror(VALUE_BYTES, 128)).isEqualTo(1);

        assertThat(mirrored).isEmpty();
        assertThat(said.toString(StandardCharsets.UTF_8))
                .contains("bytes of \"ka\": raise --max-request-bytes")
                .endsWith("Error: etcdserver: request is too large\n");
    }

    @Test
    void aRaisedRequestLimitAppliesToTheDestination() throws Exception {
        firstValueBytes = 3_000_000;
        mirror(8 << 20, 128);
        assertThat(mirrored).as("with the default limit").isEmpty();

        mirror(8 << 20, 128, "--max-request-bytes=" + (8 << 20));

        assertThat(mirrored).hasSize(2 * KEYS).contains("put ka", "txn ka");
    }
}
