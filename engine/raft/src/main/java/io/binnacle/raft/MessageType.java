package io.binnacle.raft;

import org.jspecify.annotations.Nullable;

/** The message types. The numbers match raftpb.MessageType; see {@link Message} for the fields each type uses. */
public enum MessageType {
    /** Local: start an election. */
    HUP(0, "MsgHup"),
    /** Local: the leader's heartbeat is due. */
    BEAT(1, "MsgBeat"),
    /** Propose entries; a follower forwards it to its leader. */
    PROP(2, "MsgProp"),
    /** Append entries. */
    APP(3, "MsgApp"),
    /** Response to {@link #APP} and {@link #SNAP}. */
    APP_RESP(4, "MsgAppResp"),
    VOTE(5, "MsgVote"),
    VOTE_RESP(6, "MsgVoteResp"),
    SNAP(7, "MsgSnap"),
    /** The leader is alive. */
    HEARTBEAT(8, "MsgHeartbeat"),
    HEARTBEAT_RESP(9, "MsgHeartbeatResp"),
    /** Local: the last message to a member could not be sent. */
    UNREACHABLE(10, "MsgUnreachable"),
    /** Local: the outcome of sending a snapshot. */
    SNAP_STATUS(11, "MsgSnapStatus"),
    /** Local: the leader checks that a quorum is still responding. */
    CHECK_QUORUM(12, "MsgCheckQuorum"),
    /** Ask the leader to transfer leadership to the sender. */
    TRANSFER_LEADER(13, "MsgTransferLeader"),
    /** Tell a follower to campaign immediately. */
    TIMEOUT_NOW(14, "MsgTimeoutNow"),
    READ_INDEX(15, "MsgReadIndex"),
    READ_INDEX_RESP(16, "MsgReadIndexResp"),
    /** Ask whether a vote would be granted. */
    PRE_VOTE(17, "MsgPreVote"),
    PRE_VOTE_RESP(18, "MsgPreVoteResp"),
    /** To the log writer: make this durable, then send the responses. */
    STORAGE_APPEND(19, "MsgStorageAppend"),
    /** From the log writer: the write is durable. */
    STORAGE_APPEND_RESP(20, "MsgStorageAppendResp"),
    /** To the apply loop: apply these entries, then send the responses. */
    STORAGE_APPLY(21, "MsgStorageApply"),
    /** From the apply loop: the entries have been applied. */
    STORAGE_APPLY_RESP(22, "MsgStorageApplyResp"),
    /** Local: make a follower forget its leader. */
    FORGET_LEADER(23, "MsgForgetLeader");

    // declared in numeric order, without gaps
    private static final MessageType[] BY_NUMBER = values();
    private final int number;
    private final String label;

    MessageType(int number, String label) {
        this.number = number;
        this.label = label;
    }

    /** The type with this wire number, or null if unknown. */
    public static @Nullable MessageType ofNumber(int number) {
        return number < 0 || number >= BY_NUMBER.length ? null : BY_NUMBER[number];
    }

    /** The wire number. */
    public int number() {
        return number;
    }

    /** The name in logs. */
    public String label() {
        return label;
    }

    /** Whether this type is internal to a member. Such messages are dropped if they come from a peer. */
    public boolean isLocal() {
        return switch (this) {
            case HUP,
                    BEAT,
                    UNREACHABLE,
                    SNAP_STATUS,
                    CHECK_QUORUM,
                    STORAGE_APPEND,
                    STORAGE_APPEND_RESP,
                    STORAGE_APPLY,
                    STORAGE_APPLY_RESP -> true;
            default -> false;
        };
    }

    /** Whether this type is a response. Responses from non-members are dropped. */
    public boolean isResponse() {
        return switch (this) {
            case APP_RESP,
                    VOTE_RESP,
                    HEARTBEAT_RESP,
                    UNREACHABLE,
                    READ_INDEX_RESP,
                    PRE_VOTE_RESP,
                    STORAGE_APPEND_RESP,
                    STORAGE_APPLY_RESP -> true;
            default -> false;
        };
    }

    public MessageType voteResponse() {
        return switch (this) {
            case VOTE -> VOTE_RESP;
            case PRE_VOTE -> PRE_VOTE_RESP;
            default -> throw new IllegalStateException("not a vote message: " + label);
        };
    }
}
