package io.binnacle.prove.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Queries and changes a cluster's membership with the real {@code etcdctl}. Not thread-safe. */
public final class Membership {
    private static final Pattern INITIAL_CLUSTER = Pattern.compile("ETCD_INITIAL_CLUSTER=\"([^\"]*)\"");
    private static final Duration CHANGE_MAX = Duration.ofSeconds(40);
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(200);
    private static final Pattern TOO_EARLY = Pattern.compile("unhealthy cluster|not enough started members"
            + "|in sync with leader|too many learner members|leader changed|request timed out");

    private final Cluster cluster;
    private final RealEtcd tools;

    public Membership(Cluster cluster, RealEtcd tools) {
        this.cluster = cluster;
        this.tools = tools;
    }

    /** Runs {@code etcdctl} against one member. */
    public ToolRun ctl(int through, String... words) {
        return ToolRun.of(List.of(tools.ctl(), "--endpoints=" + cluster.address(through)), words);
    }

    /** Retries a change while the cluster reports that its members are not yet known to be ready. */
    private String change(int through, String... words) {
        return Waiting.answer(
                        "etcdctl " + String.join(" ", words),
                        CHANGE_MAX,
                        BETWEEN_TRIES,
                        () -> ctl(through, words),
                        run -> run.exit() == 0
                                || !TOO_EARLY.matcher(run.stderr()).find())
                .output();
    }

    /** Adds a member and returns the initial cluster setting to start it with. */
    public String add(int through, int member, boolean learner) {
        List<String> words =
                new ArrayList<>(List.of("member", "add", "m" + member, "--peer-urls=" + cluster.peerUrl(member)));
        if (learner) words.add("--learner");
        return initialCluster(change(through, words.toArray(String[]::new)));
    }

    /** The value of {@code --initial-cluster} in the output of {@code etcdctl member add}. */
    public static String initialCluster(String output) {
        Matcher found = INITIAL_CLUSTER.matcher(output);
        if (!found.find()) throw new IllegalStateException("no ETCD_INITIAL_CLUSTER in: " + output);
        return found.group(1);
    }

    /** Promotes a learner that has started. */
    public void promote(int through, int member) {
        change(through, "member", "promote", id(through, member));
    }

    /** Removes a member that has started. */
    public void remove(int through, int member) {
        change(through, "member", "remove", id(through, member));
    }

    public void update(int through, int member, String peerUrl) {
        change(through, "member", "update", id(through, member), "--peer-urls=" + peerUrl);
    }

    /** Asks the leader to hand over. */
    public void moveLeader(int leader, int to) {
        change(leader, "move-leader", id(leader, to));
    }

    /** The member list as reported by the given member. */
    public List<JsonNode> list(int through) {
        String json = ctl(through, "member", "list", "-w", "json").output();
        return Texts.json(json).path("members").valueStream().toList();
    }

    /** Looks up a member's hexadecimal id by its name. */
    String id(int through, int member) {
        Optional<JsonNode> found = list(through).stream()
                .filter(node -> node.path("name").asText().equals("m" + member))
                .findFirst();
        JsonNode node = found.orElseThrow(() -> new IllegalStateException("no m" + member));
        return Long.toHexString(node.path("ID").bigIntegerValue().longValue());
    }
}
