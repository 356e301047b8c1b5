package io.binnacle.prove.incidents;

import io.binnacle.prove.cluster.MemberDamage;
import io.binnacle.prove.incidents.Incident.Trait;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The incidents in which a disk is slow or corrupts data. */
final class DiskIncidents {
    private static final Duration FOR_GOOD = Duration.ofHours(1);
    private static final Duration SETTLE_MAX = Duration.ofSeconds(30);
    private static final String CHECKS = "--corrupt-check-time=5s";

    private DiskIncidents() {}

    static List<Incident> all() {
        return List.of(
                Incident.of(
                                "3",
                                "the leader's syncs take 400 ms",
                                scene -> scene.disk(0).delay(Duration.ofMillis(400), ""),
                                scene -> scene.step(_ -> scene.membership().moveLeader(0, 1)))
                        .until(scene -> scene.isDeposed(0, 1))
                        .with(Trait.SLOW_DISKS),
                stall("4", "the leader's disk stalls", ""),
                stall("4a", "only its database stalls", "/db"),
                Incident.of(
                        "5c",
                        "a damaged log",
                        scene -> whileStopped(scene, MemberDamage::flipLogBit),
                        scene -> Runbooks.replace(scene, 2)),
                Incident.of(
                        "5d",
                        "a damaged page",
                        scene -> whileStopped(scene, MemberDamage::overwriteLeafHeader),
                        scene -> Runbooks.replace(scene, 2)),
                flip("10", "a bit flips in a value", 2, false),
                flip("10a", "the same with `--corrupt-check-time`", 2, true).withFlag(CHECKS),
                flip("10b", "the same on the leader", 0, true).withFlag(CHECKS));
    }

    private static Incident stall(String row, String title, String files) {
        Incident.Act fault = scene -> {
            scene.writeOff(0);
            scene.disk(0).delay(FOR_GOOD, files);
        };
        return Incident.of(
                        row,
                        title,
                        fault,
                        scene -> scene.step(_ -> scene.cluster().kill(0)))
                .until(scene -> scene.isDeposed(0, 1))
                .with(Trait.SLOW_DISKS);
    }

    private interface Damage {
        void to(Path dataDir) throws IOException;
    }

    private static void whileStopped(Scene scene, Damage damage) throws IOException {
        scene.cluster().stop(2);
        damage.to(scene.dataDir(2));
        scene.launch(2);
    }

    private static Incident flip(String row, String title, int member, boolean alarmed) {
        Incident.Act cure = scene -> {
            Runbooks.replace(scene, member);
            if (alarmed) Runbooks.etcdctl(scene, 1, "alarm", "disarm");
        };
        return Incident.of(row, title, scene -> flipKnownValue(scene, member), cure)
                .after(scene -> settle(scene, member));
    }

    /** Waits until the known value lies on a page that later writes leave alone. */
    private static void settle(Scene scene, int member) {
        for (int i = 0; i < 8; i++) {
            scene.client(0).awaitPut("/registry/ballast/" + i, "x".repeat(8192));
        }
        Waiting.until(
                "a commit",
                SETTLE_MAX,
                Duration.ofMillis(200),
                () -> MemberDamage.contents(scene.cluster().database(member)).contains("/registry/ballast/7"));
    }

    /** Changes the file of the running member, in every copy that it holds of the page. */
    private static void flipKnownValue(Scene scene, int member) throws IOException {
        MemberDamage.replaceFirstByte(
                scene.cluster().database(member), PacedRequests.MARK, PacedRequests.MARK.charAt(0) ^ 1);
        Waiting.until("the damage to show", SETTLE_MAX, () -> !scene.serves(member));
    }
}
