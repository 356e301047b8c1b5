package io.binnacle.packager;

import java.io.IOException;

/** Something the user must put right. The message says what and how. */
final class PackagingFailure extends IOException {
    private static final long serialVersionUID = 1;

    PackagingFailure(String message) {
        super(message);
    }
}
