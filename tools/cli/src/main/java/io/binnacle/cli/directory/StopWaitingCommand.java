package io.binnacle.cli.directory;

import io.binnacle.base.text.ReportText;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.MemberFiles;
import io.binnacle.io.SystemDisk;
import io.binnacle.io.WaitSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** {@code stop-waiting}: gives the {@link WaitSignal}, and withdraws it if a member runs and does not take it. */
public final class StopWaitingCommand {
    private static final Disk DISK = new SystemDisk();
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private StopWaitingCommand() {}

    public static Command command() {
        return new Command("stop-waiting", "Lets a member that waits go on, at the risk of losing writes")
                .describes("""
                    Ends the wait of a Binnacle member whose /readyz names this command. Writes that only the absent
                    members have are then lost, so start those instead if you can. Run it where the directory is.

                    If the member is stopped, this holds for its next start, within 15 minutes. If it runs and does not
                    wait, nothing is changed, and the exit code is 1.\
                    """)
                .flags(
                        Directories.DATA_DIR,
                        Flag.of(FlagType.DURATION, "timeout", "15s", "how long a running member has to react"))
                .requires("data-dir")
                .exactly(0)
                .runs(StopWaitingCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure, InterruptedException {
        Path dataDir = Directories.dataDir(call);
        Path member = dataDir.resolve(DataLayout.MEMBER);
        if (Files.notExists(dataDir.resolve(DataLayout.SNAP)))
            throw Directories.missing(dataDir.resolve(DataLayout.SNAP));
        WaitSignal signal = new WaitSignal(DISK, dataDir);
        MemberFiles files = new MemberFiles(DISK, dataDir, null);
        try {
            Owner owner = Owner.of(member);
            Path draft = signal.draft(System.currentTimeMillis());
            owner.adopt(draft);
            DISK.rename(draft, signal.path());
            DISK.syncDirectory(member);
            call.out().line(await(signal, files, call.flags().nanos("timeout")));
        } catch (IOException failed) {
            throw Directories.failure(failed);
        }
    }

    private static String await(WaitSignal signal, MemberFiles files, long timeoutNanos)
            throws IOException, CommandFailure, InterruptedException {
        long beganNanos = System.nanoTime();
        while (signal.isGiven()) {
            if (!files.isInUse()) {
                return "The member is not running. If it starts within " + ReportText.of(WaitSignal.LIFETIME)
                        + " and has to wait, it will go on.";
            }
            if (System.nanoTime() - beganNanos > timeoutNanos && signal.take()) {
                DISK.syncDirectory(signal.root().resolve(DataLayout.MEMBER));
                throw CommandFailure.of(
                        1, "nothing was changed: the member is not in a wait that this ends. See its /readyz");
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return "The member waits no longer. It serves once it has a leader.";
    }
}
