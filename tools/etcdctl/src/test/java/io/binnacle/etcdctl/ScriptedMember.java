package io.binnacle.etcdctl;

import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.base.Bytes;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.client.etcd.Credentials;
import io.binnacle.client.etcd.TlsSettings;
import io.binnacle.command.Console;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import io.binnacle.rpc.netty.RpcConfig;
import io.binnacle.rpc.netty.TestServer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A member with scripted responses, and a client connected to it. */
final class ScriptedMember implements AutoCloseable {

    private final TestServer server = new TestServer();
    final Client client;

    interface Answer {
        void to(Call call, Bytes message) throws IOException;
    }

    ScriptedMember(List<RpcMethod> methods) throws Exception {
        this(methods, Credentials.NOBODY);
    }

    ScriptedMember(List<RpcMethod> methods, Credentials who) throws Exception {
        server.serve(RpcConfig.defaults().withReceiveBytesMax(8 << 20), methods.toArray(RpcMethod[]::new));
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
        client = Connector.connect(config, console(Path.of(""), OutputStream.nullOutputStream()));
    }

    /** A console without variables or input, which prints both of its streams to one. */
    static Console console(Path directory, OutputStream printed) {
        return Console.detached(Map.of(), directory, printed);
    }

    String address() {
        return "127.0.0.1:" + server.port();
    }

    static Bytes encoded(MessageLite.Builder message) {
        return Bytes.of(message.build().toByteArray());
    }

    /** Hands out a new token for each login, and counts them. */
    static RpcMethod login(AtomicInteger logins) {
        return unary("Auth", "Authenticate", (call, _) -> {
            call.reply(encoded(AuthenticateResponse.newBuilder().setToken("t" + logins.incrementAndGet())));
        });
    }

    static RpcMethod watch(Answer answer) {
        return method("Watch", "Watch", CallKind.BIDI, answer);
    }

    static RpcMethod unary(String service, String method, Answer answer) {
        return method(service, method, CallKind.UNARY, answer);
    }

    static RpcMethod method(String service, String method, CallKind kind, Answer answer) {
        return new RpcMethod("etcdserverpb." + service, method, kind, call -> {
            if (kind != CallKind.UNARY) call.request(1);
            return new CallReceiver() {
                @Override
                public void message(Bytes message) {
                    try {
                        answer.to(call, message);
                    } catch (IOException malformed) {
                        throw new AssertionError(malformed);
                    }
                }

                @Override
                public void cancelled(Status why) {}
            };
        });
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}
