package io.binnacle.member.state.commands;

import io.binnacle.base.Code;

/** The reason a command, read or call was rejected, with etcd's gRPC code and message. */
public enum Refusal {
    /** A key of zero length. */
    EMPTY_KEY(Code.INVALID_ARGUMENT, "etcdserver: key is not provided"),
    /** The key must exist and does not, or an operation of a transaction is unset. */
    KEY_NOT_FOUND(Code.INVALID_ARGUMENT, "etcdserver: key not found"),
    /** A value together with "ignore the value". */
    VALUE_PROVIDED(Code.INVALID_ARGUMENT, "etcdserver: value is provided"),
    /** A lease together with "ignore the lease". */
    LEASE_PROVIDED(Code.INVALID_ARGUMENT, "etcdserver: lease is provided"),
    /** More operations than a transaction may have. */
    TOO_MANY_OPERATIONS(Code.INVALID_ARGUMENT, "etcdserver: too many operations in txn request"),
    /** A key changed twice on one path of a transaction. */
    DUPLICATE_KEY(Code.INVALID_ARGUMENT, "etcdserver: duplicate key given in txn request"),
    /** An invalid sort order or target. */
    INVALID_SORT_OPTION(Code.INVALID_ARGUMENT, "etcdserver: invalid sort option"),
    /** The revision has been compacted. */
    COMPACTED(Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted"),
    /** The revision is in the future. */
    FUTURE_REVISION(Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision"),
    /** The database is over its quota. */
    NO_SPACE(Code.RESOURCE_EXHAUSTED, "etcdserver: mvcc: database space exceeded"),
    /** The corruption alarm is raised. */
    CORRUPT(Code.DATA_LOSS, "etcdserver: corrupt cluster"),
    /** The lease does not exist. */
    LEASE_NOT_FOUND(Code.NOT_FOUND, "etcdserver: requested lease not found"),
    /** A lease with that id already exists. */
    LEASE_EXISTS(Code.FAILED_PRECONDITION, "etcdserver: lease already exists"),
    /** A time to live above nine billion seconds. */
    LEASE_TTL_TOO_LARGE(Code.OUT_OF_RANGE, "etcdserver: too large lease TTL"),
    /** The request exceeds the maximum size of a log entry. */
    REQUEST_TOO_LARGE(Code.INVALID_ARGUMENT, "etcdserver: request is too large"),
    /** The applied index is too far behind the commit index. */
    TOO_MANY_REQUESTS(Code.UNKNOWN, "etcdserver: too many requests"),
    /** The root user does not exist. */
    ROOT_USER_MISSING(Code.FAILED_PRECONDITION, "etcdserver: root user does not exist"),
    /** The root user lacks the root role. */
    ROOT_ROLE_MISSING(Code.FAILED_PRECONDITION, "etcdserver: root user does not have root role"),
    /** A user with that name already exists. */
    USER_EXISTS(Code.FAILED_PRECONDITION, "etcdserver: user name already exists"),
    /** No user name, or no credentials. */
    USER_EMPTY(Code.INVALID_ARGUMENT, "etcdserver: user name is empty"),
    /** The user does not exist. */
    USER_NOT_FOUND(Code.FAILED_PRECONDITION, "etcdserver: user name not found"),
    /** A role with that name already exists. */
    ROLE_EXISTS(Code.FAILED_PRECONDITION, "etcdserver: role name already exists"),
    /** The role does not exist. */
    ROLE_NOT_FOUND(Code.FAILED_PRECONDITION, "etcdserver: role name not found"),
    /** No role name. */
    ROLE_EMPTY(Code.INVALID_ARGUMENT, "etcdserver: role name is empty"),
    /** The request does not specify a permission. */
    PERMISSION_NOT_GIVEN(Code.INVALID_ARGUMENT, "etcdserver: permission not given"),
    /** The user lacks the required permission. */
    PERMISSION_DENIED(Code.PERMISSION_DENIED, "etcdserver: permission denied"),
    /** The user does not have that role. */
    ROLE_NOT_GRANTED(Code.FAILED_PRECONDITION, "etcdserver: role is not granted to the user"),
    /** The role does not have that permission. */
    PERMISSION_NOT_GRANTED(Code.FAILED_PRECONDITION, "etcdserver: permission is not granted to the role"),
    /** Wrong name or password. */
    AUTHENTICATION_FAILED(Code.INVALID_ARGUMENT, "etcdserver: authentication failed, invalid user ID or password"),
    /** Authentication is off. */
    AUTH_NOT_ENABLED(Code.FAILED_PRECONDITION, "etcdserver: authentication is not enabled"),
    /** The token is unknown. */
    INVALID_AUTH_TOKEN(Code.UNAUTHENTICATED, "etcdserver: invalid auth token"),
    /** The operation is not allowed while authentication is enabled, or a permission's range is invalid. */
    INVALID_AUTH_MANAGEMENT(Code.INVALID_ARGUMENT, "etcdserver: invalid auth management"),
    /** The credentials predate the latest change to users or roles. */
    AUTH_OLD_REVISION(Code.INVALID_ARGUMENT, "etcdserver: revision of auth store is old"),
    /** The password hash is invalid. */
    NO_PASSWORD_USER(Code.UNKNOWN, "auth: authentication failed, password was given for no password user"),
    /** The API version sent by the client is not valid text. */
    INVALID_CLIENT_API_VERSION(Code.INVALID_ARGUMENT, "etcdserver: invalid client api version"),
    /** No leader is known. */
    NO_LEADER(Code.UNAVAILABLE, "etcdserver: no leader"),
    /** This member's disk does not answer, and others can serve the client. */
    DISK_STALLED(Code.UNAVAILABLE, "etcdserver: the disk of this member has stalled; use another member"),
    /** This member is held back at its start, and its data may be out of date. */
    WAITING(Code.UNAVAILABLE, "etcdserver: this member waits for its peers; see its /readyz, or use another member"),
    /** This member's database is damaged, and others can serve the client. */
    DAMAGED(Code.UNAVAILABLE, "etcdserver: the database of this member is damaged; use another member"),
    /** This member is not the leader. */
    NOT_LEADER(Code.FAILED_PRECONDITION, "etcdserver: not leader"),
    /** The leader changed while the call waited. */
    LEADER_CHANGED(Code.UNAVAILABLE, "etcdserver: leader changed"),
    /** The member is stopping. */
    STOPPED(Code.UNAVAILABLE, "etcdserver: server stopped"),
    /** The call waited longer than the request timeout. */
    TIMEOUT(Code.UNAVAILABLE, "etcdserver: request timed out"),
    /** A timeout shortly after the leader failed. */
    TIMEOUT_LEADER_FAIL(Code.UNAVAILABLE, "etcdserver: request timed out, possibly due to previous leader failure"),
    /** A timeout after the connection to the leader or the quorum was lost. */
    TIMEOUT_CONNECTION_LOST(Code.UNAVAILABLE, "etcdserver: request timed out, possibly due to connection lost"),
    /** The member did not catch up with the log in time. */
    TIMEOUT_WAIT_APPLIED(
            Code.UNAVAILABLE, "etcdserver: request timed out, waiting for the applied index took too long"),
    /** The leader is not accepting proposals: it is transferring leadership or was removed. */
    PROPOSAL_DROPPED(Code.UNKNOWN, "raft proposal dropped"),
    /** The deadline passed before the proposal was even accepted. */
    DEADLINE_EXCEEDED(Code.DEADLINE_EXCEEDED, "context deadline exceeded"),
    /** The client cancelled the call. */
    CANCELED(Code.CANCELLED, "etcdserver: request canceled"),
    /** The target of a leader transfer is not a voting member. */
    BAD_LEADER_TRANSFEREE(Code.FAILED_PRECONDITION, "etcdserver: bad leader transferee"),
    /** A version that is not X.Y or X.Y.Z. */
    WRONG_DOWNGRADE_VERSION_FORMAT(Code.INVALID_ARGUMENT, "etcdserver: wrong downgrade target version format"),
    /** The target is not exactly one minor version lower. */
    INVALID_DOWNGRADE_TARGET(Code.INVALID_ARGUMENT, "etcdserver: invalid downgrade target version"),
    /** The cluster version is not decided yet. */
    CLUSTER_VERSION_UNAVAILABLE(Code.FAILED_PRECONDITION, "etcdserver: cluster version not found during downgrade"),
    /** A downgrade is under way. */
    DOWNGRADE_IN_PROCESS(Code.FAILED_PRECONDITION, "etcdserver: cluster has a downgrade job in progress"),
    /** An unknown action number. */
    UNKNOWN_METHOD(Code.UNKNOWN, "etcdserver: unknown method"),
    /** A member with that id already exists. */
    MEMBER_EXISTS(Code.FAILED_PRECONDITION, "etcdserver: member ID already exist"),
    /** The member does not exist. */
    MEMBER_NOT_FOUND(Code.NOT_FOUND, "etcdserver: member not found"),
    /** A peer URL that another member uses. */
    PEER_URL_EXISTS(Code.FAILED_PRECONDITION, "etcdserver: Peer URLs already exists"),
    /** The member is not a learner. */
    MEMBER_NOT_LEARNER(Code.FAILED_PRECONDITION, "etcdserver: can only promote a learner member"),
    /** More learners than allowed. */
    TOO_MANY_LEARNERS(Code.FAILED_PRECONDITION, "etcdserver: too many learner members in cluster"),
    /** The learner's log is too far behind the leader's. */
    LEARNER_NOT_READY(
            Code.FAILED_PRECONDITION, "etcdserver: can only promote a learner member which is in sync with leader"),
    /** The peer URLs are invalid. */
    MEMBER_BAD_URLS(Code.INVALID_ARGUMENT, "etcdserver: given member URLs are invalid"),
    /** Too few members have started for the cluster to keep a quorum after the change. */
    NOT_ENOUGH_STARTED(Code.UNKNOWN, "etcdserver: re-configuration failed due to not enough started members"),
    /** Too few members have been connected long enough for the cluster to keep a quorum after the change. */
    UNHEALTHY(Code.UNAVAILABLE, "etcdserver: unhealthy cluster"),
    /** The response exceeds the largest gRPC message. A write has been applied all the same. */
    ANSWER_TOO_LONG(Code.RESOURCE_EXHAUSTED, "grpc: trying to send message larger than max"),
    /** There is not enough memory to sort the result. */
    NO_SORT_MEMORY(
            Code.RESOURCE_EXHAUSTED,
            "etcdserver: too many keys or values to sort; ask for a smaller range or set a limit"),
    /** Learners do not support this request. */
    NOT_SUPPORTED_FOR_LEARNER(Code.FAILED_PRECONDITION, "etcdserver: rpc not supported for learner"),
    /** The new leader was not elected before the client gave up. */
    TIMEOUT_LEADER_TRANSFER(Code.UNKNOWN, "etcdserver: request timed out, leader transfer took too long"),
    /** This member believed it was the leader but cannot confirm it. */
    NOT_PRIMARY(Code.UNKNOWN, "not a primary lessor");

    private final Code code;
    private final String text;

    Refusal(Code code, String text) {
        this.code = code;
        this.text = text;
    }

    public Code code() {
        return code;
    }

    /** etcd's message. Clients match on it, so it is part of the API. */
    public String text() {
        return text;
    }
}
