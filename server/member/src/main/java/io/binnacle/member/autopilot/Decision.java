package io.binnacle.member.autopilot;

/** An action that a {@link Pilot} wants to take. Implementations are values, and add what the action needs. */
public interface Decision {

    /** Its kind. */
    Action action();

    /** What was observed, in a few words for the operator. */
    String reason();
}
