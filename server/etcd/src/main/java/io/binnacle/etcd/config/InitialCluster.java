package io.binnacle.etcd.config;

import io.binnacle.base.url.MemberUrl;
import io.binnacle.member.replication.startup.StartError;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Parses a cluster's initial members from {@code name=url,name=url…}. A name may appear more than once. */
public final class InitialCluster {

    private InitialCluster() {}

    /**
     * Returns sorted peer URLs, keyed by member name.
     *
     * @throws StartError with etcd's message if a URL is invalid
     */
    public static Map<String, List<String>> of(String text) throws StartError {
        Map<String, TreeSet<String>> members = new TreeMap<>();
        if (text.isEmpty()) return Map.of();
        for (String entry : text.split(",", -1)) {
            if (entry.isEmpty()) continue;
            int equals = entry.indexOf('=');
            String name = equals < 0 ? entry : entry.substring(0, equals);
            String url = equals < 0 ? "" : entry.substring(equals + 1);
            try {
                members.computeIfAbsent(name.strip(), each -> new TreeSet<>())
                        .add(MemberUrl.of(url).text());
            } catch (MemberUrl.Invalid invalid) {
                throw new StartError("error setting up initial cluster: " + invalid.getMessage(), invalid);
            }
        }
        Map<String, List<String>> sorted = new LinkedHashMap<>();
        members.forEach((name, urls) -> sorted.put(name, List.copyOf(urls)));
        return Collections.unmodifiableMap(sorted);
    }
}
