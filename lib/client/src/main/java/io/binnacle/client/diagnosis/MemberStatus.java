package io.binnacle.client.diagnosis;

import io.binnacle.api.status.StandbyStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One member of a {@link ClusterStatus}.
 *
 * @param name empty if it has never started, or the member list is unknown
 * @param peerUrls empty if the member list is unknown
 * @param endpoint where it was asked; empty if nowhere
 * @param error what went wrong when it was asked; empty if nothing did
 * @param sample null if it did not answer
 * @param vitals null if its metrics could not be read
 * @param standby null unless it is a standby, and has told how it is doing
 */
public record MemberStatus(
        long id,
        String name,
        Role role,
        List<String> peerUrls,
        String endpoint,
        State state,
        String error,
        @Nullable MemberReport sample,
        @Nullable MemberMetrics vitals,
        @Nullable StandbyStatus standby) {

    public MemberStatus {
        peerUrls = List.copyOf(peerUrls);
    }

    /** What a member is for. */
    public enum Role {
        VOTER,
        LEARNER,
        /** A learner that is to stay one. */
        STANDBY,
        /** A voter that still has the settings of a standby. */
        PROMOTED;

        public static Role of(boolean learner, boolean standby) {
            if (learner) return standby ? STANDBY : LEARNER;
            return standby ? PROMOTED : VOTER;
        }
    }

    /** Whether it has no vote. */
    public boolean learner() {
        return role == Role.LEARNER || role == Role.STANDBY;
    }

    /** How a member is doing. */
    public enum State {
        /** A voter through which an entry was committed, or a learner that has a leader. */
        HEALTHY,
        /** It has a leader, but refused the observer's credentials. */
        UNCHECKED,
        /** It has a leader, but no entry was committed through it in time. */
        STALLED,
        /** It answers, and knows no leader. */
        LEADERLESS,
        /** It does not answer the observer. It may still answer its peers. */
        UNREACHABLE,
        /** The observer has no way to it, but a healthy member is connected to it. */
        HIDDEN,
        /** It was added, and has not joined yet. */
        UNSTARTED
    }

    /** Whether it is a voter through which an entry was committed. */
    public boolean commits() {
        return !learner() && state == State.HEALTHY;
    }

    /** Its name, or else its id. */
    public String label() {
        return name.isEmpty() ? Long.toHexString(id) : name;
    }

    MemberStatus hidden() {
        return new MemberStatus(id, name, role, peerUrls, endpoint, State.HIDDEN, error, sample, vitals, standby);
    }

    /** The volume of its data directory; null if that is not known. */
    public MemberMetrics.@Nullable Volume volume() {
        return vitals == null ? null : vitals.volume();
    }
}
