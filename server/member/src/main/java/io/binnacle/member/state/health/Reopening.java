package io.binnacle.member.state.health;

/** Thrown by an agent to have the member closed and opened again inside its process. The message says why. */
public final class Reopening extends RuntimeException {

    public Reopening(String why) {
        super(why);
    }
}
