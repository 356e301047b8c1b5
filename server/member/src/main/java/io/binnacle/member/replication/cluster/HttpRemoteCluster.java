package io.binnacle.member.replication.cluster;

import io.binnacle.base.Bytes;
import io.binnacle.base.url.ResolvedUrls;
import io.binnacle.member.replication.transport.RemoteCluster;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.replication.transport.http.PeerAnswer.Answered;
import io.binnacle.member.state.commands.Member;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Queries a cluster through its peer ports before this member has joined it. Blocks the startup thread. */
public record HttpRemoteCluster(PeerCalls calls) implements RemoteCluster {

    private static final Logger LOG = LoggerFactory.getLogger(HttpRemoteCluster.class);
    private static final long NAMES_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);
    private static final long SMALL_NANOS = TimeUnit.SECONDS.toNanos(5);

    @Override
    public @Nullable Found members(List<String> peerUrls, long timeoutNanos) {
        for (String url : peerUrls) {
            switch (get(url, "/members", timeoutNanos)) {
                case PeerAnswer.Failed(String why) -> logNoAnswer(url, why);
                case Answered answered -> {
                    Found found = foundIn(url, answered);
                    if (found == null) continue;
                    return found.members().isEmpty() ? null : found; // a cluster without members cannot be joined
                }
            }
        }
        return null;
    }

    private static void logNoAnswer(String url, String why) {
        warn("failed to get cluster response", url + "/members", "Get \"" + url + "/members\": " + why);
    }

    /** Reads a response to {@code GET /members}. Logs why, and returns null, if it is of no use. */
    public static @Nullable Found foundIn(String url, Answered answered) {
        if (answered.headers().get(PeerHttp.STANDBY) != null) {
            warn("failed to get cluster response", url + "/members", "a standby's member list may be out of date");
            return null;
        }
        List<Member> members;
        try {
            members = OtherMembers.members(answered.body());
        } catch (IOException malformed) {
            warn("failed to unmarshal cluster response", url + "/members", malformed.getMessage());
            return null;
        }
        String id = answered.headers().get("x-etcd-cluster-id");
        try {
            return new Found(Long.parseUnsignedLong(id == null ? "" : id, 16), members);
        } catch (NumberFormatException malformed) {
            LOG.atWarn()
                    .addKeyValue("address", url + "/members")
                    .addKeyValue("header", id)
                    .addKeyValue("error", malformed.getMessage())
                    .log("failed to parse cluster ID");
            return null;
        }
    }

    @Override
    public List<String> resolved(List<String> peerUrls) {
        long deadline = System.nanoTime() + NAMES_NANOS_MAX;
        while (true) {
            try {
                return ResolvedUrls.of(peerUrls);
            } catch (UnknownHostException unknown) {
                LOG.atWarn()
                        .addKeyValue("url", peerUrls)
                        .addKeyValue("error", "lookup " + unknown.getMessage() + ": no such host")
                        .addKeyValue("retry-interval", "1s")
                        .log("failed to resolve URL Host");
            }
            if (System.nanoTime() > deadline) return RemoteCluster.super.resolved(peerUrls);
            try {
                TimeUnit.SECONDS.sleep(1); // between DNS lookups
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                return RemoteCluster.super.resolved(peerUrls);
            }
        }
    }

    @Override
    public @Nullable Versions versions(List<String> peerUrls) {
        Bytes body = ask(peerUrls, "/version");
        if (body == null) return null;
        try {
            return Versions.parse(body);
        } catch (IOException malformed) {
            warn("failed to unmarshal response", peerUrls, malformed.getMessage());
            return null;
        }
    }

    @Override
    public @Nullable Boolean downgradeEnabled(List<String> peerUrls) {
        Bytes body = ask(peerUrls, "/downgrade/enabled");
        if (body == null) return null;
        return switch (body.toUtf8()) {
            case "true" -> true;
            case "false" -> false;
            default -> {
                warn("failed to convert response", peerUrls, body.toUtf8());
                yield null;
            }
        };
    }

    private @Nullable Bytes ask(List<String> peerUrls, String path) {
        for (String url : peerUrls) {
            switch (get(url, path, SMALL_NANOS)) {
                case Answered answered
                when answered.status() == 200 -> {
                    return answered.body();
                }
                case Answered answered ->
                    warn("failed to reach the peer URL", url + path, "status " + answered.status());
                case PeerAnswer.Failed(String why) -> warn("failed to reach the peer URL", url + path, why);
            }
        }
        return null;
    }

    private static void warn(String message, Object address, @Nullable String error) {
        LOG.atWarn().addKeyValue("address", address).addKeyValue("error", error).log(message);
    }

    /** Makes one blocking request. */
    private PeerAnswer get(String url, String path, long timeoutNanos) {
        BlockingQueue<PeerAnswer> answers = new ArrayBlockingQueue<>(1);
        calls.call(List.of(url), "GET", path, PeerHttp.ANY_LIST, Bytes.EMPTY, timeoutNanos, answers::add);
        try {
            PeerAnswer answer = answers.poll(2 * timeoutNanos, TimeUnit.NANOSECONDS);
            return answer != null ? answer : new PeerAnswer.Failed("timed out waiting for a response");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new PeerAnswer.Failed("interrupted");
        }
    }
}
