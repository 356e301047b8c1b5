package io.binnacle.console.api;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.text.RawText;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Compression;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Metadata;
import io.binnacle.kubernetes.Plain;
import io.binnacle.kubernetes.ValueFormat;
import io.binnacle.kubernetes.View;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.LiveCluster;
import java.io.IOException;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Shows one key, and writes one if it is still as the page saw it. */
public record KeyRoutes(Source source, Log log) {
    /** The key with its decoded value. */
    public Contract.Pair get(Query query) throws IOException {
        Bytes key = query.key("key");
        String as = query.word("as", "yaml", "json", "hex", "base64");
        RevisionView moment = source.at(query.text("at"));
        KeyValue pair = moment.get(key);
        if (pair == null) throw Problem.missing("the key does not exist at revision " + moment.revision());
        Decoded decoded = source.decoder().decode(pair);
        Decoded shown = query.flag("reveal") ? decoded.revealed() : decoded;
        View view = new View(as.equals("json") ? View.Syntax.JSON : View.Syntax.YAML, query.flag("managedFields"));
        boolean hex = as.equals("hex") && !shown.isMasked();
        boolean raw = as.equals("base64");
        if (raw && shown.isMasked())
            throw new Problem(Problem.Kind.FORBIDDEN, "the value has secrets: reveal them first");
        var value = new Contract.Value(
                shown.format(),
                hex ? "hex" : shown.language(view),
                hex
                        ? Plain.hex(pair.value())
                        : raw ? Base64.getEncoder().encodeToString(pair.value().toByteArray()) : shown.text(view),
                shown.isMasked(),
                shown.encryption().isEmpty() ? null : shown.encryption(),
                shown.note().isEmpty() ? null : shown.note(),
                name(shown.metadata()));
        return new Contract.Pair(
                moment.shown(),
                key,
                pair.createRevision(),
                pair.modRevision(),
                pair.version(),
                pair.lease() == 0 ? null : Long.toHexString(pair.lease()),
                pair.value().length(),
                editable(pair, shown),
                value);
    }

    private static Contract.@Nullable ObjectName name(@Nullable Metadata object) {
        if (object == null) return null;
        return new Contract.ObjectName(
                object.apiVersion(), object.kind(), object.namespace(), object.name(), object.uid());
    }

    /** The value as text, if a page may edit it. A text field would turn a carriage return into a line feed. */
    private @Nullable String editable(KeyValue pair, Decoded shown) {
        boolean plain = (shown.format() == ValueFormat.TEXT || shown.format() == ValueFormat.JSON)
                && shown.encryption().isEmpty()
                && !Compression.isFramed(pair.value())
                && !shown.isMasked()
                && !isKubernetes(pair.key());
        String text = plain ? RawText.of(pair.value()) : "";
        return plain && RawText.isUtf8(text) && !text.contains("\r") ? text : null;
    }

    private boolean isKubernetes(Bytes key) {
        return source.decoder().prefixes().covers(key);
    }

    /** Creates a key or gives it a new value. It keeps its lease. */
    public Contract.Written put(Query query) throws IOException {
        if (!query.has("value")) throw Problem.invalid("value is missing");
        PutRequest.Builder put = PutRequest.newBuilder()
                .setKey(LiveCluster.wire(query.key("key")))
                .setValue(ByteString.copyFromUtf8(query.text("value")))
                .setIgnoreLease(query.number("modRevision", 0, Long.MAX_VALUE) > 0);
        return write(query, RequestOp.newBuilder().setRequestPut(put), "put");
    }

    public Contract.Written delete(Query query) throws IOException {
        DeleteRangeRequest.Builder delete = DeleteRangeRequest.newBuilder().setKey(LiveCluster.wire(query.key("key")));
        return write(query, RequestOp.newBuilder().setRequestDeleteRange(delete), "deleted");
    }

    private Contract.Written write(Query query, RequestOp.Builder write, String done) throws IOException {
        Bytes key = query.key("key");
        if (query.text("modRevision").isEmpty()) throw Problem.invalid("modRevision is missing");
        if (isKubernetes(key)) {
            throw new Problem(Problem.Kind.FORBIDDEN, "this key is the API server's: change the object with kubectl");
        }
        long seen = query.number("modRevision", 0, Long.MAX_VALUE);
        TxnRequest guarded = TxnRequest.newBuilder()
                .addCompare(LiveCluster.guard(key, seen))
                .addSuccess(write)
                .build();
        TxnResponse result = Check.present(source.connection()).call(Rpc.txn(), guarded);
        if (!result.getSucceeded()) {

            throw new Problem(
                    Problem.Kind.CONFLICT,
                    seen == 0 ? "a key of that name exists already" : "somebody has changed the key meanwhile");
        }
        long revision = result.getHeader().getRevision();
        log.info(done + " " + Keys.text(key) + " at revision " + revision);
        return new Contract.Written(revision);
    }
}
