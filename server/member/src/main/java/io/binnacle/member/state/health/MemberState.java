package io.binnacle.member.state.health;

/** What a member may do, from the moment it is opened until it is closed. */
public sealed interface MemberState {

    /** It has not caught up since its start. A lone founder elects nobody while it listens for former peers. */
    record Starting(LogEnd electable) implements MemberState {}

    /** It has not caught up, and its directory is a copy or was rolled back. */
    record OnCopy(LogEnd electable) implements MemberState {}

    /** It has not caught up, and another pod of its StatefulSet serves a different cluster, or is yet to say. */
    record Held() implements MemberState {
        @Override
        public LogEnd electable() {
            return LogEnd.UNREACHABLE;
        }
    }

    /** Its StatefulSet has shrunk. It votes and serves until the leader removes it. */
    record Leaving() implements MemberState {}

    /** It has caught up, and nothing is known against it. */
    record Serving() implements MemberState {}

    /** A write or sync does not end. If it {@code sheds}, it sends its clients to other members. */
    record Stalled(boolean sheds) implements MemberState {}

    /** Its database is damaged. It goes on storing and applying entries, and keeps its data to itself. */
    record Fenced(LogEnd electable) implements MemberState {}

    /** Its database is unreadable, so it runs on an empty one. It stores entries, but applies none. */
    record StandIn(LogEnd electable) implements MemberState {}

    /** Its log is not the one that its peers count on. It is about to end, or to ask for a new id. */
    record Lost() implements MemberState {
        @Override
        public LogEnd electable() {
            return LogEnd.UNREACHABLE;
        }
    }

    /** The oldest log that the member helps to elect, on top of Raft's own rule. */
    default LogEnd electable() {
        return LogEnd.NONE;
    }

    /** Whether the member may vote for a candidate with this log. It campaigns only if its own log passes. */
    default boolean mayVote(LogEnd candidate) {
        return candidate.compareTo(electable()) >= 0;
    }

    /**
     * Whether the member may keep leading once it is elected. If not, it hands over. It may have to be elected first,
     * since it can have entries that nobody else has.
     */
    default boolean mayLead() {
        return this instanceof Serving || this instanceof Starting || this instanceof OnCopy;
    }

    default boolean mayServe() {
        return this instanceof Serving
                || this instanceof Leaving
                || (this instanceof Stalled stalled && !stalled.sheds());
    }

    /** Whether the member must keep its data from clients and peers. */
    default boolean isDamaged() {
        return this instanceof Fenced || this instanceof StandIn;
    }

    /** Whether the member can get from this state to another without being opened again. */
    default boolean leadsTo(MemberState next) {
        boolean starts = this instanceof Starting || this instanceof OnCopy || this instanceof Held;
        boolean hasDatabaseAndLog = !(this instanceof StandIn || this instanceof Lost);
        return switch (next) {
            case Starting unused -> this instanceof Starting || this instanceof Held;
            case OnCopy unused -> starts;
            case Held unused -> starts;
            case Leaving unused -> hasDatabaseAndLog;
            case Serving unused -> hasDatabaseAndLog;
            case Stalled unused -> hasDatabaseAndLog;
            case Fenced unused -> hasDatabaseAndLog;
            case StandIn unused -> this instanceof StandIn;
            case Lost unused -> true;
        };
    }
}
