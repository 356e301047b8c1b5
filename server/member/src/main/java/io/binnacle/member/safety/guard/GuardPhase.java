package io.binnacle.member.safety.guard;

/** How far a member has come between its start and its catching up, as {@link AmnesiaGuard} sees it. */
sealed interface GuardPhase {

    /** It applies its log again, up to an index. Until then its membership is not to be relied on. */
    record Replaying(long untilIndex, GuardPhase next) implements GuardPhase {}

    /** It is alone, on new or copied data. It takes no messages and elects nobody while former peers may call. */
    record AwaitingCallers() implements GuardPhase {}

    /** It was started with {@code --force-new-cluster}, so it neither asks its former peers nor hears them. */
    record Forced() implements GuardPhase {}

    /** It takes the messages of the peers that it has checked, as far as its {@link Quarantine} allows. */
    record CatchingUp() implements GuardPhase {}

    /** It has published itself through the log. */
    record CaughtUp() implements GuardPhase {}

    default boolean leadsTo(GuardPhase other) {
        return switch (this) {
            case Replaying replaying -> other.equals(replaying.next());
            case AwaitingCallers unused -> other instanceof CatchingUp;
            case Forced unused -> other instanceof CaughtUp;
            case CatchingUp unused -> other instanceof CaughtUp;
            case CaughtUp unused -> false;
        };
    }
}
