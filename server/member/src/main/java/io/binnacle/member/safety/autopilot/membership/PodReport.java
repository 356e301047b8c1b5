package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.state.commands.Member;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What one pod tells the others on its peer port.
 *
 * @param peerUrl the pod's own, since a stale name may lead to another pod
 * @param restores the ids that its data has been through
 * @param clusterId present while a member runs
 * @param removed the ids of that cluster's former members
 * @param leader the leader's peer URLs; empty unless the member is ready and knows one
 */
record PodReport(
        String peerUrl,
        Holds holds,
        List<String> restores,
        OptionalLong clusterId,
        Set<Long> removed,
        List<String> leader,
        Stop stop) {

    static final String PATH = "/binnacle/pod";
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** What is on a pod's volume. */
    enum Holds {
        /** No member's data. */
        NOTHING,
        /** Data that no member may start on. */
        OLD_DATA,
        /** Data that a tool has just restored. */
        RESTORED_DATA,
        /** The data of a member that runs. */
        MEMBER
    }

    /** How far a pod is with its stop. */
    enum Stop {
        /** Its member has had no signal. */
        NONE,
        /** It has, and may end at any moment. */
        SIGNALLED,
        /** It has waited in vain for votes that could replace its own, and asks to be removed. */
        LEAVING
    }

    /** Asks a pod. Calls back once, on any thread: with its report, or with the reason why there is none. */
    static void ask(PeerCalls calls, String url, Consumer<? super PodReport> then, Consumer<String> silent) {
        calls.call(List.of(url), "GET", PATH, Metadata.EMPTY, Bytes.EMPTY, TIMEOUT_NANOS, response -> {
            try {
                then.accept(in(response, url));
            } catch (IOException none) {
                silent.accept(String.valueOf(none.getMessage()));
            }
        });
    }

    private static PodReport in(PeerAnswer response, String url) throws IOException {
        Json json = switch (response) {
            case PeerAnswer.Failed(String why) -> throw new IOException(why);
            case PeerAnswer.Answered answered when answered.status() == 200 -> Json.parse(answered.body());
            case PeerAnswer.Answered unused -> throw new IOException("it runs etcd, or without --statefulset");
        };
        String found = json.get("peerURL").text();
        if (!found.equals(url)) throw new IOException("its name leads to " + found);
        Holds holds = Stream.of(Holds.values())
                .filter(each -> each.name().equals(json.get("holds").text()))
                .findAny()
                .orElseThrow(() -> new IOException("it does not say what it holds"));
        Set<Long> removed = new HashSet<>();
        for (String id : json.get("removed").texts()) removed.add(Member.ofHex(id));
        Stop stop = json.get("stopping").isTrue() ? Stop.SIGNALLED : Stop.NONE;
        return new PodReport(
                url,
                holds,
                json.get("restores").texts(),
                Member.ofOptionalHex(json.get("cluster").text()),
                removed,
                json.get("leader").texts(),
                json.get("leaving").isTrue() ? Stop.LEAVING : stop);
    }

    boolean stopping() {
        return stop != Stop.NONE;
    }

    boolean serves() {
        return clusterId.isPresent() && !leader.isEmpty();
    }

    /** Whether data with the first ids has been through all restores of the second, and a further one. */
    static boolean follows(List<String> later, List<String> earlier) {
        return later.size() > earlier.size() && later.containsAll(earlier);
    }

    void send(HttpExchange exchange) {
        JsonObject json = new JsonObject()
                .put("peerURL", peerUrl)
                .put("holds", holds.name())
                .list("restores", restores)
                .put("cluster", Member.hex(clusterId.orElse(0)))
                .list("removed", removed.stream().sorted().map(Member::hex).toList())
                .list("leader", leader)
                .put("stopping", stopping())
                .put("leaving", stop == Stop.LEAVING);
        exchange.respond(200, PeerHttp.JSON, json.toBytes());
    }
}
