package io.binnacle.member.apply;

/**
 * The reason a command, read or call was rejected. Client-visible messages and codes are defined by the services, which
 * map these values exhaustively.
 */
public enum Refusal {
    /** A key of zero length. */
    EMPTY_KEY,
    /** The key must exist and does not, or an operation of a transaction is unset. */
    KEY_NOT_FOUND,
    /** A value together with "ignore the value". */
    VALUE_PROVIDED,
    /** A lease together with "ignore the lease". */
    LEASE_PROVIDED,
    /** More operations than a transaction may have. */
    TOO_MANY_OPERATIONS,
    /** A key changed twice on one path of a transaction. */
    DUPLICATE_KEY,
    /** An invalid sort order or target. */
    INVALID_SORT_OPTION,
    /** The revision has been compacted. */
    COMPACTED,
    /** The revision is in the future. */
    FUTURE_REVISION,
    /** The database is over its quota. */
    NO_SPACE,
    /** The corruption alarm is raised. */
    CORRUPT,
    /** The lease does not exist. */
    LEASE_NOT_FOUND,
    /** A lease with that id already exists. */
    LEASE_EXISTS,
    /** A time to live above nine billion seconds. */
    LEASE_TTL_TOO_LARGE,
    /** The request exceeds the maximum size of a log entry. */
    REQUEST_TOO_LARGE,
    /** The applied index is too far behind the commit index. */
    TOO_MANY_REQUESTS,
    /** The root user does not exist. */
    ROOT_USER_MISSING,
    /** The root user lacks the root role. */
    ROOT_ROLE_MISSING,
    /** A user with that name already exists. */
    USER_EXISTS,
    /** No user name, or no credentials. */
    USER_EMPTY,
    /** The user does not exist. */
    USER_NOT_FOUND,
    /** A role with that name already exists. */
    ROLE_EXISTS,
    /** The role does not exist. */
    ROLE_NOT_FOUND,
    /** No role name. */
    ROLE_EMPTY,
    /** The request does not specify a permission. */
    PERMISSION_NOT_GIVEN,
    /** The user lacks the required permission. */
    PERMISSION_DENIED,
    /** The user does not have that role. */
    ROLE_NOT_GRANTED,
    /** The role does not have that permission. */
    PERMISSION_NOT_GRANTED,
    /** Wrong name or password. */
    AUTHENTICATION_FAILED,
    /** Authentication is off. */
    AUTH_NOT_ENABLED,
    /** The token is unknown. */
    INVALID_AUTH_TOKEN,
    /** The operation is not allowed while authentication is enabled, or a permission's range is invalid. */
    INVALID_AUTH_MANAGEMENT,
    /** The credentials predate the latest change to users or roles. */
    AUTH_OLD_REVISION,
    /** The password hash is invalid. */
    NO_PASSWORD_USER,
    /** The API version sent by the client is not valid text. */
    INVALID_CLIENT_API_VERSION,
    /** No leader is known. */
    NO_LEADER,
    /** This member is not the leader. */
    NOT_LEADER,
    /** The leader changed while the call waited. */
    LEADER_CHANGED,
    /** The member is stopping. */
    STOPPED,
    /** The call waited longer than the request timeout. */
    TIMEOUT,
    /** A timeout shortly after the leader failed. */
    TIMEOUT_LEADER_FAIL,
    /** A timeout after the connection to the leader or the quorum was lost. */
    TIMEOUT_CONNECTION_LOST,
    /** The member did not catch up with the log in time. */
    TIMEOUT_WAIT_APPLIED,
    /** The leader is not accepting proposals: it is transferring leadership or was removed. */
    PROPOSAL_DROPPED,
    /** The deadline passed before the proposal was even accepted. */
    DEADLINE_EXCEEDED,
    /** The client cancelled the call. */
    CANCELED,
    /** The target of a leader transfer is not a voting member. */
    BAD_LEADER_TRANSFEREE,
    /** A version that is not X.Y or X.Y.Z. */
    WRONG_DOWNGRADE_VERSION_FORMAT,
    /** The target is not exactly one minor version lower. */
    INVALID_DOWNGRADE_TARGET,
    /** The cluster version is not decided yet. */
    CLUSTER_VERSION_UNAVAILABLE,
    /** A downgrade is under way. */
    DOWNGRADE_IN_PROCESS,
    /** An unknown action number. */
    UNKNOWN_METHOD,
    /** A member with that id already exists. */
    MEMBER_EXISTS,
    /** The member does not exist. */
    MEMBER_NOT_FOUND,
    /** A peer URL that another member uses. */
    PEER_URL_EXISTS,
    /** The member is not a learner. */
    MEMBER_NOT_LEARNER,
    /** More learners than allowed. */
    TOO_MANY_LEARNERS,
    /** The learner's log is too far behind the leader's. */
    LEARNER_NOT_READY,
    /** The peer URLs are invalid. */
    MEMBER_BAD_URLS,
    /** Too few members have started for the cluster to keep a quorum after the change. */
    NOT_ENOUGH_STARTED,
    /** Too few members have been connected long enough for the cluster to keep a quorum after the change. */
    UNHEALTHY,
    /** The request was applied, but its response is too large to return. */
    ANSWER_TOO_LONG,
    /** There is not enough memory to sort the result. */
    NO_SORT_MEMORY,
    /** Learners do not support this request. */
    NOT_SUPPORTED_FOR_LEARNER,
    /** The new leader was not elected before the client gave up. */
    TIMEOUT_LEADER_TRANSFER,
    /** This member believed it was the leader but cannot confirm it. */
    NOT_PRIMARY
}
