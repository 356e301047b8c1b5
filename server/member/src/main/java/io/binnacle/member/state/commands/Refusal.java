package io.binnacle.member.state.commands;

/** The reason a command, read or call was rejected. The services give each its gRPC code. */
public enum Refusal {
    /** A key of zero length. */
    EMPTY_KEY("etcdserver: key is not provided"),
    /** The key must exist and does not, or an operation of a transaction is unset. */
    KEY_NOT_FOUND("etcdserver: key not found"),
    /** A value together with "ignore the value". */
    VALUE_PROVIDED("etcdserver: value is provided"),
    /** A lease together with "ignore the lease". */
    LEASE_PROVIDED("etcdserver: lease is provided"),
    /** More operations than a transaction may have. */
    TOO_MANY_OPERATIONS("etcdserver: too many operations in txn request"),
    /** A key changed twice on one path of a transaction. */
    DUPLICATE_KEY("etcdserver: duplicate key given in txn request"),
    /** An invalid sort order or target. */
    INVALID_SORT_OPTION("etcdserver: invalid sort option"),
    /** The revision has been compacted. */
    COMPACTED("etcdserver: mvcc: required revision has been compacted"),
    /** The revision is in the future. */
    FUTURE_REVISION("etcdserver: mvcc: required revision is a future revision"),
    /** The database is over its quota. */
    NO_SPACE("etcdserver: mvcc: database space exceeded"),
    /** The corruption alarm is raised. */
    CORRUPT("etcdserver: corrupt cluster"),
    /** The lease does not exist. */
    LEASE_NOT_FOUND("etcdserver: requested lease not found"),
    /** A lease with that id already exists. */
    LEASE_EXISTS("etcdserver: lease already exists"),
    /** A time to live above nine billion seconds. */
    LEASE_TTL_TOO_LARGE("etcdserver: too large lease TTL"),
    /** The request exceeds the maximum size of a log entry. */
    REQUEST_TOO_LARGE("etcdserver: request is too large"),
    /** The applied index is too far behind the commit index. */
    TOO_MANY_REQUESTS("etcdserver: too many requests"),
    /** The root user does not exist. */
    ROOT_USER_MISSING("etcdserver: root user does not exist"),
    /** The root user lacks the root role. */
    ROOT_ROLE_MISSING("etcdserver: root user does not have root role"),
    /** A user with that name already exists. */
    USER_EXISTS("etcdserver: user name already exists"),
    /** No user name, or no credentials. */
    USER_EMPTY("etcdserver: user name is empty"),
    /** The user does not exist. */
    USER_NOT_FOUND("etcdserver: user name not found"),
    /** A role with that name already exists. */
    ROLE_EXISTS("etcdserver: role name already exists"),
    /** The role does not exist. */
    ROLE_NOT_FOUND("etcdserver: role name not found"),
    /** No role name. */
    ROLE_EMPTY("etcdserver: role name is empty"),
    /** The request does not specify a permission. */
    PERMISSION_NOT_GIVEN("etcdserver: permission not given"),
    /** The user lacks the required permission. */
    PERMISSION_DENIED("etcdserver: permission denied"),
    /** The user does not have that role. */
    ROLE_NOT_GRANTED("etcdserver: role is not granted to the user"),
    /** The role does not have that permission. */
    PERMISSION_NOT_GRANTED("etcdserver: permission is not granted to the role"),
    /** Wrong name or password. */
    AUTHENTICATION_FAILED("etcdserver: authentication failed, invalid user ID or password"),
    /** Authentication is off. */
    AUTH_NOT_ENABLED("etcdserver: authentication is not enabled"),
    /** The token is unknown. */
    INVALID_AUTH_TOKEN("etcdserver: invalid auth token"),
    /** The operation is not allowed while authentication is enabled, or a permission's range is invalid. */
    INVALID_AUTH_MANAGEMENT("etcdserver: invalid auth management"),
    /** The credentials predate the latest change to users or roles. */
    AUTH_OLD_REVISION("etcdserver: revision of auth store is old"),
    /** The password hash is invalid. */
    NO_PASSWORD_USER("auth: authentication failed, password was given for no password user"),
    /** The API version sent by the client is not valid text. */
    INVALID_CLIENT_API_VERSION("etcdserver: invalid client api version"),
    /** No leader is known. */
    NO_LEADER("etcdserver: no leader"),
    /** This member's disk does not answer, and others can serve the client. */
    DISK_STALLED("etcdserver: the disk of this member has stalled; use another member"),
    /** This member is held back at its start, and its data may be out of date. */
    WAITING("etcdserver: this member waits for its peers; see its /readyz, or use another member"),
    /** This member's database is damaged, and others can serve the client. */
    DAMAGED("etcdserver: the database of this member is damaged; use another member"),
    /** This member is not the leader. */
    NOT_LEADER("etcdserver: not leader"),
    /** The leader changed while the call waited. */
    LEADER_CHANGED("etcdserver: leader changed"),
    /** The member is stopping. */
    STOPPED("etcdserver: server stopped"),
    /** The call waited longer than the request timeout. */
    TIMEOUT("etcdserver: request timed out"),
    /** A timeout shortly after the leader failed. */
    TIMEOUT_LEADER_FAIL("etcdserver: request timed out, possibly due to previous leader failure"),
    /** A timeout after the connection to the leader or the quorum was lost. */
    TIMEOUT_CONNECTION_LOST("etcdserver: request timed out, possibly due to connection lost"),
    /** The member did not catch up with the log in time. */
    TIMEOUT_WAIT_APPLIED("etcdserver: request timed out, waiting for the applied index took too long"),
    /** The leader is not accepting proposals: it is transferring leadership or was removed. */
    PROPOSAL_DROPPED("raft proposal dropped"),
    /** The deadline passed before the proposal was even accepted. */
    DEADLINE_EXCEEDED("context deadline exceeded"),
    /** The client cancelled the call. */
    CANCELED("etcdserver: request canceled"),
    /** The target of a leader transfer is not a voting member. */
    BAD_LEADER_TRANSFEREE("etcdserver: bad leader transferee"),
    /** A version that is not X.Y or X.Y.Z. */
    WRONG_DOWNGRADE_VERSION_FORMAT("etcdserver: wrong downgrade target version format"),
    /** The target is not exactly one minor version lower. */
    INVALID_DOWNGRADE_TARGET("etcdserver: invalid downgrade target version"),
    /** The cluster version is not decided yet. */
    CLUSTER_VERSION_UNAVAILABLE("etcdserver: cluster version not found during downgrade"),
    /** A downgrade is under way. */
    DOWNGRADE_IN_PROCESS("etcdserver: cluster has a downgrade job in progress"),
    /** An unknown action number. */
    UNKNOWN_METHOD("etcdserver: unknown method"),
    /** A member with that id already exists. */
    MEMBER_EXISTS("etcdserver: member ID already exist"),
    /** The member does not exist. */
    MEMBER_NOT_FOUND("etcdserver: member not found"),
    /** A peer URL that another member uses. */
    PEER_URL_EXISTS("etcdserver: Peer URLs already exists"),
    /** The member is not a learner. */
    MEMBER_NOT_LEARNER("etcdserver: can only promote a learner member"),
    /** More learners than allowed. */
    TOO_MANY_LEARNERS("etcdserver: too many learner members in cluster"),
    /** The learner's log is too far behind the leader's. */
    LEARNER_NOT_READY("etcdserver: can only promote a learner member which is in sync with leader"),
    /** The peer URLs are invalid. */
    MEMBER_BAD_URLS("etcdserver: given member URLs are invalid"),
    /** Too few members have started for the cluster to keep a quorum after the change. */
    NOT_ENOUGH_STARTED("etcdserver: re-configuration failed due to not enough started members"),
    /** Too few members have been connected long enough for the cluster to keep a quorum after the change. */
    UNHEALTHY("etcdserver: unhealthy cluster"),
    /** The response exceeds the largest gRPC message. A write has been applied all the same. */
    ANSWER_TOO_LONG("grpc: trying to send message larger than max"),
    /** There is not enough memory to sort the result. */
    NO_SORT_MEMORY("etcdserver: too many keys or values to sort; ask for a smaller range or set a limit"),
    /** Learners do not support this request. */
    NOT_SUPPORTED_FOR_LEARNER("etcdserver: rpc not supported for learner"),
    /** The new leader was not elected before the client gave up. */
    TIMEOUT_LEADER_TRANSFER("etcdserver: request timed out, leader transfer took too long"),
    /** This member believed it was the leader but cannot confirm it. */
    NOT_PRIMARY("not a primary lessor");

    private final String text;

    Refusal(String text) {
        this.text = text;
    }

    /** etcd's message. Clients match on it, so it is part of the API. */
    public String text() {
        return text;
    }
}
