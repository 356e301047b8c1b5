package io.binnacle.raft.tracker;

import io.binnacle.raft.quorum.AckedIndexes;
import io.binnacle.raft.quorum.Ballot;
import io.binnacle.raft.quorum.VoteResult;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks the active configuration, the progress of its members, and their votes in the current election. */
public final class Tracker {

    private final int inflightMessagesMax;
    private final long inflightBytesMax;
    private Configuration configuration = Configuration.EMPTY;
    private ProgressMap progress = ProgressMap.EMPTY;
    /** Whether each member that has answered in this election has granted its vote. May include removed members. */
    private final Map<Long, Boolean> votes = new HashMap<>();

    // Quorum callbacks, created once to avoid an allocation per query.
    private final AckedIndexes matches = this::matchOf;
    private final Ballot ballot = this::voteOf;
    private final Ballot activity = this::activityOf;

    /** Creates an empty tracker with the given per-member in-flight limits. */
    public Tracker(int inflightMessagesMax, long inflightBytesMax) {
        this.inflightMessagesMax = inflightMessagesMax;
        this.inflightBytesMax = inflightBytesMax;
    }

    public Configuration configuration() {
        return configuration;
    }

    /** The progress of all members, including learners and both halves of a joint configuration. */
    public ProgressMap progress() {
        return progress;
    }

    /** The progress of one member, or null. */
    public @Nullable Progress progressOf(long id) {
        return progress.get(id);
    }

    public void switchTo(Configuration newConfiguration, ProgressMap newProgress) {
        configuration = newConfiguration;
        progress = newProgress;
    }

    /** Creates the in-flight window for a new member. */
    public Inflights newInflights() {
        return new Inflights(inflightMessagesMax, inflightBytesMax);
    }

    /** The highest index replicated on a quorum. */
    public long committed() {
        return configuration.voters().committedIndex(matches);
    }

    /** Whether a quorum has responded since the last check. */
    public boolean isQuorumActive() {
        return configuration.voters().result(activity) == VoteResult.WON;
    }

    public void resetVotes() {
        votes.clear();
    }

    /** Records a vote; only a member's first vote counts. */
    public void recordVote(long id, boolean yes) {
        votes.putIfAbsent(id, yes);
    }

    public boolean hasVoted(long id) {
        return votes.containsKey(id);
    }

    /** The number of voters that granted (if {@code yes}) or rejected the vote. */
    public int votes(boolean yes) {
        int counted = 0;
        for (Map.Entry<Long, Boolean> vote : votes.entrySet()) {
            Progress voter = progress.get(vote.getKey());
            if (voter != null && !voter.isLearner() && vote.getValue() == yes) counted++;
        }
        return counted;
    }

    public VoteResult result() {
        return configuration.voters().result(ballot);
    }

    private long matchOf(long id) {
        Progress member = progress.get(id);
        return member == null ? 0 : member.match();
    }

    private Ballot.Vote voteOf(long id) {
        Boolean granted = votes.get(id);
        if (granted == null) return Ballot.Vote.MISSING;
        return granted ? Ballot.Vote.YES : Ballot.Vote.NO;
    }

    private Ballot.Vote activityOf(long id) {
        Progress member = progress.get(id);
        if (member == null || member.isLearner()) return Ballot.Vote.MISSING;
        return member.recentActive() ? Ballot.Vote.YES : Ballot.Vote.NO;
    }
}
