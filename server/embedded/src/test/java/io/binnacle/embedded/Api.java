package io.binnacle.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.binnacle.member.replication.ports.LocalMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Calls a member's JSON API. In bodies, single quotes stand for double ones. */
final class Api {

    /** No election happens during a test unless the test asks for it, however slow the machine is. */
    static final String[] CALM = {"--election-timeout=50000", "--initial-election-tick-advance=false"};

    private static final JsonMapper JSON = new JsonMapper();

    private Api() {}

    /** The inside of a member that runs in this JVM. */
    static LocalMember local(EtcdMember member) {
        LocalCluster cluster = (LocalCluster) member.control;
        return cluster.node(cluster.addresses().stream()
                        .map(Control.Address::name)
                        .toList()
                        .indexOf(member.name()))
                .local();
    }

    /** Sends a request on a connection of its own, so that none is stale after a restart. */
    static Socket send(EtcdMember member, String path, String body) throws IOException {
        Socket socket = new Socket(
                member.clientEndpoint().getHost(), member.clientEndpoint().getPort());
        String request = "POST /v3/" + path + " HTTP/1.0\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        socket.getOutputStream().write(request.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    static String answer(Socket socket) throws IOException {
        try (socket) {
            socket.setSoTimeout(120_000);
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static JsonNode attempt(EtcdMember member, String path, String body) {
        try {
            String answer = answer(send(member, path, body));
            return JSON.readTree(answer.substring(answer.indexOf("\r\n\r\n")));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    static JsonNode ask(EtcdMember member, String path, String body) {
        JsonNode answer = attempt(member, path, body);
        assertThat(answer.has("code")).as("%s: %s", path, answer).isFalse();
        return answer;
    }

    /** A key is any four letters, which are valid Base64. */
    static void put(EtcdMember member, String key) {
        ask(member, "kv/put", "{'key':'" + key + "'}");
    }

    static List<String> keys(EtcdMember member) {
        return ask(member, "kv/range", "{'key':'AA==','range_end':'AA=='}").findValuesAsText("key");
    }

    static List<String> localKeys(EtcdMember member) {
        return ask(member, "kv/range", "{'key':'AA==','range_end':'AA==','serializable':true}")
                .findValuesAsText("key");
    }
}
