package io.binnacle.member.safety.guard;

/** Ends a member that has lost data it had acknowledged. The message gives the evidence and the remedy. */
public final class Amnesia extends RuntimeException {
    Amnesia(String message) {
        super(message, null, true, false); // a stack trace would only hide the remedy
    }
}
