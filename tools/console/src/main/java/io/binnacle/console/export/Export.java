package io.binnacle.console.export;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ObjectMeta;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.ExportContract;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.PrefixSearch;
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
import io.binnacle.toolkit.restore.KeySelection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.apache.commons.io.function.IOConsumer;

/** Writes a namespace or a prefix of one moment, and names what it leaves out. Secrets need {@code reveal}. */
public final class Export {
    private static final int PAGE_CHARS_MAX = 16 << 20;
    private static final int NAMED_MAX = 20;

    /** How the decoder names a field that its schema lacks. */
    private static final Pattern UNKNOWN_FIELD = Pattern.compile("(?m)^[ -]*field_\\d+:");

    private static final Pattern UNSTABLE_VERSION = Pattern.compile("(\\w+|.*[.]k8s[.]io)/v\\d+(alpha|beta)\\d+");

    /** {@code kubectl apply} copies an object into its annotations, which may have 256 KiB. */
    private static final int APPLY_BYTES_MAX = 250 << 10;

    /**
     * These kinds come first, in this order. A token is deleted unless its account exists, a controller makes an empty
     * claim or a new password unless it finds one, and the rest applies to the pods that are made afterwards.
     */
    private static final List<String> EARLY = List.of(
            "serviceaccounts",
            "secrets",
            "configmaps",
            "persistentvolumeclaims",
            "limitranges",
            "networkpolicies",
            "roles",
            "services/specs");

    /** A new quota refuses objects until it has been counted. */
    private static final List<String> LATE = List.of("pods", "resourcequotas");

    /** Takes each note, with its key as text and perhaps a reason. */
    public interface Listener {
        void noted(Note note, String subject) throws IOException;
    }

    private final Decoder decoder;
    private final RevisionView moment;
    private final Query query;
    private final IOConsumer<String> sink;
    private final Listener listener;
    private final Map<Note, Long> notes = new EnumMap<>(Note.class);
    private final List<String> warnings = new ArrayList<>();
    private final Set<String> accounts = new HashSet<>();
    private final Set<String> selecting = new HashSet<>();
    private final List<Bytes> withheld = new ArrayList<>();
    private long count;

    /** Finds the moment, and writes nothing yet. The sink takes the file in parts. */
    public Export(Source source, Query query, IOConsumer<String> sink, Listener listener) throws IOException {
        if (query.has("namespace") == query.has("prefix")) throw Problem.invalid("give either a namespace or a prefix");
        if (source.facts() != null && source.hash() == SnapshotHash.WRONG)
            throw new Problem(Problem.Kind.CONFLICT, SnapshotHash.WRONG.sentence());
        decoder = source.decoder();
        moment = source.at(query.text("at"));
        if (query.has("namespace")) {
            new PrefixSearch(source).with(moment);
            warnings.addAll(decoder.survey().warnings());
        }
        this.query = query;
        this.sink = sink;
        this.listener = listener;
    }

    /** The whole file in one answer. */
    public static ExportContract.Download download(Source source, Query query) throws IOException {
        StringBuilder text = new StringBuilder();
        Map<String, List<String>> named = new TreeMap<>();
        AtomicLong chars = new AtomicLong();
        IOConsumer<String> meter = part -> {
            if (chars.addAndGet(part.length()) > PAGE_CHARS_MAX)
                throw Problem.invalid("this is too much for a page: use binnacle export");
        };
        IOConsumer<String> file = part -> {
            meter.accept(part);
            text.append(part);
        };
        Listener names = (note, subject) -> {
            meter.accept(subject);
            named.computeIfAbsent(note.heading(), _ -> new ArrayList<>()).add(subject);
        };
        ExportContract.Exported exported = new Export(source, query, file, names).write();
        return new ExportContract.Download(exported, text.toString(), named);
    }

    public long revision() {
        return moment.revision();
    }

    /** Writes the file, once. */
    public ExportContract.Exported write() throws IOException {
        if (query.has("namespace")) {
            namespace(RawText.of(query.key("namespace")));
        } else {
            moment.each(Keys.under(query.prefix("prefix")), _ -> true, this::plain);
            if (count == 0 && notes.isEmpty())
                throw Problem.missing("no key has that prefix at revision " + moment.revision());
            sink.accept(count == 0 ? "[]\n" : "\n]\n");
        }
        Map<String, Long> counts = new LinkedHashMap<>();
        notes.forEach((note, keys) -> counts.put(note.heading(), keys));
        return new ExportContract.Exported(
                moment.shown(), count, counts, withheld, notes.getOrDefault(Note.FAILED, 0L), warnings);
    }

    private void plain(KeyValue pair) throws IOException {
        Decoded value = decoder.decode(pair);
        if (pair.lease() != 0) {
            note(Note.LEASED, pair);
        } else if (!query.flag("reveal") && isSecret(value)) {
            withhold(pair);
        } else {
            if (decoder.key(pair.key()) != null) note(Note.OF_KUBERNETES, pair);
            sink.accept((count++ == 0 ? "[\n  " : ",\n  ") + KeysJson.element(pair));
        }
    }

