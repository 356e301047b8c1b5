package io.binnacle.prove.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Check;
import io.binnacle.prove.process.Loop;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A thread that keeps changing one collection and another that watches it, each through all API servers in turn. */
final class Traffic implements AutoCloseable {
    private static final int NAMES = 20;
    private static final int DELETE_EVERY = 7;
    private static final int GONE = 410;
    private static final Duration BETWEEN = Duration.ofMillis(400);

    enum Kind {
        /** Served from the API server's watch cache, which forgets its history when it has to start over. */
        CACHED("configmaps", "kind: ConfigMap"),
        /** Listed and watched in the store itself, and attached to its leases. */
        UNCACHED("events", "kind: Event, involvedObject: {namespace: default}");

        private final String path;
        private final String fields;

        Kind(String resource, String fields) {
            this.path = Api.DEFAULT_NAMESPACE + resource;
            this.fields = fields;
        }

        String path(String name) {
            return path + "/" + name;
        }

        String object(int serial) {
            return "{apiVersion: v1, " + fields + ", metadata: {labels: {serial: s" + serial + "}}}";
        }

        String query(String parameters) {
            return path + "?labelSelector=serial&" + parameters;
        }
    }

    private record Listing(long version, Map<String, Long> state) {}

    private final Kind kind;
    private final Ledger ledger = new Ledger();
    private final Loop writer;
    private final Loop watcher;
    private final long lastingVersion;
    private int serial;

    Traffic(Api api, Kind kind) {
        this.kind = kind;
        lastingVersion = Api.version(api.apply(kind.path("lasting"), kind.object(0)));
        relist(api);
        Api writing = api.again();
        writer = new Loop(kind + " writer", BETWEEN, () -> write(writing));
        watcher = new Loop(kind + " watcher", BETWEEN, () -> watch(api));
    }

    private void write(Api api) {
        String name = "item-" + ++serial % NAMES;
        if (serial % DELETE_EVERY == 0) {
            api.send("DELETE", kind.path(name), "");
        } else {
            Https.Reply reply = api.tryApply(kind.path(name), kind.object(serial));
            if (reply.ok()) ledger.acknowledged(name, Api.version(reply.json()));
        }
    }

    /** Watches for a few seconds on each server. Lists again only if no cache reaches back far enough. */
    private void watch(Api api) {
        long from = ledger.position();
        boolean expired = false;
        for (int server = 0; server < api.servers(); server++) {
            Https.Reply reply = api.tryGet(kind.query("watch=1&timeoutSeconds=3&resourceVersion=" + ledger.position()));
            if (!reply.ok()) continue;
            for (JsonNode event : reply.body().lines().map(Texts::json).toList()) {
                String type = event.required("type").asText();
                JsonNode object = event.required("object");
                if (type.equals("ERROR")) {
                    expired |= object.path("code").asInt() == GONE;
                } else {
                    ledger.watched(type, Api.name(object), Api.version(object));
                }
            }
        }
        Check.that(!expired || kind == Kind.CACHED, "the store has lost the history after " + from);
        if (expired && ledger.position() == from) relist(api);
    }

    private void relist(Api api) {
        Listing listing = list(api);
        ledger.listed(listing.version, listing.state);
    }

    private Listing list(Api api) {
        Map<String, Long> state = new HashMap<>();
        String next = "";
        for (int pages = 0; pages < NAMES; pages++) {
            JsonNode page = api.get(kind.query("limit=7&continue=" + next));
            for (JsonNode item : page.path("items")) {
                Check.that(state.put(Api.name(item), Api.version(item)) == null, "listed twice: " + item);
            }
            next = page.at("/metadata/continue").asText();
            if (next.isEmpty()) return new Listing(Api.version(page), state);
        }
        throw new IllegalStateException("the list of " + kind.path + " does not end");
    }

    /** Checks that a paged list from each server is fresh, and equals what the watch says of that version. */
    void checkLists(List<Api> servers) {
        Waiting.patiently("lists that the watch has followed", () -> {
            long known = ledger.position();
            return servers.stream().map(this::list).toList().stream().allMatch(listing -> {
                Check.that(listing.version >= known, "a list is older than " + known + ": " + listing);
                Check.that(listing.state.getOrDefault("lasting", 0L) == lastingVersion, "an untouched object is gone");
                Waiting.patiently("the watch of " + kind.path, () -> ledger.position() >= listing.version);
                return ledger.checkList(listing.version, listing.state);
            });
        });
    }

    /** Waits until the store refuses to list this version. */
    static void awaitCompacted(Api api, long version) {
        String query = Kind.UNCACHED.query("resourceVersionMatch=Exact&resourceVersion=" + version);
        Waiting.patiently(
                "the refusal of a compacted list", () -> api.tryGet(query).status() == GONE);
    }

    Ledger ledger() {
        return ledger;
    }

    @Override
    public void close() {
        writer.close();
        watcher.close();
    }
}
