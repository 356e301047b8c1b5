package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.journal.LiveHash;
import io.binnacle.etcdbrctl.source.BackupSource;
import io.binnacle.etcdbrctl.source.MemberConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The HashKV to verify a member's snapshot against. A damaged member's own hash would match its damaged snapshot, so
 * the other members are asked until one agrees with it.
 *
 * @param hash the member's own, or another member's if all that responded differ; null if the revision is compacted
 * @param differing the URLs of the members with another hash; empty if any member agreed
 * @param confirmed whether a second member has the same hash
 */
record HashCrossCheck(@Nullable LiveHash hash, List<String> differing, boolean confirmed) {
    /** No other member has the same data as this one, and two others or the backup have other data. */
    static final class Outvoted extends IOException {
        Outvoted(String message) {
            super(message);
        }
    }

    static HashCrossCheck take(Context context, MemberConnection member, long revision)
            throws IOException, InterruptedException {
        LiveHash own = member.hash(revision);
        List<MemberConnection.Voter> voters = member.voters();
        if (voters.size() < 2 || own == null) return new HashCrossCheck(own, List.of(), false);
        MemberConnection.Head head = member.head();
        Set<String> urls = new LinkedHashSet<>(context.source().endpoints());
        for (MemberConnection.Voter voter : voters) {
            if (voter.id() != head.memberId()) urls.addAll(voter.urls());
        }
        urls.remove(member.url());
        Set<Long> asked = new HashSet<>(Set.of(head.memberId()));
        List<String> differing = new ArrayList<>();
        LiveHash hash = own;
        for (String url : urls) {
            LiveHash other = ask(context, url, head.clusterId(), asked, revision);
            if (other == null || other.compactRevision() != own.compactRevision()) continue;
            if (other.equals(own)) return new HashCrossCheck(own, List.of(), true);
            differing.add(url);
            hash = other;
        }
        if (differing.isEmpty()) {
            context.report(new BackupEvent.Warning(
                    "no second member confirmed the hash of " + member.url() + "; list all members in --endpoints"));
        }
        return new HashCrossCheck(hash, differing, false);
    }

    /** The hash at a URL; null if nobody responds, or a member of another cluster, or one that was asked before. */
    private static @Nullable LiveHash ask(Context context, String url, long clusterId, Set<Long> asked, long revision)
            throws InterruptedException {
        if (context.source().role(url) == BackupSource.Role.UNFIT) return null;
        try (MemberConnection other = context.source().open(url)) {
            MemberConnection.Head head = other.head();
            return head.clusterId() == clusterId && asked.add(head.memberId()) ? other.hash(revision) : null;
        } catch (IOException e) {
            if (Thread.interrupted()) throw new InterruptedException();
            return null; // the next one may respond
        }
    }

    /**
     * Throws if two or more members differ. If only one does, either of the two may be damaged, so a snapshot that
     * is stored later fails its verification.
     */
    void requireNotOutvoted(MemberConnection member) throws Outvoted {
        if (differing.size() < 2) return;
        throw new Outvoted("the data of " + member.url() + " differs from that of " + String.join(" and ", differing)
                + ", so its snapshot is not stored; run `binnacle doctor`, and replace the member");
    }
}
