package io.binnacle.member.guard;

import io.binnacle.base.text.ReportText;
import io.binnacle.io.Disk;
import io.binnacle.member.consensus.LocalMember;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what the guard waits for, and looks for the file with which an operator ends the wait. Core thread only. */
final class WaitNotice {

    private static final Logger LOG = LoggerFactory.getLogger(WaitNotice.class);
    private static final long REMINDER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LocalMember member;
    private final Disk disk;
    private final Path signal;
    /** When the wait is logged next. One that ends within two election timeouts is never logged. */
    private long remindNanos;

    private boolean released;

    /** Deletes a signal that came too late for an earlier wait. */
    WaitNotice(LocalMember member, Disk disk, GuardFile file) throws IOException {
        this.member = member;
        this.disk = disk;
        this.signal = file.path().resolveSibling("stop-waiting");
        this.remindNanos =
                member.clock().nanoTime() + 2 * member.setup().timing().electionNanos();
        takeSignal();
    }

    private boolean takeSignal() throws IOException {
        boolean given = disk.exists(signal);
        if (given) disk.delete(signal);
        return given;
    }

    /** Whether the operator has ended the wait. */
    boolean isReleased() {
        return released;
    }

    /** Shows a wait that the operator can end. */
    void showWithRelease(String reason) throws IOException {
        if (!reason.isEmpty()) released |= takeSignal();
        show(
                reason.isEmpty() || released
                        ? reason
                        : reason + ". To go on at the risk of losing writes, run: touch "
                                + ReportText.forShell(signal.toAbsolutePath().toString()));
    }

    /** Shows a wait, or its end if the reason is empty. */
    void show(String reason) {
        long now = member.clock().nanoTime();
        boolean reminds = !reason.isEmpty() && now - remindNanos >= 0;
        if (reminds) {
            remindNanos = now + REMINDER_NANOS;
            LOG.atWarn().addKeyValue("reason", reason).log("this member waits, and serves no client yet");
        }
        if (!reminds && member.health().waitsFor().isEmpty()) return;
        member.health().waitsFor(reason.isEmpty() ? "it waits for a leader" : reason);
    }
}
