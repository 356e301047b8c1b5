package io.binnacle.prove.kubernetes;

import io.binnacle.base.Check;
import java.io.IOException;

/** The life of a control plane whose members are kubeadm's static pods, from init to reset. */
final class StackedScenario {
    private static final String PKI = "/etc/kubernetes/pki/etcd/";

    private final Site site;
    private final Store store;
    private final ControlPlane plane;
    private final Members members;
    private final Witness witness;

    StackedScenario(Site site, Store store) throws IOException {
        this.site = site;
        this.store = store;
        plane = ControlPlane.init(site, store.stacked(site));
        members = new Members(site, plane.hosts().getFirst());
        witness = new Witness(site, plane, members, Site.CONTROL_HOSTS);
    }

    void run() throws IOException {
        try (witness) {
            check("init");
            for (String name : Site.CONTROL_HOSTS.subList(1, 3)) {
                plane.join(name);
                check("join of " + name);
            }
            Host lost = loseLeader();
            Host survivor = plane.hosts().getFirst();
            survivor.follow("install");
            survivor.follow("backup-pod");
            plane.awaitPods(survivor);
            survivor.follow("forget", "LOST=" + lost.name());
            plane.join(lost.name());
            check("replacement of " + lost.name());
            plane.hosts().forEach(StackedScenario::renew);
            check("renewal of certificates");
            Backups.requireCurrent(plane, survivor, () -> {});
            while (plane.hosts().size() > 1) {
                Host leader = members.leader(plane.hosts());
                reset(leader);
                check("reset of the leader, " + leader.name());
            }
        }
        reset(plane.hosts().getFirst());
    }

    private Host loseLeader() {
        Host lost = members.leader(plane.hosts());
        site.network().isolate(lost.number()); // a dead host does not close its connections
        plane.drop(lost);
        witness.check("loss of the leader, " + lost.name(), plane.hosts());
        site.network().heal();
        return lost;
    }

    private static void renew(Host host) {
        String old = host.read(PKI + "server.crt");
        host.follow("renew");
        Check.that(!host.read(PKI + "server.crt").equals(old), "kubeadm renewed nothing");
        Members.requireCertificate(host, 2379, PKI + "server.crt", PKI + "server.key");
        Members.requireCertificate(host, 2380, PKI + "peer.crt", PKI + "peer.key");
    }

    private void reset(Host host) {
        host.follow("reset");
        String left = host.run("find /var/lib/etcd -mindepth 1");
        Check.that(left.isEmpty(), "the reset of " + host.name() + " left " + left);
        plane.drop(host);
    }

    private void check(String step) {
        members.requireVoters(plane.hosts(), store);
        witness.check(step, plane.hosts());
    }
}
