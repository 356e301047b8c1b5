package io.binnacle.restore;

import io.binnacle.base.MemberIds;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.GoQuote;
import io.binnacle.base.url.ResolvedUrls;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.UrlCheck;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The members of a new cluster as given on the command line, with the ids etcd would assign.
 *
 * @param members in ascending id order
 * @param clusterId unsigned
 * @param removed the ids of former members, which the cluster tells to stop when they call
 */
public record InitialCluster(List<Founder> members, long clusterId, List<Long> removed) {
    /** A founding member. */
    public record Founder(long id, String name, List<String> peerUrls) {
        /** The member's JSON as stored in the log and the database. */
        String json() {
            return new JsonObject()
                    .unsigned("id", id)
                    .list("peerURLs", peerUrls)
                    .put("name", name)
                    .toString();
        }
    }

    public InitialCluster {
        members = List.copyOf(members);
        removed = List.copyOf(removed);
    }

    public InitialCluster(List<Founder> members, long clusterId) {
        this(members, clusterId, List.of());
    }

    /** The entries of {@code --initial-cluster}, sorted. */
    public List<String> peers() {
        return members.stream()
                .flatMap(member -> member.peerUrls().stream().map(url -> member.name() + "=" + url))
                .sorted()
                .toList();
    }

    /**
     * Parses the restore flags, validating in etcd's order.
     *
     * @param text {@code name=url,name=url}
     * @param advertised the URLs of {@code name}, which must match those in {@code text}
     */
    public static InitialCluster of(String text, String token, String name, String advertised) throws CommandFailure {
        List<String> own = UrlCheck.list(advertised);
        Map<String, List<String>> byName = parsed(text);
        List<String> listed = byName.get(name);
        if (listed == null) {
            throw CommandFailure.of(
                    1, "couldn't find local name " + GoQuote.quote(name) + " in the initial cluster configuration");
        }
        checkSame(name, listed, own);
        return of(text, token);
    }

    /** Parses {@code name=url,name=url} without regard to a local member. */
    public static InitialCluster of(String text, String token) throws CommandFailure {
        Map<String, List<String>> byName = parsed(text);
        Set<String> seen = new HashSet<>();
        for (List<String> urls : byName.values()) {
            for (String url : urls) {
                if (!seen.add(url)) {
                    throw CommandFailure.of(1, "initial cluster " + shown(byName) + " has duplicate url");
                }
            }
        }
        List<Founder> founders = new ArrayList<>();
        byName.forEach((each, urls) -> founders.add(new Founder(MemberIds.member(urls, token), each, urls)));
        founders.sort((a, b) -> Long.compareUnsigned(a.id(), b.id()));
        return new InitialCluster(
                founders, MemberIds.cluster(founders.stream().map(Founder::id).toList()));
    }

    private static Map<String, List<String>> parsed(String text) throws CommandFailure {
        Map<String, StringBuilder> joined = new TreeMap<>();
        for (String part : text.split(",", -1)) {
            int equals = part.indexOf('=');
            String name = equals < 0 ? part : part.substring(0, equals);
            StringBuilder urls = joined.computeIfAbsent(name.strip(), unused -> new StringBuilder());
            urls.append(urls.isEmpty() ? "" : ",").append(equals < 0 ? "" : part.substring(equals + 1));
        }
        Map<String, List<String>> byName = new TreeMap<>();
        for (Map.Entry<String, StringBuilder> each : joined.entrySet()) {
            byName.put(each.getKey(), UrlCheck.list(each.getValue().toString()));
        }
        return byName;
    }

    private static void checkSame(String name, List<String> listed, List<String> own) throws CommandFailure {
        if (listed.equals(own)) return;
        String start = "--initial-cluster has "
                + String.join(",", listed.stream().map(u -> name + "=" + u).toList())
                + " but missing from --initial-advertise-peer-urls=" + String.join(",", own);
        if (listed.size() != own.size()) {
            throw CommandFailure.of(1, start + " (len(" + quoted(own) + ") != len(" + quoted(listed) + "))");
        }
        List<String> here = resolved(own);
        List<String> there = resolved(listed);
        for (int i = 0; i < own.size(); i++) {
            if (!here.get(i).equals(there.get(i))) {
                throw CommandFailure.of(
                        1, start + " (resolved urls: \"" + here.get(i) + "\" != \"" + there.get(i) + "\")");
            }
        }
    }

    private static String quoted(List<String> urls) {
        return "[\"" + String.join("\" \"", urls) + "\"]";
    }

    private static List<String> resolved(List<String> urls) {
        try {
            return ResolvedUrls.of(urls);
        } catch (UnknownHostException e) {
            return urls; // fall back to comparing by name
        }
    }

    private static String shown(Map<String, List<String>> byName) {
        List<String> parts = new ArrayList<>();
        byName.forEach((name, urls) -> urls.forEach(url -> parts.add(name + "=" + url)));
        parts.sort(null);
        return String.join(",", parts);
    }
}
