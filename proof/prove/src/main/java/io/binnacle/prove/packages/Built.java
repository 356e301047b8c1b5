package io.binnacle.prove.packages;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A directory that {@code packages/build} or {@code packages/release} has written to. */
record Built(Path directory) {
    Path server(String ending) throws IOException {
        return find("binnacle-[0-9]*amd64" + ending);
    }

    Path backup(String ending) throws IOException {
        return find("binnacle-etcdbrctl-*amd64" + ending);
    }

    Path console(String ending) throws IOException {
        return find("binnacle-console-*amd64" + ending);
    }

    Path find(String glob) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
            var found = files.iterator();
            Claim.that(found.hasNext(), "no package is named " + glob);
            return found.next();
        }
    }
}
