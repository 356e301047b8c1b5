package io.binnacle.member.start;

import io.binnacle.io.DataLayout;
import io.binnacle.member.apply.Member;
import io.binnacle.member.consensus.MemberSetup;

/** The commands that bring a member back, as its errors name them. */
public final class Remedy {

    private Remedy() {}

    /** Replaces the member with this id, if that is known, by a new one in the same place. */
    public static String replace(long id, MemberSetup setup) {
        return "To bring it back, run against a healthy member: 'etcdctl member remove "
                + (id == 0 || id == Loss.UNKNOWN ? "ID" : Member.hex(id))
                + "' and 'etcdctl member add " + setup.attributes().name() + " --learner --peer-urls="
                + String.join(",", setup.cluster().advertisePeerUrls()) + "'. Move "
                + setup.storage().dataDir().resolve(DataLayout.MEMBER) + walElsewhere(setup)
                + " aside, start this member with the --initial-cluster that is printed and"
                + " --initial-cluster-state=existing, then run 'etcdctl member promote' on its new id."
                + " 'binnacle member replace " + setup.attributes().name() + "' runs those three for you"
                + (new Losses(setup).rejoins() ? "" : "; with BINNACLE_AUTOPILOT=full a wiped member needs none")
                + ". If the others have no quorum, start those that are down first; if these are lost, start the one"
                + " with the newest data with --force-new-cluster";
    }

    private static String walElsewhere(MemberSetup setup) {
        boolean inside =
                setup.log().walDir().startsWith(setup.storage().dataDir().resolve(DataLayout.MEMBER));
        return inside ? "" : " and " + setup.log().walDir();
    }
}
