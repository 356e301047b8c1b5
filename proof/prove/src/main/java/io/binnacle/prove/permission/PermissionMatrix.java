package io.binnacle.prove.permission;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AuthDisableRequest;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.client.Methods;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.permission.Requests.Request;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import io.binnacle.prove.wire.RawCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends every request to a fresh member as every kind of caller (anonymous, with invalid tokens, users with various
 * permissions, an administrator), and then with authentication disabled. Two servers' results can be compared line by
 * line. Not thread-safe.
 */
public final class PermissionMatrix {
    private static final Duration ANSWER_MAX = Duration.ofSeconds(15);
    /** A stream with no response after this long is considered silent. */
    private static final Duration SILENT_AFTER = Duration.ofMillis(400);

    private final String address;
    private final Map<String, String> answers = new LinkedHashMap<>();

    private PermissionMatrix(String address) {
        this.address = address;
    }

    /**
     * A server's responses by caller and request, in request order.
     *
     * @param directory an empty directory for its data
     * @param flags additional flags, for example for tokens
     */
    public static Map<String, String> of(ServerCommand command, Path directory, List<String> flags)
            throws StartFailure {
        try (Node member = Node.serving(command, ServerSetup.recorded(directory.resolve("data"), flags))) {
            PermissionMatrix matrix = new PermissionMatrix(member.address());
            matrix.run(member.client());
            member.stop();
            return matrix.answers;
        }
    }

    private void run(EtcdClient anybody) {
        prepare(anybody);
        String aged = login(anybody, "both");
        change(anybody);
        askAll("nobody", Map.of());
        askAll("a wrong token", Map.of("token", "abc"));
        askAll("a token of nobody's", Map.of("token", "abcdefghijklmnop.1"));
        askAll("a user without roles", token(login(anybody, "none")));
        askAll("who may read", Map.of("authorization", "Bearer " + login(anybody, "reader")));
        askAll("who may write", token(login(anybody, "writer")));
        askAll("who may both", token(login(anybody, "both")));
        askAll("who logged in before a change", token(aged));
        String root = login(anybody, "root");
        askAll("root", token(root));
        try (EtcdClient administrator = new EtcdClient(address, root)) {
            administrator.call(AuthDisableRequest.newBuilder()).orThrow();
        }
        anybody.put("after", "");
        askAll("anybody, authentication being off", Map.of("token", "abc"));
    }

    private static Map<String, String> token(String token) {
        return Map.of("token", token);
    }

    private static void prepare(EtcdClient client) {
        for (long lease : new long[] {Requests.OWN_LEASE, Requests.FOREIGN_LEASE}) {
            client.grant(lease, 100_000).orThrow();
        }
        client.write(Kv.put("a1", "v"));
        client.write(Kv.put("a2", "v").setLease(Requests.OWN_LEASE));
        client.write(Kv.put("z1", "v"));
        client.write(Kv.put("z2", "v").setLease(Requests.FOREIGN_LEASE));
        role(client, "r", Permission.Type.READ);
        role(client, "w", Permission.Type.WRITE);
        user(client, "root", "root");
        user(client, "none");
        user(client, "reader", "r");
        user(client, "writer", "w");
        user(client, "both", "r", "w");
        client.enableAuth().orThrow();
    }

    private static void role(EtcdClient client, String name, Permission.Type type) {
        client.addRole(name).orThrow();
        client.permit(name, type, "a", "b").orThrow();
    }

    /** Adds a user whose password is the first letter of its name. */
    private static void user(EtcdClient client, String name, String... roles) {
        client.addUser(name, name.substring(0, 1)).orThrow();
        for (String role : roles) {
            client.grantRole(name, role).orThrow();
        }
    }

    private void change(EtcdClient anybody) {
        try (EtcdClient administrator = new EtcdClient(address, login(anybody, "root"))) {
            user(administrator, "late");
        }
    }

    private static String login(EtcdClient client, String name) {
        return client.authenticate(name, name.substring(0, 1)).orThrow().getToken();
    }

    private void askAll(String caller, Map<String, String> metadata) {
        try (RawCalls calls = new RawCalls(address)) {
            for (Request request : Requests.all()) {
                answers.put(caller + " | " + request.name(), ask(calls, request, metadata));
            }
        }
    }

    private static String ask(RawCalls calls, Request request, Map<String, String> metadata) {
        byte[] message = request.message().toByteArray();
        String path = Methods.path(request.method());
        if (!request.method().isServerStreaming())
            return shown(request, calls.unary(path, message, metadata, ANSWER_MAX));
        OpenCall call = calls.open(path, metadata, ANSWER_MAX);
        call.send(message);
        if (!request.method().isClientStreaming()) call.halfClose();
        Outcome first = call.receive(path.endsWith("Observe") ? SILENT_AFTER : ANSWER_MAX);
        call.cancel();
        return shown(request, first);
    }

    private static String shown(Request request, Outcome outcome) {
        return switch (outcome) {
            case Outcome.End(int code, String message) -> code + " " + message;
            case Outcome.Silence _ -> "silence";
            case Outcome.Message response -> "ok" + detail(response.as(Methods.responses(request.method())));
        };
    }

    /** The parts of a response that must match on every server: the revision, and the reason a watch was rejected. */
    private static String detail(Message response) {
        FieldDescriptor canceled = response.getDescriptorForType().findFieldByName("canceled");
        String refused =
                canceled != null && response.hasField(canceled) ? " refused: " + field(response, "cancel_reason") : "";
        FieldDescriptor header = response.getDescriptorForType().findFieldByName("header");
        if (header == null || !response.hasField(header)) return refused;
        return refused + " at " + field((Message) response.getField(header), "revision");
    }

    private static Object field(Message message, String name) {
        return message.getField(message.getDescriptorForType().findFieldByName(name));
    }
}
