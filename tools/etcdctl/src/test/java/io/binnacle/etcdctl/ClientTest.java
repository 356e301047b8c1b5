package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.base.Bytes;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.command.Console;
import io.binnacle.command.Output;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.rpc.netty.RpcServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which calls are retried when a member rejects them. */
class ClientTest {
    private static final Status OLD = new Status(Code.INVALID_ARGUMENT, "etcdserver: revision of auth store is old");

    private final ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger calls = new AtomicInteger();
    private volatile Status refusal = OLD;
    private RpcLoops loops;
    private RpcServer server;

    /** Starts a member that rejects the first two calls. */
    @BeforeEach
    void start() throws Exception {
        loops = RpcLoops.start(1, "member", failures::add);
        RpcMethod put = new RpcMethod("etcdserverpb.KV", "Put", CallKind.UNARY, this::answer);
        RpcMethod range = new RpcMethod("etcdserverpb.KV", "Range", CallKind.UNARY, this::answer);
        server = RpcServer.builder(loops)
                .methods(List.of(put, range))
                .bind(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
        server.serve();
    }

    @AfterEach
    void stop() {
        server.close();
        loops.close();
        assertThat(failures).isEmpty();
    }

    private CallReceiver answer(Call call) {
        return new CallReceiver() {
            @Override
            public void message(Bytes message) {
                if (calls.incrementAndGet() <= 2) {
                    call.finish(refusal);
                } else {
                    call.reply(Bytes.of(new byte[0])); // the default instance of any message
                }
            }

            @Override
            public void cancelled(Status why) {}
        };
    }

    private void put(Credentials who) throws Exception {
        call(who, Rpc.put(), PutRequest.getDefaultInstance());
    }

    private <Q extends MessageLite> void call(Credentials who, Method<Q, ?> method, Q request) throws Exception {
        Output err = new Output(new ByteArrayOutputStream());
        ClientConfig config = new ClientConfig(
                List.of("127.0.0.1:" + server.port()),
                new TlsSettings(false, "", "", "", false),
                who,
                TimeUnit.SECONDS.toNanos(2),
                TimeUnit.SECONDS.toNanos(2),
                TimeUnit.SECONDS.toNanos(6),
                0,
                0,
                ClientConfig::thread);
        Console console = new Console(Map.of(), Path.of(""), new ByteArrayInputStream(new byte[0]), err, err, false);
        try (Client client = Connector.connect(config, console, new JsonLog(err, "etcd-client"))) {
            client.unary(method, request, TimeUnit.SECONDS.toNanos(10));
        }
    }

    @Test
    void whoIsKnownByACertificateAsksAgain() throws Exception {
        put(Credentials.NOBODY);

        assertThat(calls).hasValue(3);
    }

    @Test
    void aTokenGivenReadyCannotBeRenewed() {
        assertThatThrownBy(() -> put(new Credentials("token", "", "")))
                .hasMessageContaining("revision of auth store is old");

        assertThat(calls).hasValue(1);
    }

    @Test
    void whatChangesNothingIsAskedAgainWhenTheLeaderChanged() throws Exception {
        refusal = new Status(Code.UNAVAILABLE, "etcdserver: leader changed");

        call(Credentials.NOBODY, Rpc.range(), RangeRequest.getDefaultInstance());

        assertThat(calls).hasValue(3);
    }

    @Test
    void aPutIsNotAskedAgainWhenTheLeaderChanged() {
        refusal = new Status(Code.UNAVAILABLE, "etcdserver: leader changed");

        assertThatThrownBy(() -> put(Credentials.NOBODY)).hasMessageContaining("leader changed");

        assertThat(calls).hasValue(1);
    }
}
