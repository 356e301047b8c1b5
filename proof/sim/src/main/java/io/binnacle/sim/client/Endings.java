package io.binnacle.sim.client;

import io.binnacle.base.Code;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.util.Set;

/**
 * The statuses a call may end with under any fault. Whether the state has rightly refused a request
 * depends on concurrent events, and is checked at the end.
 */
public final class Endings {

    /** Transient errors that etcd reports with code UNKNOWN; a retry may succeed. */
    private static final Set<String> MOMENTARY = Set.of(
            "etcdserver: too many requests",
            "raft proposal dropped",
            "not a primary lessor",
            "etcdserver: re-configuration failed due to not enough started members",
            "etcdserver: request timed out, leader transfer took too long");

    public static final String OF_LEARNERS = "etcdserver: rpc not supported for learner";
    public static final String OLD_RIGHTS = "etcdserver: revision of auth store is old";
    // sent before auth was enabled, applied after
    public static final String NO_USER = "etcdserver: user name is empty";
    public static final String UNKNOWN_USER = "etcdserver: user name not found";
    public static final String NO_LEASE = "etcdserver: requested lease not found";

    private static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";
    // disk failure, or a snapshot was received
    private static final String WITHOUT_DISK = "defragmentation ended early";
    // a member near its quota gives up a snapshot rather than its writes
    private static final String CROWDED_OUT =
            "reading the database: the transfer was too slow: the pages that it held would have filled the quota";
    // a half-sent watch response cannot be completed; clients resume on a new stream
    private static final String OVERTAKEN = "mvcc: compacted while the events were being sent";
    private static final String REVOKE = "/etcdserverpb.Lease/LeaseRevoke";
    private static final String SNAPSHOT = "/etcdserverpb.Maintenance/Snapshot";
    /** Methods for which these clients' requests are always valid, except when revoking a lease that is gone. */
    private static final Set<String> NEVER_REFUSED = Set.of(
            REVOKE,
            "/etcdserverpb.Lease/LeaseKeepAlive",
            "/etcdserverpb.Lease/LeaseTimeToLive",
            "/etcdserverpb.Maintenance/Defragment",
            SNAPSHOT,
            "/etcdserverpb.Watch/Watch");

    private Endings() {}

    /** Whether a status refuses the caller, and not the request. */
    static boolean denies(Status status) {
        return status.code() == Code.PERMISSION_DENIED
                || status.code() == Code.UNAUTHENTICATED
                || status.message().equals(UNKNOWN_USER);
    }

    /** Checks the final status that a host returned for a call. */
    static void judge(World world, Host host, String path, Status status) {
        boolean rotten = world.now() < host.rottenUntilNanos;
        boolean sound = switch (status.code()) {
            case OK, UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> true;
            case INVALID_ARGUMENT, NOT_FOUND, OUT_OF_RANGE, RESOURCE_EXHAUSTED, FAILED_PRECONDITION ->
                switch (status.message()) {
                    case OF_LEARNERS -> host.joined();
                    case OLD_RIGHTS, NO_USER, NO_SPACE -> true; // in clusters with auth or a quota
                    case NO_LEASE -> path.equals(REVOKE) || !NEVER_REFUSED.contains(path);
                    default -> !NEVER_REFUSED.contains(path);
                };
            case UNKNOWN ->
                MOMENTARY.contains(status.message())
                        || status.message().startsWith(WITHOUT_DISK)
                        || (path.equals(SNAPSHOT) && status.message().equals(CROWDED_OUT))
                        || (path.endsWith("/Authenticate") && status.message().endsWith("no password user"))
                        || path.startsWith("/v3"); // locks and elections use this code for every error
            case INTERNAL -> status.message().equals(OVERTAKEN) || rotten;
            case DATA_LOSS -> world.isCorrupted() || rotten;
            case UNIMPLEMENTED -> path.endsWith("/RangeStream");
            case ALREADY_EXISTS, PERMISSION_DENIED, ABORTED, UNAUTHENTICATED -> false;
        };
        if (!sound) throw new Violation("answers", "host " + host.number() + " ended " + path + " with " + status);
    }
}
