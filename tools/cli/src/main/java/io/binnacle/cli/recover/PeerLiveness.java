package io.binnacle.cli.recover;

import io.binnacle.base.StandbyNames;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.status.Surveyor;
import io.binnacle.command.CommandFailure;
import io.binnacle.member.state.commands.Member;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Which of a survivor's peers still respond.
 *
 * @param quorum whether one of them commits, or has a leader but refuses our credentials
 * @param running the ids of those that answer on a client URL
 * @param listening the ids of those whose peer port takes connections. This needs no certificate and no login
 */
record PeerLiveness(boolean quorum, Set<Long> running, Set<Long> listening) {

    /**
     * Asks at the URLs that the survivor knows.
     *
     * @param endpoints further client URLs to ask
     * @param peerPorts whether to probe the peer ports too
     */
    static PeerLiveness of(Survivor survivor, Surveyor surveyor, List<String> endpoints, boolean peerPorts)
            throws CommandFailure, InterruptedException {
        List<String> all = new ArrayList<>(endpoints);
        Set<Long> ids = new HashSet<>();
        Set<Long> listening = new HashSet<>();
        for (Member member : survivor.others()) {
            ids.add(member.id());
            all.addAll(StandbyNames.clientUrls(member.name(), member.clientUrls()));
            if (peerPorts && member.peerUrls().stream().anyMatch(url -> Surveyor.isOpen(url, surveyor.reachNanos()))) {
                listening.add(member.id());
            }
        }
        Set<Long> running = new HashSet<>();
        boolean quorum = false;
        if (all.isEmpty()) return new PeerLiveness(quorum, running, listening);
        ClusterStatus status = surveyor.at(all).status();
        for (MemberStatus member : status.members()) {
            // Another cluster may have taken over an address. Without a login, a member tells only its own id.
            boolean ours =
                    status.clusterId() == 0 ? ids.contains(member.id()) : status.clusterId() == survivor.clusterId();
            if (!ours || member.sample() == null) continue;
            running.add(member.id());
            quorum |= member.commits() || member.state() == MemberStatus.State.UNCHECKED;
        }
        return new PeerLiveness(quorum, running, listening);
    }
}
