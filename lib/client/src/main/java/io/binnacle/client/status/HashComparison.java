package io.binnacle.client.status;

import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.Code;
import io.binnacle.base.TimeLimit;
import io.binnacle.client.diagnosis.HashCheck;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Asks voters for the hash of their keys at one revision. It asks in turn, since etcd applies no write meanwhile. */
public final class HashComparison {

    /** A voter, and where it answers. */
    public record Voter(String name, String endpoint) {}

    private record Asked(String name, Client client) {}

    /** Two hashes can be compared only if they have this in common. */
    private record Span(long compacted, long revision) {}

    private final List<Asked> asked = new ArrayList<>();
    private final int voters;
    private final long nanos;
    private long hashNanos;

    /** The voter that is being called. */
    private String current = "";

    private HashComparison(int voters, long nanos) {
        this.voters = voters;
        this.nanos = nanos;
    }

    /** Compares those that answer, of so many voters in all. With authentication, that takes the role root. */
    public static HashCheck of(Surveyor surveyor, List<Voter> answering, int voters) throws CommandFailure {
        if (answering.size() < 2) return HashCheck.failed("that takes two voters that serve");
        HashComparison comparison = new HashComparison(voters, surveyor.nanos());
        try {
            for (Voter voter : answering) {
                comparison.current = voter.name();
                comparison.asked.add(new Asked(voter.name(), surveyor.open(voter.endpoint())));
                surveyor.login(comparison.asked.getLast().client());
            }
            return comparison.compare();
        } catch (RpcFailure failed) {
            return HashCheck.failed(comparison.current + ": " + failed.text());
        } finally {
            comparison.asked.forEach(each -> each.client().close());
        }
    }

    /**
     * A compaction spoils one attempt. If it lies at an idle store's last revision, it spoils every attempt that names
     * that revision: a member refuses it, or answers with the hash that it took while compacting. So the second
     * attempt asks for the latest.
     */
    private HashCheck compare() throws RpcFailure {
        HashCheck found = at(sharedRevision());
        if (found == null) found = at(0);
        if (found == null) found = at(sharedRevision());
        return found == null ? HashCheck.failed("the members were not compacted alike in three attempts") : found;
    }

    private long sharedRevision() throws RpcFailure {
        long revision = Long.MAX_VALUE;
        for (Asked each : asked) {
            current = each.name();
            StatusResponse status = each.client().unary(Rpc.status(), StatusRequest.getDefaultInstance(), nanos);
            revision = Math.min(revision, status.getHeader().getRevision());
            hashNanos = Math.max(hashNanos, nanos + TimeLimit.passNanos(status.getDbSize()));
        }
        return revision;
    }

    /** Null if the hashes do not cover the same revisions. Revision 0 is each member's latest. */
    private @Nullable HashCheck at(long revision) throws RpcFailure {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        Map<Integer, List<String>> sides = new LinkedHashMap<>();
        Span shared = null;
        for (Asked each : asked) {
            current = each.name();
            HashKVResponse answer;
            try {
                answer = each.client().unary(Rpc.hashKv(), request, hashNanos);
            } catch (RpcFailure failed) {
                if (failed.code() == Code.OUT_OF_RANGE) return null; // compacted
                throw failed;
            }
            Span span = new Span(
                    answer.getCompactRevision(),
                    revision == 0 ? answer.getHeader().getRevision() : revision);
            if (shared != null && !shared.equals(span)) return null;
            shared = span;
            sides.computeIfAbsent(answer.getHash(), unused -> new ArrayList<>()).add(each.name());
        }
        return shared == null ? null : new HashCheck(shared.revision(), List.copyOf(sides.values()), voters, "");
    }
}
