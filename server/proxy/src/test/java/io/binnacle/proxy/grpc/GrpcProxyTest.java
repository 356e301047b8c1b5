package io.binnacle.proxy.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.base.Code;
import io.binnacle.client.Call;
import io.binnacle.client.Status;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests individual calls through the proxy. */
@Timeout(60)
@Tag("slow")
class GrpcProxyTest {

    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    private final History history = new History();
    private final FakeMember member = new FakeMember(history, 1);
    private final ProxyUnderTest proxy = new ProxyUnderTest(member);

    GrpcProxyTest() throws IOException {}

    @AfterEach
    void close() {
        proxy.close();
        member.close();
    }

    private static Call call(
            ProxyUnderTest proxy, String method, MessageLite.Builder request, Map<String, String> metadata)
            throws InterruptedException {
        Call call = proxy.client()
                .start("/etcdserverpb." + method, metadata, System.nanoTime() + TimeUnit.SECONDS.toNanos(20));
        call.send(request.build().toByteArray(), true);
        return call;
    }

    private static long read(ProxyUnderTest proxy, boolean serializable, Map<String, String> metadata)
            throws Exception {
        var request = RangeRequest.newBuilder().setKey(KEY).setSerializable(serializable);
        byte[] reply = call(proxy, "KV/Range", request, metadata).take();
        assertThat(reply).isNotNull();
        return RangeResponse.parseFrom(reply).getHeader().getRevision();
    }

    @Test
    void refusalsKeepTheirCodeAndText() throws Exception {
        Call refused =
                call(proxy, "KV/DeleteRange", DeleteRangeRequest.newBuilder().setKey(KEY), Map.of());

        assertThat(refused.take()).isNull();
        assertThat(refused.status()).isEqualTo(new Status(Code.PERMISSION_DENIED, "etcdserver: permission denied ü"));
    }

    @Test
    void aSerializableReadIsAnsweredFromWhatIsKeptUntilSomethingIsWrittenThroughTheProxy() throws Exception {
        long first = read(proxy, false, Map.of());
        history.put("k", KEY);

        assertThat(read(proxy, true, Map.of())).isEqualTo(first);
        assertThat(read(proxy, true, Map.of("token", "t")))
                .as("a user's own read")
                .isEqualTo(history.revision());
        assertThat(read(proxy, true, Map.of())).as("which nobody else is given").isEqualTo(first);
        assertThat(member.reads()).isEqualTo(2);

        assertThat(call(proxy, "KV/Put", PutRequest.newBuilder().setKey(KEY), Map.of())
                        .take())
                .isNotNull();
        assertThat(read(proxy, true, Map.of())).isEqualTo(history.revision());
        assertThat(proxy.proxy().cache().hits()).isEqualTo(2);
    }

    @Test
    void anotherMemberAnswersForOneThatIsGone() throws Exception {
        try (FakeMember gone = new FakeMember(history, 2);
                ProxyUnderTest ofTwo = new ProxyUnderTest(gone, member)) {
            while (gone.reads() == 0 || member.reads() == 0) read(ofTwo, false, Map.of());
            gone.stop();
            for (int at = 0; at < 10; at++) {
                assertThat(read(ofTwo, false, Map.of())).isEqualTo(history.revision());
            }
        }
    }

    @Test
    void aMessageThatMembersWouldNotBeSentIsRefused() throws Exception {
        Call refused = call(
                proxy,
                "KV/Put",
                PutRequest.newBuilder().setKey(KEY).setValue(ByteString.copyFrom(new byte[1 << 20])),
                Map.of());

        assertThat(refused.take()).isNull();
        assertThat(refused.status())
                .isEqualTo(new Status(
                        Code.RESOURCE_EXHAUSTED, "trying to send message larger than max (1048583 vs. 1048576)"));
    }

    @Test
    void theProxyIsTheOnlyMemberWhereItIsAdvertised() throws Exception {
        ProxySettings settings = new ProxySettings("", "host", "10.0.0.1:23790", "", 0, 0, false, "");
        try (ProxyUnderTest advertised = new ProxyUnderTest(settings, member)) {
            byte[] reply = call(advertised, "Cluster/MemberList", MemberListRequest.newBuilder(), Map.of())
                    .take();

            assertThat(reply).isNotNull();
            MemberListResponse members = MemberListResponse.parseFrom(reply);
            assertThat(members.getMembersList()).hasSize(1);
            assertThat(members.getMembers(0).getName()).isEqualTo("host");
            assertThat(members.getMembers(0).getClientURLsList()).containsExactly("10.0.0.1:23790");
        }
    }
}