    private void namespace(String name) throws IOException {
        KeyValue own = moment.get(decoder.prefixes().key("namespaces", name, name));
        if (own == null || ObjectMeta.isTerminating(own.value())) {
            throw Problem.missing("the namespace is absent or being deleted at revision " + moment.revision()
                    + ": check its name, or choose an earlier moment ("
                    + decoder.survey().searched() + ")");
        }
        moment.each(Keys.under(decoder.prefixes().key("services/specs", name, "")), _ -> true, pair -> {
            Node service = decoder.decode(pair).revealed().tree();
            if (service.get("spec", "selector").exists())
                selecting.add(Metadata.of(service).name());
        });
        object(own);
        KeySelection all = KeySelection.namespace(name, decoder.prefixes());
        kinds(EARLY, name);
        moment.each(
                all.range(), key -> all.contains(key) && !hasOwnTurn(Check.present(decoder.key(key))), this::object);
        kinds(LATE, name);
    }

    private boolean hasOwnTurn(KubernetesKey key) {
        return key.prefix().equals(decoder.prefixes().main())
                && (key.isNamespace() || EARLY.contains(key.kind()) || LATE.contains(key.kind()));
    }

    private void kinds(List<String> kinds, String namespace) throws IOException {
        for (String kind : kinds)
            moment.each(Keys.under(decoder.prefixes().key(kind, namespace, "")), _ -> true, this::object);
    }

    private void object(KeyValue pair) throws IOException {
        KubernetesKey key = Check.present(decoder.key(pair.key()));
        Decoded value = decoder.decode(pair);
        Node object = value.revealed().tree();
        if (Summaries.isRoutine(key) || Manifest.isGenerated(key, object, selecting)) {
            note(Note.GENERATED, pair);
        } else if (!query.flag("reveal") && (isSecret(value) || key.kind().equals("secrets"))) {
            withhold(pair);
        } else if (value.metadata() == null) {
            note(Note.FAILED, (Keys.text(pair.key()) + " is no readable object. " + value.note()).strip());
        } else if (Manifest.isFinished(key, object) || Metadata.of(object).deletionRequested() != null) {
            note(Note.ENDED, pair);
        } else {
            String yaml = YamlPrinter.print(Manifest.of(key, object));
            if (YamlPrinter.isCut(yaml)) {
                note(Note.FAILED, Keys.text(pair.key()) + " is too large for an export");
                return;
            }
            if (value.format() == ValueFormat.PROTOBUF
                    && UNKNOWN_FIELD.matcher(yaml).find()) note(Note.NEWER, pair);
            if (yaml.chars().map(Export::bytesInJson).sum() > APPLY_BYTES_MAX) note(Note.LARGE, pair);
            noteObstacles(pair, key, object);
            sink.accept((count++ == 0 ? "" : "---\n") + yaml);
        }
    }

    /** At most, as Go escapes it. */
    private static int bytesInJson(int character) {
        return switch (character) {
            case '<', '>', '&' -> 6;
            case '"', '\\', '\n', '\t' -> 2;
            default -> character < 0x80 ? 1 : 3;
        };
    }

    /** Notes what may keep an exported object from coming back as it was. */
    private void noteObstacles(KeyValue pair, KubernetesKey key, Node object) throws IOException {
        if (!key.isNamespace() && !Manifest.controller(object).isEmpty()) note(Note.DISOWNED, pair);
        if (key.group().isEmpty()
                && UNSTABLE_VERSION.matcher(object.get("apiVersion").text()).matches()) note(Note.UNSTABLE, pair);
        Node spec = object.get("spec");
        if (key.kind().equals("persistentvolumeclaims")
                && spec.get("volumeName").exists()) note(Note.BOUND, pair);
        if (spec.get("persistentVolumeClaimRetentionPolicy", "whenScaled")
                .text()
                .equals("Delete")) note(Note.SCALED, pair);
        if (key.kind().equals("serviceaccounts")) {
            accounts.add(key.name());
            if (key.name().equals("default")) note(Note.ACCOUNT, pair);
        }
        Node account = object.get("metadata", "annotations", "kubernetes.io/service-account.name");
        if (account.exists() && !accounts.contains(account.text())) note(Note.TOKEN, pair);
    }

    private static boolean isSecret(Decoded value) {
        return value.isMasked() || !value.encryption().isEmpty();
    }

    private void withhold(KeyValue pair) throws IOException {
        note(Note.SECRET, pair);
        if (withheld.size() < NAMED_MAX) withheld.add(pair.key().compact());
    }

    private void note(Note note, KeyValue pair) throws IOException {
        note(note, Keys.text(pair.key()));
    }

    private void note(Note note, String subject) throws IOException {
        notes.merge(note, 1L, Long::sum);
        listener.noted(note, subject);
    }
}
