package io.binnacle.member.safety.guard;

import io.binnacle.base.Check;
import io.binnacle.io.Disk;
import io.binnacle.io.WaitSignal;
import io.binnacle.member.replication.ports.LocalMember;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what the guard waits for, and looks for the file with which an operator ends the wait. Core thread only. */
final class WaitNotice {

    private static final Logger LOG = LoggerFactory.getLogger(WaitNotice.class);
    private static final long REMINDER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LocalMember member;
    private final WaitSignal signal;
    /** When the wait is logged next. One that ends within two election timeouts, or 10 s, is never logged. */
    private long remindNanos;

    /** Whether the signal was given before the start. */
    private final boolean early;
    /** Such a signal counts from then on, when the peers have had their time to answer. */
    private final long answeredNanos;

    private boolean released;

    /** Takes a signal that is there already, so that it cannot outlast this start. */
    WaitNotice(LocalMember member, Disk disk) throws IOException {
        this.member = member;
        this.signal = new WaitSignal(disk, member.setup().storage().dataDir());
        this.remindNanos =
                member.clock().nanoTime() + Math.min(2 * member.setup().timing().electionNanos(), REMINDER_NANOS);
        this.answeredNanos = remindNanos;
        boolean given = signal.isGiven();
        this.early = given && signal.isFresh(member.clock().wallMillis());
        if (!given || !signal.take()) return;
        disk.syncDirectory(Check.present(signal.path().getParent()));
        if (early) return;
        LOG.atWarn()
                .addKeyValue("path", signal.path().toString())
                .addKeyValue("remedy", "if it was meant for this start, run: " + signal.command())
                .log("ignoring a signal to stop waiting that may be left from an earlier wait");
    }

    /** Whether the operator has ended the wait. */
    boolean isReleased() {
        return released;
    }

    /** Shows a wait that the operator can end. */
    void showWithRelease(String reason) throws IOException {
        if (!reason.isEmpty())
            released |= signal.take() || (early && member.clock().nanoTime() - answeredNanos >= 0);
        show(
                reason.isEmpty() || released
                        ? reason
                        : reason + ". To go on at the risk of losing writes, run: " + signal.command());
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
