package io.binnacle.member.autopilot;

/** An action that some rules ask for. Implementations are values, and add what the action needs. */
public interface Decision {

    /** Its kind. */
    Action action();

    /** What was observed, in a few words for the operator. */
    String reason();
}
