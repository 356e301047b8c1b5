package io.binnacle.sim.client;

import io.binnacle.rpc.Status;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Violation;
import java.util.Set;

/**
 * How a call may end, whatever befell the cluster. Clients here ask for nothing odd, so most errors are a member's own
 * fault. Whether the refusal of an operation on keys is right depends on what happened meanwhile, and is judged when
 * all is over.
 */
final class Endings {

    /** What etcd tells with the code UNKNOWN, and means that a later attempt may succeed. */
    private static final Set<String> MOMENTARY = Set.of(
            "etcdserver: too many requests",
            "raft proposal dropped",
            "not a primary lessor",
            "etcdserver: re-configuration failed due to not enough started members",
            "etcdserver: request timed out, leader transfer took too long");

    private static final String OF_LEARNERS = "etcdserver: rpc not supported for learner";
    private static final String OLD_RIGHTS = "etcdserver: revision of auth store is old";
    // asked before the cluster knew users, carried out after that
    private static final String NO_USER = "etcdserver: user name is empty";
    private static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";
    // the disk failed, or a received database came
    private static final String WITHOUT_DISK = "defragmentation ended early";
    private static final String NO_LEASE = "etcdserver: requested lease not found";
    private static final String REVOKE = "/etcdserverpb.Lease/LeaseRevoke";
    /**
     * Methods whose requests, as clients here make them, can always be carried out, but for a revocation of what is
     * gone.
     */
    private static final Set<String> NEVER_REFUSED = Set.of(
            REVOKE,
            "/etcdserverpb.Lease/LeaseGrant",
            "/etcdserverpb.Lease/LeaseKeepAlive",
            "/etcdserverpb.Lease/LeaseTimeToLive",
            "/etcdserverpb.Maintenance/Defragment",
            "/etcdserverpb.Maintenance/Snapshot",
            "/etcdserverpb.Watch/Watch");

    private Endings() {}

    /** Judges the end of a call of a method that a host has given. */
    static void judge(Host host, String path, Status status) {
        boolean sound = switch (status.code()) {
            case OK, UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> true;
            case INVALID_ARGUMENT, NOT_FOUND, OUT_OF_RANGE, RESOURCE_EXHAUSTED, FAILED_PRECONDITION ->
                switch (status.message()) {
                    case OF_LEARNERS -> host.joined();
                    case OLD_RIGHTS, NO_USER, NO_SPACE -> true; // of clusters that know users or have a quota
                    case NO_LEASE -> path.equals(REVOKE) || !NEVER_REFUSED.contains(path);
                    default -> !NEVER_REFUSED.contains(path);
                };
            case UNKNOWN ->
                MOMENTARY.contains(status.message())
                        || status.message().startsWith(WITHOUT_DISK)
                        || path.startsWith("/v3"); // locks and elections say everything so
            case INTERNAL, DATA_LOSS, UNIMPLEMENTED, ALREADY_EXISTS, PERMISSION_DENIED, ABORTED, UNAUTHENTICATED ->
                false;
        };
        if (!sound) throw new Violation("answers", "host " + host.number() + " ended " + path + " with " + status);
    }
}
