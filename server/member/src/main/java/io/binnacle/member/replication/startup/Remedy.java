package io.binnacle.member.replication.startup;

import io.binnacle.base.text.ReportText;
import io.binnacle.io.DataPart;
import io.binnacle.member.state.config.MemberSetup;

/** The commands that bring a member back, as its errors name them. */
public final class Remedy {

    /** How pods turn TLS for peers on or off. A sole voter has no peer to lose touch with. */
    public static final String CHANGE_PEER_TLS = "TLS for peers changes only in a cluster of one. Roll the change back,"
            + " and delete each pod that still says this. With persistent volumes, then repeat it together with a scale"
            + " to 1, and scale up once that pod is ready";

    private Remedy() {}

    /** Replaces the member with this id by a new one in the same place. */
    public static String replace(long id, MemberSetup setup) {
        return replace(new DataOwner.Known(id), setup, true);
    }

    /** The same for a member that may not know its id, or have no files to set aside. */
    public static String replace(DataOwner owner, MemberSetup setup, boolean hasFiles) {
        return "To bring it back, run "
                + (hasFiles ? "'" + setAside(setup) + "' on its host while it is stopped, and " : "") + "'"
                + command(owner, setup) + "' against a healthy member. If there is none, run 'binnacle doctor'";
    }

    /** The command that leaves the member without data. */
    static String setAside(MemberSetup setup) {
        return DataPart.memberCommand(setup.storage().dataDir(), setup.log().walDir());
    }

    /** The command alone. It prefers the id, since a learner that is given by name counts as its own successor. */
    public static String command(DataOwner owner, MemberSetup setup) {
        return "binnacle member replace "
                + (owner instanceof DataOwner.Known
                        ? owner.hex()
                        : ReportText.forShell(setup.attributes().name()));
    }
}
