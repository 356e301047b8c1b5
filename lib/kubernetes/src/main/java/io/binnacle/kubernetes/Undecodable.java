package io.binnacle.kubernetes;

/** A value is malformed, too large or cannot be decrypted. The message never quotes it: it may be a secret. */
final class Undecodable extends Exception {
    Undecodable(String reason) {
        super(reason, null, false, false);
    }
}
