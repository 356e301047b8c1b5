package io.binnacle.etcd.log;

import io.binnacle.io.LocalDatagram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The local socket of systemd's journal. */
record JournalSocket(String path) implements Logs.Journal {

    /** systemd's standard socket path. */
    static final JournalSocket SYSTEM = new JournalSocket("/run/systemd/journal/socket");

    @Override
    public String absence() {
        return Files.exists(Path.of(path)) ? "" : "dial unixgram " + path + ": connect: no such file or directory";
    }

    @Override
    public void send(byte[] datagram) throws IOException {
        LocalDatagram.send(path, datagram);
    }
}
