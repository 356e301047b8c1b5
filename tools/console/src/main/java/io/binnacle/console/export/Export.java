package io.binnacle.console.export;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ObjectMeta;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.SnapshotHash;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Summaries;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.Metadata;
import io.binnacle.kubernetes.Node;
import io.binnacle.kubernetes.ValueFormat;
import io.binnacle.kubernetes.YamlPrinter;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.toolkit.restore.KeySelection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Writes a namespace or a prefix of one moment, and notes what it leaves out. Secrets need {@code reveal}. */
public final class Export {
    private static final int PAGE_CHARS_MAX = 16 << 20;
    private static final int NAMED_MAX = 20;

    /** How the decoder names a field that its schema lacks. */
    private static final Pattern UNKNOWN_FIELD = Pattern.compile("(?m)^[ -]*field_\\d+:");

    /** Takes the file in parts. */
    public interface Sink {
        void write(String text) throws IOException;
    }

    private final Decoder decoder;
    private final RevisionView moment;
    private final Query query;
    private final Sink sink;
    private final Map<String, Long> notes = new TreeMap<>();
    private final Set<String> selecting = new HashSet<>();
    private final List<Bytes> withheld = new ArrayList<>();
    private long count;

    /** Finds the moment, and writes nothing yet. */
    public Export(Source source, Query query, Sink sink) throws IOException {
        if (query.has("namespace") == query.has("prefix")) throw Problem.invalid("give either a namespace or a prefix");
        if (source.facts() != null && source.hash() == SnapshotHash.WRONG)
            throw new Problem(Problem.Kind.CONFLICT, SnapshotHash.WRONG.sentence());
        decoder = source.decoder();
        moment = source.at(query.text("at"));
        this.query = query;
        this.sink = sink;
    }

    /** The whole file in one answer. */
    public static Contract.Download download(Source source, Query query) throws IOException {
        StringBuilder text = new StringBuilder();
        Contract.Exported exported = new Export(source, query, part -> {
                    if (text.append(part).length() > PAGE_CHARS_MAX)
                        throw Problem.invalid("this is too much for a page: use binnacle export");
                })
                .write();
        return new Contract.Download(exported, text.toString());
    }

    public long revision() {
        return moment.revision();
    }

    /** Writes the file, once. */
    public Contract.Exported write() throws IOException {
        if (query.has("namespace")) {
            namespace(RawText.of(query.key("namespace")));
        } else {
            moment.each(Keys.under(query.prefix("prefix")), _ -> true, this::plain);
            if (count == 0 && notes.isEmpty())
                throw Problem.missing("no key has that prefix at revision " + moment.revision());
            sink.write(count == 0 ? "[]\n" : "\n]\n");
        }
        return new Contract.Exported(moment.shown(), count, notes, withheld);
    }

    private void plain(KeyValue pair) throws IOException {
        Decoded value = decoder.decode(pair);
        if (pair.lease() != 0) {
            note("Left out because they end with a lease");
        } else if (!query.flag("reveal") && isSecret(value)) {
            withhold(pair.key());
        } else {
            if (decoder.key(pair.key()) != null) note("Keys of Kubernetes, which an import refuses");
            sink.write((count++ == 0 ? "[\n  " : ",\n  ") + KeysJson.element(pair));
        }
    }

    /** The namespace comes first and pods come last, since the API server refuses one without its account. */
    private void namespace(String name) throws IOException {
        KeyValue own = moment.get(decoder.prefixes().key("namespaces", name, name));
        if (own == null || ObjectMeta.isTerminating(own.value())) {
            throw Problem.missing("the namespace is absent or being deleted at revision " + moment.revision()
                    + ": check its name, or choose an earlier moment");
        }
        moment.each(Keys.under(decoder.prefixes().key("services/specs", name, "")), _ -> true, pair -> {
            Node service = decoder.decode(pair).revealed().tree();
            if (service.get("spec", "selector").exists())
                selecting.add(Metadata.of(service).name());
        });
        object(own);
        KeySelection all = KeySelection.namespace(name, decoder.prefixes());
        KeyRange pods = Keys.under(decoder.prefixes().key("pods", name, ""));
        moment.each(
                all.range(), key -> all.contains(key) && !pods.contains(key) && !key.equals(own.key()), this::object);
        moment.each(pods, _ -> true, this::object);
    }

    private void object(KeyValue pair) throws IOException {
        KubernetesKey key = Check.present(decoder.key(pair.key()));
        Decoded value = decoder.decode(pair);
        Node object = value.revealed().tree();
        if (Summaries.isRoutine(key) || Manifest.isGenerated(key, object, selecting)) {
            note("Left out because controllers make them");
        } else if (!query.flag("reveal") && (isSecret(value) || key.kind().equals("secrets"))) {
            withhold(pair.key());
        } else if (value.metadata() == null) {
            throw Problem.invalid((Keys.text(pair.key()) + " is no readable object. " + value.note()).strip());
        } else if (Manifest.isFinished(key, object) || Metadata.of(object).deletionRequested() != null) {
            note("Left out because they had finished or were being deleted");
        } else {
            String yaml = YamlPrinter.print(Manifest.of(key, object));
            if (YamlPrinter.isCut(yaml))
                throw Problem.invalid(Keys.text(pair.key()) + " is too large for an export: put it back instead");
            if (value.format() == ValueFormat.PROTOBUF
                    && UNKNOWN_FIELD.matcher(yaml).find())
                note("Objects with fields of a newer Kubernetes, named field_N, which kubectl refuses");
            if (object.get("spec", "volumeName").exists())
                note("Claims that bind only once their volume exists and its claimRef has no uid");
            sink.write((count++ == 0 ? "" : "---\n") + yaml);
        }
    }

    private static boolean isSecret(Decoded value) {
        return value.isMasked() || !value.encryption().isEmpty();
    }

    private void withhold(Bytes key) {
        note("Left out because they hold secrets");
        if (withheld.size() < NAMED_MAX) withheld.add(key.compact());
    }

    private void note(String what) {
        notes.merge(what, 1L, Long::sum);
    }
}
