package io.binnacle.restore;

import io.binnacle.base.text.GoQuote;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.io.RestoreIds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The flags with which every pod of a StatefulSet runs the same restore at every start, while it happens only once.
 *
 * @param id names the restore; empty for an ordinary one
 * @param here whether this is the member that is to be restored
 * @param moment the flags that say what comes back, as they were typed, since "10m ago" is another time at each start
 */
public record Once(String id, boolean here, String moment) {

    /** An ordinary restore. */
    public static final Once NONE = new Once("", true, "");

    private static final List<String> MOMENT_FLAGS =
            List.of("only-on", "latest", "to-revision", "to-time", "before-change-of", "timeline", "snapshot-file");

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
        String moment = MOMENT_FLAGS.stream()
                .filter(name -> flags.has(name) && flags.given(name))
                .map(name -> "--" + name + "=" + GoQuote.quote(flags.text(name)))
                .collect(Collectors.joining(" "));
        return new Once(flags.string("once"), flags.string("only-on").equals(flags.string("name")), moment);
    }

    public boolean isNamed() {
        return !id.isEmpty();
    }

    /**
     * Why there is nothing to do in this data directory, as a sentence; empty if there is.
     *
     * @throws CommandFailure if the id was used for another moment. Every pod fails then, or the others would serve
     */
    public String skipped(Path dataDir) throws CommandFailure {
        if (!isNamed()) return "";
        try {
            RestoreIds ids = new RestoreIds(BoltAccess.DISK, dataDir.toAbsolutePath());
            String earlier = ids.moment(id).orElse(moment);
            if (!earlier.equals(moment)) {
                throw CommandFailure.of(
                        1,
                        "the restore " + id + " was done with " + earlier + ", and now has " + moment
                                + ": scale to 0 and give it a new id, or remove the moment to keep the present data");
            }
            if (!here) return "Another pod does the restore " + id + ".";
            return ids.read().contains(id) ? "The restore " + id + " is already done. Another one needs a new id." : "";
        } catch (IOException unreadable) {
            throw CommandFailure.of(1, String.valueOf(unreadable.getMessage()));
        }
    }
}
