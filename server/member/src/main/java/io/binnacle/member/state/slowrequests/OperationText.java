package io.binnacle.member.state.slowrequests;

import com.google.protobuf.ProtocolMessageEnum;
import io.binnacle.api.etcdserverpb.Compare.CompareResult;
import io.binnacle.api.etcdserverpb.Compare.CompareTarget;
import io.binnacle.api.etcdserverpb.RangeRequest.SortOrder;
import io.binnacle.api.etcdserverpb.RangeRequest.SortTarget;
import io.binnacle.api.kv.Compare;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.Bytes;
import io.binnacle.base.LineText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Appends key-value requests to a text in the {@link MessageText} format. Not thread-safe. */
final class OperationText {

    private static final int VALUE_FIELD = 7;

    private final LineText text;

    OperationText(LineText text) {
        this.text = text;
    }

    /** Appends the request's fields. */
    void add(Op request) {
        switch (request) {
            case Range range -> range(range);
            case Put put -> put(put);
            case DeleteRange(Bytes key, Bytes rangeEnd, boolean prevKv) -> {
                bytes("key", key);
                bytes("range_end", rangeEnd);
                flag("prev_kv", prevKv);
            }
            case Txn txn -> txn(txn);
            case Op.None unused -> {}
        }
    }

    private void range(Range range) {
        bytes("key", range.key());
        bytes("range_end", range.rangeEnd());
        number("limit", range.limit());
        number("revision", range.revision());
        word("sort_order", range.sortOrder(), SortOrder.forNumber(range.sortOrder()));
        word("sort_target", range.sortTarget(), SortTarget.forNumber(range.sortTarget()));
        flag("serializable", range.serializable());
        flag("keys_only", range.keysOnly());
        flag("count_only", range.countOnly());
        number("min_mod_revision", range.minModRevision());
        number("max_mod_revision", range.maxModRevision());
        number("min_create_revision", range.minCreateRevision());
        number("max_create_revision", range.maxCreateRevision());
    }

    private void put(Put put) {
        bytes("key", put.key());
        number("value_size", put.value().length());
        number("lease", put.lease());
        flag("prev_kv", put.prevKv());
        flag("ignore_value", put.ignoreValue());
        flag("ignore_lease", put.ignoreLease());
        text.blank(); // etcd writes a space after each field here
    }

    /** Recurses into nested transactions, but only until the text is full. */
    private void txn(Txn txn) {
        text.add("compare:<");
        for (int at = 0; at < txn.compares().size() && !text.isFull(); at++) {
            if (at > 0) text.add(" ");
            compare(txn.compares().get(at));
        }
        text.add("> success:<");
        operations(txn.success());
        text.add("> failure:<");
        operations(txn.failure());
        text.add(">");
    }

    private void operations(List<Op> operations) {
        for (int at = 0; at < operations.size() && !text.isFull(); at++) {
            if (at > 0) text.add(" ");
            Op operation = operations.get(at);
            switch (operation) {
                case Range unused -> enclosed("request_range:{", operation, "}");
                case Put unused -> enclosed("request_put:<", operation, ">");
                case DeleteRange unused -> enclosed("request_delete_range:{", operation, "}");
                case Txn unused -> enclosed("request_txn:<", operation, ">");
                case Op.None unused -> {}
            }
        }
    }

    private void enclosed(String opening, Op operation, String closing) {
        text.add(opening);
        add(operation);
        text.add(closing);
    }

    private void compare(Compare compare) {
        word("result", compare.result(), CompareResult.forNumber(compare.result()));
        word("target", compare.target(), CompareTarget.forNumber(compare.target()));
        bytes("key", compare.key());
        String operand = switch (compare.operandField()) {
            case 4 -> "version";
            case 5 -> "create_revision";
            case 6 -> "mod_revision";
            case 8 -> "lease";
            default -> "";
        };
        if (!operand.isEmpty()) text.name(operand).add(Long.toString(compare.number()));
        number("value_size", compare.value().length());
        bytes("range_end", compare.rangeEnd());
        if (compare.operandField() == VALUE_FIELD) text.blank();
    }

    private void bytes(String name, Bytes value) {
        if (!value.isEmpty()) text.name(name).quote(value);
    }

    private void number(String name, long value) {
        if (value != 0) text.name(name).add(Long.toString(value));
    }

    private void flag(String name, boolean value) {
        if (value) text.name(name).add("true");
    }

    private void word(String name, int value, @Nullable ProtocolMessageEnum word) {
        if (value != 0) text.name(name).add(word == null ? Integer.toString(value) : word.toString());
    }
}
