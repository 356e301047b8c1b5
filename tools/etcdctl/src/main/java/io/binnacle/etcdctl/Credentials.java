package io.binnacle.etcdctl;

/**
 * The caller's credentials: an existing token, a user name and password to log in with, or none.
 *
 * @param token a JWT; takes precedence over the other fields
 * @param name the user name; empty for anonymous
 * @param password the user's password
 */
record Credentials(String token, String name, String password) {
    static final Credentials NOBODY = new Credentials("", "", "");

    boolean login() {
        return token.isEmpty() && !name.isEmpty() && !password.isEmpty();
    }
}
