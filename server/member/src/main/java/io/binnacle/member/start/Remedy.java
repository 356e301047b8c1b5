package io.binnacle.member.start;

import io.binnacle.base.text.ReportText;
import io.binnacle.io.DataLayout;
import io.binnacle.member.apply.Member;
import io.binnacle.member.setup.MemberSetup;

/** The commands that bring a member back, as its errors name them. */
public final class Remedy {

    private Remedy() {}

    /** Replaces the member with this id, if that is known, by a new one in the same place. */
    public static String replace(long id, MemberSetup setup) {
        return "To bring it back, move " + setup.storage().dataDir().resolve(DataLayout.MEMBER) + walElsewhere(setup)
                + " aside and run '" + command(id, setup)
                + "' against a healthy member. If there is none, run 'binnacle doctor'";
    }

    /** The command alone. It prefers the id, since a learner that is given by name counts as its own successor. */
    public static String command(long id, MemberSetup setup) {
        return "binnacle member replace "
                + (id == 0 || id == Loss.UNKNOWN
                        ? ReportText.forShell(setup.attributes().name())
                        : Member.hex(id));
    }

    private static String walElsewhere(MemberSetup setup) {
        boolean inside =
                setup.log().walDir().startsWith(setup.storage().dataDir().resolve(DataLayout.MEMBER));
        return inside ? "" : " and " + setup.log().walDir();
    }
}
