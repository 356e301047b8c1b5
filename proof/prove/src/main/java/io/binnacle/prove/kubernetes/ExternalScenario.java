package io.binnacle.prove.kubernetes;

import io.binnacle.base.Check;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Three members that systemd runs from the Debian package, under two API servers, while the network fails. */
final class ExternalScenario {
    private static final String CERTIFICATE = "/etc/etcd/pki/tls.crt";

    private final Site site;
    private final Store store;
    private final List<Host> hosts = new ArrayList<>();
    private final ControlPlane plane;
    private final Members members;

    ExternalScenario(Site site, Store store) throws IOException {
        this.site = site;
        this.store = store;
        Host first = site.boot(Site.CONTROL_HOSTS.getFirst());
        first.follow("certificates");
        for (String name : Site.MEMBER_HOSTS) {
            Host host = site.boot(name);
            host.follow("install");
            if (store == Store.ETCD) {
                host.run(
                        "cp --remove-destination \"$ETCD/server\" /usr/lib/binnacle/bin/etcd",
                        "ETCD=" + site.programs().etcd().directory());
            }
            host.follow("member-keys");
            host.follow("member");
            hosts.add(host);
        }
        for (Host host : hosts) host.run("systemctl start etcd"); // returns once the member has reported readiness
        first.follow("client-keys");
        plane = new ControlPlane(site, first, site.configuration("external"));
        plane.join(Site.CONTROL_HOSTS.get(1));
        members = new Members(site, first);
    }

    void run() {
        members.requireVoters(hosts, store);
        try (Witness witness = new Witness(site, plane, members, Site.MEMBER_HOSTS)) {
            witness.check("init and join", hosts);
            List<Host> connected = new ArrayList<>(hosts);
            witness.check("the leader cut off, " + cutOffLeader(connected).name(), connected);
            cutOffLeader(connected);
            requireRefusal();
            site.network().heal();
            witness.check("two cut off, and back", hosts);
            renew();
            members.leader(hosts).run("systemctl restart etcd");
            witness.check("renewal, and restart of the leader", hosts);
            Host host = hosts.getFirst();
            host.follow("backup-timer");
            Backups.requireCurrent(
                    plane,
                    host,
                    () -> host.run("systemctl is-active etcdbrctl-once.timer; systemctl start etcdbrctl-once"));
        }
    }

    private Host cutOffLeader(List<Host> connected) {
        Host leader = members.leader(connected);
        site.network().isolate(leader.number());
        connected.remove(leader);
        return leader;
    }

    /** Without a quorum, nothing may be written or read as current. */
    private void requireRefusal() {
        Waiting.patiently("all members to miss the leader", () -> hosts.stream().noneMatch(members::knowsLeader));
        Api api = plane.live();
        String secrets = Api.DEFAULT_NAMESPACE + "secrets?timeout=5s";
        for (Https.Reply reply :
                List.of(api.send("POST", secrets, "{\"metadata\": {\"name\": \"refused\"}}"), api.tryGet(secrets))) {
            boolean unavailable = reply.status() == 0 || reply.status() == 429 || reply.status() >= 500;
            Check.that(unavailable, "without a quorum, an API server answered " + reply);
        }
    }

    private void renew() {
        plane.hosts().getFirst().follow("certificates");
        for (Host host : hosts) {
            String old = host.read(CERTIFICATE);
            host.follow("member-keys");
            Check.that(!host.read(CERTIFICATE).equals(old), "the script renewed nothing");
            Members.requireCertificate(host, 2379, CERTIFICATE, "/etc/etcd/pki/tls.key");
            String restarts =
                    host.run("systemctl show --value -p NRestarts etcd").strip();
            Check.that(restarts.equals("0"), "systemd had to restart " + host.name());
        }
    }
}
