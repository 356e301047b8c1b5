package io.binnacle.prove.kubernetes;

import io.binnacle.base.Check;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Moves a serving control plane from etcd to Binnacle with {@code kubeadm upgrade}, and back. */
final class MoveScenario {
    private MoveScenario() {}

    static void run(Site site) throws IOException {
        ControlPlane plane = ControlPlane.init(site, Store.ETCD.stacked(site));
        for (String name : Site.CONTROL_HOSTS.subList(1, 3)) plane.join(name);
        Host first = plane.hosts().getFirst();
        Members members = new Members(site, first);
        members.requireVoters(plane.hosts(), Store.ETCD);
        try (Witness witness = new Witness(site, plane, members, Site.CONTROL_HOSTS)) {
            witness.check("three hosts on etcd", plane.hosts());
            first.follow("install");
            first.follow("prepare");
            for (Store store : List.of(Store.BINNACLE, Store.ETCD)) {
                plane.configure(store.stacked(site));
                first.follow("upload");
                List<Host> order = new ArrayList<>(plane.hosts());
                order.sort(Comparator.comparing(members.leader(order)::equals)); // the leader last
                for (Host host : order) {
                    String role = members.leader(plane.hosts()).equals(host) ? "leader " : "follower ";
                    if (store == Store.BINNACLE) {
                        host.follow("upgrade");
                    } else {
                        host.follow("back");
                    }
                    plane.awaitPods(host);
                    Check.that(members.store(host) == store, host.name() + " does not run " + store);
                    witness.check(role + host.name() + " to " + store, plane.hosts());
                }
                members.requireVoters(plane.hosts(), store);
            }
        }
    }
}
