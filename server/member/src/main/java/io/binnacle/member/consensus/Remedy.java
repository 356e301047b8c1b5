package io.binnacle.member.consensus;

import io.binnacle.member.apply.Member;

/** The commands that bring a member back, as its errors name them. */
public final class Remedy {

    private Remedy() {}

    /** Replaces the member with this id by a new one in the same place. */
    public static String replace(long id, MemberSetup setup) {
        return "To bring it back, run against a healthy member: 'etcdctl member remove " + Member.hex(id)
                + "' and 'etcdctl member add " + setup.attributes().name() + " --learner --peer-urls="
                + String.join(",", setup.cluster().advertisePeerUrls()) + "'. Move "
                + DataDirectory.member(setup.storage().dataDir()) + walElsewhere(setup)
                + " aside, start this member with the --initial-cluster that is printed and"
                + " --initial-cluster-state=existing, then run 'etcdctl member promote' on its new id. If the others"
                + " have no quorum, start those that are down first; if these are lost, start the one with the newest"
                + " data with --force-new-cluster";
    }

    private static String walElsewhere(MemberSetup setup) {
        boolean inside = setup.log()
                .walDir()
                .startsWith(DataDirectory.member(setup.storage().dataDir()));
        return inside ? "" : " and " + setup.log().walDir();
    }
}
