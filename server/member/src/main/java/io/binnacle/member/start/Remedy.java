package io.binnacle.member.start;

import io.binnacle.base.text.ReportText;
import io.binnacle.io.DataPart;
import io.binnacle.member.apply.Member;
import io.binnacle.member.setup.MemberSetup;

/** The commands that bring a member back, as its errors name them. */
public final class Remedy {

    private Remedy() {}

    /** Replaces the member with this id, if that is known, by a new one in the same place. */
    public static String replace(long id, MemberSetup setup) {
        return replace(id, setup, true);
    }

    /** The same for a member that may have no files to set aside. */
    public static String replace(long id, MemberSetup setup, boolean hasFiles) {
        return "To bring it back, run "
                + (hasFiles ? "'" + setAside(setup) + "' on its host while it is stopped, and " : "") + "'"
                + command(id, setup) + "' against a healthy member. If there is none, run 'binnacle doctor'";
    }

    /** The command that leaves the member without data. */
    static String setAside(MemberSetup setup) {
        return DataPart.memberCommand(setup.storage().dataDir(), setup.log().walDir());
    }

    /** The command alone. It prefers the id, since a learner that is given by name counts as its own successor. */
    public static String command(long id, MemberSetup setup) {
        return "binnacle member replace "
                + (id == 0 || id == Loss.UNKNOWN
                        ? ReportText.forShell(setup.attributes().name())
                        : Member.hex(id));
    }
}
