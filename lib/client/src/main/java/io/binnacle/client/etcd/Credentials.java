package io.binnacle.client.etcd;

/**
 * The caller's credentials: an existing token, a user name and password to log in with, or none.
 *
 * @param token a JWT; takes precedence over the other fields
 * @param name the user name; empty for anonymous
 */
public record Credentials(String token, String name, String password) {
    public static final Credentials NOBODY = new Credentials("", "", "");

    public boolean login() {
        return token.isEmpty() && !name.isEmpty() && !password.isEmpty();
    }
}
