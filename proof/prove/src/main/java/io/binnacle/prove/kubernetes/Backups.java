package io.binnacle.prove.kubernetes;

import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.regex.Pattern;

/** Checks the backups that the manual sets up. */
final class Backups {
    private static final Pattern REVISION = Pattern.compile("(?m)^revision +(\\d+)");

    private Backups() {}

    /** Writes an object, then waits until a trial restore on the host reaches its revision. */
    static void requireCurrent(ControlPlane plane, Host host, Runnable backUp) {
        long written = Api.version(
                plane.live().apply(Api.DEFAULT_NAMESPACE + "secrets/saved", "{apiVersion: v1, kind: Secret}"));
        backUp.run();
        Waiting.patiently(
                "a full snapshot",
                () -> !host.run("find /var/lib/etcdbrctl -name 'Full-*.gz'").isEmpty());
        Waiting.until(
                "a backup of revision " + written,
                Duration.ofMinutes(5),
                Duration.ofSeconds(10),
                () -> REVISION.matcher(host.follow("verify"))
                        .results()
                        .anyMatch(found -> Long.parseLong(found.group(1)) >= written));
        System.out.println("the backup on " + host.name() + " restores revision " + written + " or later");
    }
}
