package io.binnacle.restore;

import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.io.RestoreIds;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The flags with which every pod of a StatefulSet runs the same restore at every start, while it happens only once.
 *
 * @param id names the restore; empty for an ordinary one
 * @param here whether this is the member that is to be restored
 */
public record Once(String id, boolean here) {

    /** An ordinary restore. */
    public static final Once NONE = new Once("", true);

    /** The command must also have {@code --name}. */
    public static Flag[] flags() {
        return new Flag[] {
            Flag.string("once", "in a StatefulSet: the members' --restore-id; does nothing if the data has it"),
            Flag.string("only-on", "with --once: the pod to restore; does nothing if --name is another")
        };
    }

    public static Once read(FlagValues flags) throws CommandFailure {
        if (!flags.given("once") && !flags.given("only-on")) return NONE;
        if (!RestoreIds.isValid(flags.string("once"))) throw CommandFailure.of(1, "--once must be " + RestoreIds.FORM);
        if (!flags.given("only-on") || !flags.given("name"))
            throw CommandFailure.of(1, "--once needs --only-on and --name");
        return new Once(flags.string("once"), flags.string("only-on").equals(flags.string("name")));
    }

    public boolean isNamed() {
        return !id.isEmpty();
    }

    /** Why there is nothing to do in this data directory, as a sentence; empty if there is. */
    public String skipped(Path dataDir) throws CommandFailure {
        if (!here) return "Another pod does the restore " + id + ".";
        try {
            boolean done = isNamed()
                    && new RestoreIds(BoltAccess.DISK, dataDir.toAbsolutePath())
                            .read()
                            .contains(id);
            return done ? "The restore " + id + " is already done. Another one needs a new id." : "";
        } catch (IOException unreadable) {
            throw CommandFailure.of(1, String.valueOf(unreadable.getMessage()));
        }
    }
}
