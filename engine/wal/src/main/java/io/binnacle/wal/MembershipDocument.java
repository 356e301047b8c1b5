package io.binnacle.wal;

import io.binnacle.base.Bytes;
import io.binnacle.base.StandbyNames;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster membership as a v2 store JSON tree. It is included in {@code .snap} files and snapshot messages because
 * 3.6 reads it; 3.7 only writes it, and Binnacle reads it only for want of a database.
 * Layout: docs/formats/wal.md, "snap".
 */
public final class MembershipDocument {

    /**
     * A member.
     *
     * @param id unsigned
     * @param clientUrls empty until the member has published its attributes
     */
    public record Member(long id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {
        public Member {
            peerUrls = List.copyOf(peerUrls);
            clientUrls = List.copyOf(clientUrls);
        }
    }

    private static final int EVENT_SLOTS = 1000;
    private static final List<String> COUNTERS = List.of(
            "getsSuccess",
            "getsFail",
            "setsSuccess",
            "setsFail",
            "deleteSuccess",
            "deleteFail",
            "updateSuccess",
            "updateFail",
            "createSuccess",
            "createFail",
            "compareAndSwapSuccess",
            "compareAndSwapFail",
            "compareAndDeleteSuccess",
            "compareAndDeleteFail",
            "expireCount",
            "watchers");

    /** A directory if it has children, otherwise a file. Its created and modified indexes are the same. */
    private static final class Node {
        final long index;
        final @Nullable String value;
        final Map<String, Node> children = new TreeMap<>();

        Node(long index, @Nullable String value) {
            this.index = index;
            this.value = value;
        }
    }

    private final Node root = new Node(0, null);
    private long index;

    private MembershipDocument() {}

    /**
     * Builds the document.
     *
     * @param removed the IDs of removed members
     * @param clusterVersion {@code x.y.0}, or null if not yet decided
     */
    public static Bytes of(List<Member> members, List<Long> removed, @Nullable String clusterVersion) {
        MembershipDocument document = new MembershipDocument();
        Node zero = new Node(0, null);
        document.root.children.put("0", zero);
        document.root.children.put("1", new Node(0, null));
        for (Member member : members) document.member(zero, member);
        for (long id : removed) {
            document.index++;
            document.directory(zero, "removed_members")
                    .children
                    .put(Long.toHexString(id), new Node(document.index, ""));
        }
        if (clusterVersion != null) zero.children.put("version", new Node(++document.index, clusterVersion));
        return document.write();
    }

    /**
     * Reads the members of a document.
     *
     * @throws IOException if it is malformed
     */
    public static List<Member> members(Bytes document) throws IOException {
        Json all =
                child(child(Json.parse(document).get("Root"), "0"), "members").get("Children");
        List<Member> members = new ArrayList<>();
        for (Map.Entry<String, Json> each : all.fields().entrySet()) {
            if (!each.getKey().matches("[0-9a-f]{1,16}")) throw new IOException("invalid member id " + each.getKey());
            Json raft = valueOf(child(each.getValue(), "raftAttributes"));
            Json attributes = valueOf(child(each.getValue(), "attributes"));
            members.add(new Member(
                    Long.parseUnsignedLong(each.getKey(), 16),
                    attributes.get("name").text(),
                    raft.get("peerURLs").texts(),
                    attributes.get("clientURLs").texts(),
                    raft.get("isLearner").isTrue()));
        }
        return members;
    }

    private static Json child(Json node, String name) {
        return node.get("Children").get(name);
    }

    private static Json valueOf(Json node) throws IOException {
        String text = node.get("Value").text();
        return Json.parse(Bytes.utf8(text.isEmpty() ? "{}" : text));
    }

    private void member(Node zero, Member member) {
        index++;
        Node node = directory(directory(zero, "members"), Long.toHexString(member.id()));
        JsonObject raft = new JsonObject().list("peerURLs", member.peerUrls());
        if (member.learner()) raft.put("isLearner", true);
        node.children.put("raftAttributes", new Node(index, raft.toString()));
        if (member.clientUrls().isEmpty() && !StandbyNames.isMarked(member.name())) return;
        JsonObject attributes = new JsonObject();
        if (!member.name().isEmpty()) attributes.put("name", member.name());
        if (!member.clientUrls().isEmpty()) attributes.list("clientURLs", member.clientUrls());
        node.children.put("attributes", new Node(++index, attributes.toString()));
    }

    private Node directory(Node parent, String name) {
        return parent.children.computeIfAbsent(name, unused -> new Node(index, null));
    }

    private Bytes write() {
        JsonObject queue = new JsonObject()
                .list("Events", Arrays.asList(new Object[EVENT_SLOTS]))
                .put("Size", 0)
                .put("Front", 0)
                .put("Back", 0)
                .put("Capacity", EVENT_SLOTS);
        JsonObject history =
                new JsonObject().put("Queue", queue).put("StartIndex", 0).put("LastIndex", index);
        JsonObject stats = new JsonObject();
        for (String counter : COUNTERS) stats.put(counter, 0);
        return new JsonObject()
                .put("Root", json("/", root))
                .put("WatcherHub", new JsonObject().put("EventHistory", history))
                .put("CurrentIndex", index)
                .put("Stats", stats)
                .put("CurrentVersion", 2)
                .toBytes();
    }

    private static JsonObject json(String path, Node node) {
        JsonObject children = new JsonObject();
        String above = path.equals("/") ? path : path + "/";
        node.children.forEach((name, child) -> children.put(name, json(above + name, child)));
        return new JsonObject()
                .put("Path", path)
                .put("CreatedIndex", node.index)
                .put("ModifiedIndex", node.index)
                .put("ExpireTime", "0001-01-01T00:00:00Z")
                .put("Value", node.value == null ? "" : node.value)
                .put("Children", node.value == null ? children : null);
    }
}
