package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.journal.LiveHash;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.etcdbrctl.source.Source;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The hash to verify a member's data against. The member's own would vouch for any damage in its file, so other members
 * are asked until one agrees.
 *
 * @param hash a dissenter's if there is one, or else the member's; null if a compaction came first
 * @param dissenters the URLs of those with another hash; empty if any agreed
 */
record HashVote(@Nullable LiveHash hash, List<String> dissenters) {
    /** A member's data differs from that of at least two others, and none has the same. */
    static final class Outvoted extends IOException {
        private static final long serialVersionUID = 1;

        private Outvoted(String message) {
            super(message);
        }
    }

    static HashVote take(Context context, MemberConnection member, long revision)
            throws IOException, InterruptedException {
        LiveHash own = member.hash(revision);
        List<MemberConnection.Voter> voters = member.voters();
        if (voters.size() < 2) return new HashVote(own, List.of());
        if (own == null) {
            context.report(new BackupEvent.Warning("revision " + revision + " is compacted and has no hash to compare,"
                    + " so damage in the file of " + member.url() + " would go unnoticed"));
            return new HashVote(null, List.of());
        }
        MemberConnection.Head head = member.head();
        Set<String> urls = new LinkedHashSet<>(context.source().endpoints());
        for (MemberConnection.Voter voter : voters) {
            if (voter.id() != head.memberId()) urls.addAll(voter.urls());
        }
        urls.remove(member.url());
        Set<Long> asked = new HashSet<>(Set.of(head.memberId()));
        List<String> dissenters = new ArrayList<>();
        LiveHash hash = own;
        for (String url : urls) {
            LiveHash other = ask(context, url, head.clusterId(), asked, revision);
            if (other == null || other.compactRevision() != own.compactRevision()) continue;
            if (other.equals(own)) return new HashVote(own, List.of());
            dissenters.add(url);
            hash = other;
        }
        if (dissenters.isEmpty()) {
            context.report(new BackupEvent.Warning("no second member confirmed the hash of " + member.url()
                    + ", so damage in its file would go unnoticed; list all members in --endpoints"));
        }
        return new HashVote(hash, dissenters);
    }

    /** Null unless a member of the cluster that was not asked before responds. */
    private static @Nullable LiveHash ask(Context context, String url, long clusterId, Set<Long> asked, long revision)
            throws InterruptedException {
        if (context.source().role(url) == Source.Role.UNFIT) return null;
        try (MemberConnection other = context.source().open(url)) {
            MemberConnection.Head head = other.head();
            return head.clusterId() == clusterId && asked.add(head.memberId()) ? other.hash(revision) : null;
        } catch (IOException e) {
            if (Thread.interrupted()) throw new InterruptedException();
            return null; // the next one may respond
        }
    }

    /** One dissenter may be the damaged one, so the snapshot is then stored and fails its verification. */
    void requireTrust(MemberConnection member) throws Outvoted {
        if (dissenters.size() < 2) return;
        throw new Outvoted("the data of " + member.url() + " differs from that of " + String.join(" and ", dissenters)
                + ", so its snapshot is not stored; compare `etcdctl endpoint hashkv --cluster` and replace"
                + " the member");
    }
}
