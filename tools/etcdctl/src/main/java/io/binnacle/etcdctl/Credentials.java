package io.binnacle.etcdctl;

/**
 * Who asks: a ready token, or a name and a password to log in with, or nobody.
 *
 * @param token a JWT; wins over the others
 * @param name of the user; empty for nobody
 * @param password of the user
 */
record Credentials(String token, String name, String password) {
    static final Credentials NOBODY = new Credentials("", "", "");

    boolean login() {
        return token.isEmpty() && !name.isEmpty() && !password.isEmpty();
    }
}
