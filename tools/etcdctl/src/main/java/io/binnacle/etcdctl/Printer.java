package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.ResponseOp;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.text.GoQuote;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import io.binnacle.command.WriteOut;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Locale;

/** Prints responses in the requested format. Not thread-safe. */
record Printer(Output out, WriteOut form, boolean hex) {

    static Printer of(Invocation call) throws CommandFailure {
        return new Printer(call.out(), WriteOut.of(call), call.flags().bool("hex"));
    }

    /** Prints a response that supports every format except table. */
    void print(Message reply, Runnable simple, Runnable fields) throws CommandFailure {
        switch (form) {
            case SIMPLE -> simple.run();
            case FIELDS -> fields.run();
            case JSON -> {
                JsonForm.print(reply, out);
                out.print("\n");
            }
            case PROTOBUF -> protobuf(reply);
            case TABLE -> throw form.unsupported();
        }
    }

    /** Streams a message's bytes to the output as they are encoded. */
    void protobuf(Message message) {
        try {
            message.writeTo(new OutputStream() {
                @Override
                public void write(int single) {
                    out.write(new byte[] {(byte) single});
                }

                @Override
                public void write(byte[] bytes, int from, int length) {
                    out.write(
                            from == 0 && length == bytes.length
                                    ? bytes
                                    : Arrays.copyOfRange(bytes, from, from + length));
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException("unexpected I/O error", e);
        }
    }

    /** Prints a response that supports neither the fields nor the table format. */
    void print(Message reply, Runnable simple) throws CommandFailure {
        if (form == WriteOut.FIELDS) throw form.unsupported();
        print(reply, simple, () -> {});
    }

    /** Prints a response whose fields output is just its header. */
    void printHeaded(Message reply, String simple) throws CommandFailure {
        print(reply, () -> out.line(simple), () -> header(headerOf(reply)));
    }

    static ResponseHeader headerOf(Message reply) {
        return (ResponseHeader) reply.getField(reply.getDescriptorForType().findFieldByName("header"));
    }

    // ---- "fields" format

    void field(String name, Object value) {
        out.line("\"" + name + "\" : " + value);
    }

    void quoted(String name, ByteString value) {
        field(name, GoQuote.quote(value.toByteArray()));
    }

    void quoted(String name, String value) {
        field(name, GoQuote.quote(value));
    }

    /** Prints a member or cluster id. */
    void id(String name, long id) {
        field(name, hex ? Long.toHexString(id) : Long.toUnsignedString(id));
    }

    void lease(String name, long id) {
        field(name, hex ? leaseHex(id) : Long.toString(id));
    }

    static String leaseHex(long id) {
        return String.format(Locale.ROOT, "%016x", id);
    }

    void header(ResponseHeader header) {
        id("ClusterID", header.getClusterId());
        id("MemberID", header.getMemberId());
        if (header.getRevision() > 0) field("Revision", header.getRevision());
        field("RaftTerm", Long.toUnsignedString(header.getRaftTerm()));
    }

    void pair(String prefix, KeyValue pair) {
        quoted(prefix + "Key", pair.getKey());
        field(prefix + "CreateRevision", pair.getCreateRevision());
        field(prefix + "ModRevision", pair.getModRevision());
        field(prefix + "Version", pair.getVersion());
        quoted(prefix + "Value", pair.getValue());
        lease(prefix + "Lease", pair.getLease());
    }

    private void rangeFields(RangeResponse reply) {
        header(reply.getHeader());
        reply.getKvsList().forEach(pair -> pair("", pair));
        field("More", reply.getMore());
        field("Count", reply.getCount());
    }

    private void putFields(PutResponse reply) {
        header(reply.getHeader());
        if (reply.hasPrevKv()) pair("Prev", reply.getPrevKv());
    }

    private void deleteFields(DeleteRangeResponse reply) {
        header(reply.getHeader());
        field("Deleted", reply.getDeleted());
        reply.getPrevKvsList().forEach(pair -> pair("Prev", pair));
    }

    private void txnFields(TxnResponse reply) {
        header(reply.getHeader());
        field("Succeeded", reply.getSucceeded());
        for (ResponseOp op : reply.getResponsesList()) {
            switch (op.getResponseCase()) {
                case RESPONSE_RANGE -> rangeFields(op.getResponseRange());
                case RESPONSE_PUT -> putFields(op.getResponsePut());
                case RESPONSE_DELETE_RANGE -> deleteFields(op.getResponseDeleteRange());
                case RESPONSE_TXN -> txnFields(op.getResponseTxn());
                case RESPONSE_NOT_SET -> {}
            }
        }
    }

    // ---- "simple" format

    /** Prints the bytes of a key or value, followed by a newline. */
    void raw(ByteString bytes) {
        if (hex) {
            StringBuilder text = new StringBuilder(bytes.size() * 4);
            for (byte b : bytes) text.append(String.format(Locale.ROOT, "\\x%02x", b & 0xff));
            out.print(text.toString());
        } else {
            out.write(bytes.toByteArray());
        }
        out.print("\n");
    }

    void simplePair(KeyValue pair) {
        raw(pair.getKey());
        raw(pair.getValue());
    }

    private void simplePut(PutResponse reply) {
        out.line("OK");
        if (reply.hasPrevKv()) simplePair(reply.getPrevKv());
    }

    private void simpleDelete(DeleteRangeResponse reply) {
        out.line(Long.toString(reply.getDeleted()));
        reply.getPrevKvsList().forEach(this::simplePair);
    }

    private void simpleTxn(TxnResponse reply) {
        out.line(reply.getSucceeded() ? "SUCCESS" : "FAILURE");
        for (ResponseOp op : reply.getResponsesList()) {
            out.line("");
            switch (op.getResponseCase()) {
                case RESPONSE_RANGE -> op.getResponseRange().getKvsList().forEach(this::simplePair);
                case RESPONSE_PUT -> simplePut(op.getResponsePut());
                case RESPONSE_DELETE_RANGE -> simpleDelete(op.getResponseDeleteRange());
                case RESPONSE_TXN -> simpleTxn(op.getResponseTxn());
                case RESPONSE_NOT_SET -> {}
            }
        }
    }

    // ---- responses shared by several commands

    void range(RangeResponse reply) throws CommandFailure {
        print(reply, () -> reply.getKvsList().forEach(this::simplePair), () -> rangeFields(reply));
    }

    void put(PutResponse reply) throws CommandFailure {
        print(reply, () -> simplePut(reply), () -> putFields(reply));
    }

    void delete(DeleteRangeResponse reply) throws CommandFailure {
        print(reply, () -> simpleDelete(reply), () -> deleteFields(reply));
    }

    void txn(TxnResponse reply) throws CommandFailure {
        print(reply, () -> simpleTxn(reply), () -> txnFields(reply));
    }
}
