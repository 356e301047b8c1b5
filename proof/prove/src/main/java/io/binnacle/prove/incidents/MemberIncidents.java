package io.binnacle.prove.incidents;

import io.binnacle.prove.incidents.Incident.Trait;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The incidents in which members lose their data, their machine, their address or their trust. */
final class MemberIncidents {
    private static final Duration LAG = Duration.ofSeconds(2);
    /** Long enough for two members to start and to elect one of them. */
    private static final Duration ABSENCE = Duration.ofSeconds(8);

    private MemberIncidents() {}

    static List<Incident> all() {
        return List.of(
                Incident.of("5", "a lost directory", scene -> wipe(scene, 2), scene -> Runbooks.replace(scene, 2)),
                Incident.of(
                                "5a",
                                "the same, and its flags name only itself",
                                scene -> wipe(scene, 0),
                                scene -> Runbooks.replace(scene, 0))
                        .with(Trait.GROWN),
                Incident.of(
                        "5b",
                        "an emptied voter returns while another is down",
                        MemberIncidents::forget,
                        scene -> Runbooks.replace(scene, scene.serves(1) ? 0 : 1)),
                Incident.of(
                        "7",
                        "a dead machine and its successor",
                        MemberIncidents::startSuccessor,
                        MemberIncidents::admit),
                Incident.of("8", "the quorum is lost for good", MemberIncidents::loseQuorum, Runbooks::recover)
                        .with(Trait.BY_HAND),
                Incident.of("9", "certificates from a new CA", MemberIncidents::reissue, MemberIncidents::restartOthers)
                        .with(Trait.PEER_TLS),
                Incident.of(
                        "12",
                        "a learner is never promoted",
                        MemberIncidents::addLearner,
                        scene -> scene.step(_ -> scene.membership().promote(0, 2))),
                Incident.of(
                        "13",
                        "a peer address changes",
                        MemberIncidents::move,
                        scene -> scene.step(_ ->
                                scene.membership().update(0, 2, scene.cluster().peerUrl(2)))));
    }

    private static void wipe(Scene scene, int member) throws IOException {
        scene.cluster().wipe(member);
        scene.launch(member);
    }

    /** Only m0 and m1 have the newest writes. m1 forgets them, and meets m2 while m0 is down. */
    private static void forget(Scene scene) throws IOException {
        scene.cluster().kill(2);
        scene.superviseFor(LAG);
        scene.cluster().kill(0);
        scene.cluster().wipe(1);
        scene.pointAtOthers(1);
        scene.launch(2);
        scene.launch(1);
        scene.superviseFor(ABSENCE);
        scene.launch(0);
    }

    private static void startSuccessor(Scene scene) throws IOException {
        scene.cluster().wipe(2);
        scene.cluster().move(2);
        scene.pointAtOthers(2);
        scene.launch(2);
    }

    private static void admit(Scene scene) throws Exception {
        scene.cluster().kill(2); // its start is counted below
        scene.step(_ -> scene.membership().remove(0, 2));
        Runbooks.add(scene, 0, 2);
    }

    private static void loseQuorum(Scene scene) {
        scene.cluster().kill(0);
        scene.cluster().kill(1);
    }

    /** Certificates are checked only when a connection opens, so one member is restarted. */
    private static void reissue(Scene scene) throws Exception {
        scene.issuePeerCertificate("second CA");
        scene.cluster().stop(2);
        scene.launch(2);
    }

    private static void restartOthers(Scene scene) throws Exception {
        Runbooks.restart(scene, 1);
        Runbooks.restart(scene, 0);
    }

    private static void addLearner(Scene scene) throws IOException {
        scene.cluster().stop(2);
        scene.cluster().wipe(2);
        scene.membership().remove(0, 2);
        scene.cluster().prepareToJoin(2, scene.membership().add(0, 2, true));
        scene.launch(2);
    }

    private static void move(Scene scene) {
        scene.cluster().stop(2);
        scene.cluster().move(2);
        scene.pointAtOthers(2);
        scene.launch(2);
    }
}
