package io.binnacle.member.state.commands;

import io.binnacle.mvcc.KvRefusal;

/** Converts the store's rejections to the member's. */
public final class KvRefusals {

    private KvRefusals() {}

    /**
     * Maps a store rejection to the member's. The two range stream rejections have their own messages and must not be
     * passed here.
     */
    public static Refusal of(KvRefusal why) {
        return switch (why) {
            case EMPTY_KEY -> Refusal.EMPTY_KEY;
            case VALUE_PROVIDED -> Refusal.VALUE_PROVIDED;
            case LEASE_PROVIDED -> Refusal.LEASE_PROVIDED;
            case INVALID_SORT_OPTION -> Refusal.INVALID_SORT_OPTION;
            case TOO_MANY_OPS -> Refusal.TOO_MANY_OPERATIONS;
            case DUPLICATE_KEY -> Refusal.DUPLICATE_KEY;
            case KEY_NOT_FOUND -> Refusal.KEY_NOT_FOUND;
            case LEASE_NOT_FOUND -> Refusal.LEASE_NOT_FOUND;
            case COMPACTED -> Refusal.COMPACTED;
            case FUTURE_REVISION -> Refusal.FUTURE_REVISION;
            case NO_SORT_MEMORY -> Refusal.NO_SORT_MEMORY;
            case STREAM_SORT, STREAM_FILTER ->
                throw new IllegalArgumentException(why + " must be handled by the service");
        };
    }
}
