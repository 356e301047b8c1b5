package io.binnacle.member.state.commands;

/**
 * The caller's identity, captured when the request was admitted.
 *
 * @param user the user name; empty without credentials
 * @param authRevision the auth revision at which the credentials were resolved; 0 without credentials
 */
public record Identity(String user, long authRevision) {

    /** A request without credentials. */
    public static final Identity NONE = new Identity("", 0);
}
