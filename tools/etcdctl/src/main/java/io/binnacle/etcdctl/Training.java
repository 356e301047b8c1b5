package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Release;
import io.binnacle.client.TrainingServer;
import io.binnacle.client.TrainingTls;
import io.binnacle.client.dns.NameCache;
import io.binnacle.command.Console;
import io.binnacle.command.NativeLine;
import io.binnacle.command.Output;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;

/**
 * The training run for the class cache. Exercises the most common commands against a stub server in every output
 * format, plus the error paths, so that everything they need is loaded and run once.
 */
public final class Training {
    private static final ResponseHeader HEADER = ResponseHeader.newBuilder()
            .setClusterId(1)
            .setMemberId(2)
            .setRevision(3)
            .setRaftTerm(4)
            .build();
    private static final KeyValue PAIR = KeyValue.newBuilder()
            .setKey(ByteString.copyFromUtf8("key"))
            .setValue(ByteString.copyFromUtf8("value"))
            .setCreateRevision(2)
            .setModRevision(3)
            .setVersion(2)
            .build();
    private static final RangeResponse RANGE = RangeResponse.newBuilder()
            .setHeader(HEADER)
            .addKvs(PAIR)
            .setCount(1)
            .build();
    private static final List<String> FORMS = List.of("simple", "json", "fields", "protobuf", "table");
    private static final String TRANSACTION = "mod(\"key\") > \"0\"\n\nput key value\n\nget key\n\n";

    private Training() {}

    /**
     * Runs the training commands. The first argument is a scratch directory, which is created if missing and is not
     * cleaned up.
     */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        NameCache.disable();
        try (TrainingServer server = new TrainingServer()) {
            for (String form : FORMS) {
                keyCommands(server, form);
                clusterCommands(server, form);
            }
            helpAndErrors(server);
        }
        overTls(TrainingTls.make(Path.of(arguments[0])));
        Interrupts.ended(0); // as every command does
    }

    private static void keyCommands(TrainingServer server, String form) {
        Message put = PutResponse.newBuilder().setHeader(HEADER).setPrevKv(PAIR).build();
        Message deleted = DeleteRangeResponse.newBuilder()
                .setHeader(HEADER)
                .setDeleted(1)
                .addPrevKvs(PAIR)
                .build();
        Message txn =
                TxnResponse.newBuilder().setHeader(HEADER).setSucceeded(true).build();
        run(server, RANGE, "", "get", "key", "--prefix", "-w", form);
        run(server, put, "", "put", "key", "value", "-w", form);
        run(server, deleted, "", "del", "key", "-w", form);
        run(server, txn, TRANSACTION, "txn", "-w", form);
    }

    private static void clusterCommands(TrainingServer server, String form) {
        Message status = StatusResponse.newBuilder()
                .setHeader(HEADER)
                .setVersion(Release.ETCD)
                .setDbSize(1 << 20)
                .setDbSizeInUse(1 << 19)
                .build();
        Message members = MemberListResponse.newBuilder()
                .setHeader(HEADER)
                .addMembers(Member.newBuilder().setID(2).setName("default").addPeerURLs("http://localhost:2380"))
                .build();
        run(server, status, "", "endpoint", "status", "-w", form);
        run(server, RangeResponse.newBuilder().setHeader(HEADER).build(), "", "endpoint", "health", "-w", form);
        run(server, members, "", "member", "list", "-w", form);
    }

    private static void helpAndErrors(TrainingServer server) {
        Message none = RangeResponse.getDefaultInstance();
        run(server, none, "", "version");
        run(server, none, "", "--help");
        run(server, none, "", "get", "--help");
        run(server, none, "", "get", "--no-such-flag");
        run(server, none, "", "get", "a", "--endpoints=127.0.0.1:1", "--command-timeout=100ms");
    }

    private static void overTls(TrainingTls tls) throws IOException, GeneralSecurityException {
        try (TrainingServer server = new TrainingServer(tls.listen())) {
            server.answer(RANGE.toByteArray());
            run(
                    Map.of(
                            "ETCDCTL_ENDPOINTS",
                            "https://localhost:" + server.port(),
                            "ETCDCTL_CACERT",
                            tls.authority().toString(),
                            "ETCDCTL_CERT",
                            tls.certificate().toString(),
                            "ETCDCTL_KEY",
                            tls.key().toString()),
                    "",
                    "get",
                    "key");
        }
    }

    private static void run(TrainingServer server, Message reply, String input, String... words) {
        server.answer(reply.toByteArray());
        run(Map.of("ETCDCTL_ENDPOINTS", server.address()), input, words);
    }

    private static void run(Map<String, String> environment, String input, String... words) {
        Output nowhere = new Output(OutputStream.nullOutputStream());
        Etcdctl.run(
                NativeLine.of(words),
                new Console(
                        environment,
                        Path.of(""),
                        new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                        nowhere,
                        nowhere,
                        false));
    }
}
