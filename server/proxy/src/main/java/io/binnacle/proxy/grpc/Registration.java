package io.binnacle.proxy.grpc;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers this proxy in the cluster under a lease and serves the registered proxies as the member list. Entries use
 * the format of etcd's resolver, so both kinds of proxy see each other. Blocks its thread.
 */
final class Registration {

    private static final Logger LOG = LoggerFactory.getLogger(Registration.class);
    private static final long ASK_SECONDS_MAX = 5;
    private static final long PAUSE_MILLIS = 1_000;
    /** Renewals per lease TTL. */
    private static final int RENEWALS = 3;

    private final Upstream upstream;
    private final Keyspace keys;
    private final String name;
    private final String address;
    private final String prefix;
    private final long ttlSeconds;
    private volatile @Nullable ClusterLease lease;
    private volatile boolean closed;

    Registration(Upstream upstream, Keyspace keys, ProxySettings settings) {
        this.upstream = upstream;
        this.keys = keys;
        this.name = settings.hostName();
        this.address = settings.advertised();
        this.prefix = settings.resolverPrefix();
        this.ttlSeconds = settings.resolverSeconds();
    }

    private Bytes ask(String method, Op request) throws Refused, InterruptedException {
        return upstream.ask(
                "/etcdserverpb.KV/" + method, false, keys.outer(request).encoded(), CallContext.self(ASK_SECONDS_MAX));
    }

    /** Registers and keeps the lease alive until closed, registering again if the lease is lost. */
    void run() throws InterruptedException {
        while (!closed) {
            try {
                ClusterLease granted = register();
                while (!closed && granted.renew() > 0) {
                    TimeUnit.MILLISECONDS.sleep(Math.max(1, TimeUnit.SECONDS.toMillis(ttlSeconds) / RENEWALS));
                }
                if (!closed) LOG.warn("session expired; possible network partition or server restart");
            } catch (Refused refused) {
                LOG.atWarn()
                        .addKeyValue("addr", address)
                        .addKeyValue("error", refused.getMessage())
                        .log("failed to register the proxy");
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
    }

    private ClusterLease register() throws Refused, InterruptedException {
        ClusterLease granted = ClusterLease.grant(upstream, ttlSeconds);
        lease = granted;
        String metadata = new JsonObject().put("name", name).toString();
        JsonObject value = new JsonObject().put("Op", 0).put("Addr", address).put("Metadata", metadata);
        Put entry = new Put(Bytes.utf8(prefix + "/" + address), value.toBytes(), granted.id(), false, false, false);
        var unused = ask("Put", entry);
        LOG.atInfo()
                .addKeyValue("addr", address)
                .addKeyValue("lease-ttl", ttlSeconds)
                .log("registered session with lease");
        return granted;
    }

    /** Deregisters the proxy if the cluster is reachable. */
    void close() {
        closed = true;
        ClusterLease held = lease;
        if (held == null) return;
        try {
            held.revoke();
        } catch (Refused refused) {
            LOG.atWarn()
                    .addKeyValue("error", refused.getMessage())
                    .log("the proxy stays registered until its lease expires");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** The member list for clients: the registered proxies, or just this one if there are none. */
    Bytes members() throws Refused, InterruptedException {
        MemberListResponse.Builder members = MemberListResponse.newBuilder();
        if (!prefix.isEmpty()) {
            Bytes from = Bytes.utf8(prefix + "/");
            Bytes end = Bytes.utf8(prefix + "0"); // '0' is the character after '/'
            Range list = new Range(from, end, 0, 0, 0, 0, true, false, false, 0, 0, 0, 0);
            RangeResponse found = Upstream.parsed(RangeResponse.parser(), ask("Range", list));
            for (KeyValue entry : found.getKvsList()) {
                add(members, entry.getValue().toStringUtf8());
            }
        }
        if (members.getMembersCount() == 0) {
            members.addMembers(Member.newBuilder().setName(name).addClientURLs(address));
        }
        return Upstream.encoded(members);
    }

    /** Ignores values that are not proxy registrations. */
    private static void add(MemberListResponse.Builder members, String value) {
        try {
            Json entry = Json.parse(Bytes.utf8(value));
            String url = entry.get("Addr").text();
            if (url.isEmpty()) return;
            Json metadata = entry.get("Metadata");
            String who = metadata.kind() == Json.Kind.ABSENT
                    ? ""
                    : Json.parse(Bytes.utf8(metadata.text())).get("name").text();
            members.addMembers(Member.newBuilder().setName(who).addClientURLs(url));
        } catch (BadJson other) {
            LOG.atDebug().addKeyValue("value", value).log("invalid proxy registration entry");
        }
    }
}
