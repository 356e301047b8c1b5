package io.binnacle.cli.directory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** The user and group of a member's files. */
record Owner(int user, int group) {
    private static final int ROOT = 0;

    static Owner of(Path path) throws IOException {
        return new Owner((int) Files.getAttribute(path, "unix:uid"), (int) Files.getAttribute(path, "unix:gid"));
    }

    /** Takes over what root has made. Nobody else may give a file away. */
    void adopt(Path made) throws IOException {
        if (user == ROOT || of(made).user != ROOT) return;
        Files.setAttribute(made, "unix:gid", group, LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(made, "unix:uid", user, LinkOption.NOFOLLOW_LINKS);
    }
}
