package io.binnacle.etcdctl;

import io.binnacle.command.CommandFailure;

/** Exit codes, and factories for the corresponding failures. */
final class Exits {
    static final int ERROR = 1;
    static final int BAD_CONNECTION = 2;
    static final int INVALID_INPUT = 3;
    static final int BAD_FEATURE = 4;
    static final int INTERRUPTED = 5;
    static final int BAD_ARGUMENTS = 128;

    private Exits() {}

    static CommandFailure badArguments(String message) {
        return CommandFailure.of(BAD_ARGUMENTS, message);
    }

    static CommandFailure badFeature(String message) {
        return CommandFailure.of(BAD_FEATURE, message);
    }

    static CommandFailure error(String message) {
        return CommandFailure.of(ERROR, message);
    }
}
