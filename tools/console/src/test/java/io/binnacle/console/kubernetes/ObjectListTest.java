package io.binnacle.console.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.console.contract.ObjectContract.ObjectTable;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Origin;
import io.binnacle.console.source.RevisionView.Shown;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.KubernetesPrefixes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The order, the filter and the pages of a table of objects. */
@Tag("slow")
class ObjectListTest {
    private final Map<Bytes, Bytes> store = new TreeMap<>();

    @Test
    void thePagesOfASortedListHoldEachObjectOnceAndInOrder() throws IOException {
        List<String> byNode = pods();
        assertThat(names("pods", Map.of("sort", "Node"))).isEqualTo(byNode);
        assertThat(names("pods", Map.of("sort", "Node", "descending", "true"))).isEqualTo(byNode.reversed());
        assertThat(names("pods", Map.of())).hasSameSizeAs(byNode).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void aFilterLooksAtTheNamesOfAllPages() throws IOException {
        List<String> matching =
                pods().stream().filter(name -> name.contains("2")).toList();
        assertThat(names("pods", Map.of("name", "2", "sort", "Node")))
                .hasSizeGreaterThan(200)
                .isEqualTo(matching);
        assertThat(names("pods", Map.of("name", "B-729"))).containsExactly("web-729");
        assertThat(names("pods", Map.of("name", "shop"))).isEmpty();
    }

    @Test
    void deletionsDoNotShiftTheNextPage() throws IOException {
        List<String> byNode = pods();
        String next = Keys.text(
                Objects.requireNonNull(page("pods", Map.of("sort", "Node")).next()));
        for (int at : List.of(0, 200)) store.remove(Bytes.utf8("/registry/pods/shop/" + byNode.get(at)));
        assertThat(names("pods", Map.of("sort", "Node", "from", next))).isEqualTo(byNode.subList(201, byNode.size()));
    }

    @Test
    void aListTooLargeToSortSaysWhereItEndsAndIsWholeUnsorted() throws IOException {
        Bytes value = Bytes.utf8("k8s:enc:kms:v2:one:" + "x".repeat(1 << 20));
        for (int at = 100; at < 230; at++) store.put(Bytes.utf8("/registry/secrets/shop/" + at), value);
        assertThat(page("secrets", Map.of("sort", "Age")).unsorted())
                .isEqualTo(Bytes.utf8("/registry/secrets/shop/228"));
        assertThat(page("secrets", Map.of("sort", "key")).rows()).hasSize(32);
        assertThat(names("secrets", Map.of("sort", "key"))).hasSize(130);
    }

    @Test
    void eventsOfBothApisAreSortedByTheirLastTime() throws IOException {
        put("events/shop/a", "'reason':'Undated'");
        put("events/shop/b", "'lastTimestamp':'2026-01-02T00:00:00Z'");
        put(
                "events/shop/c",
                "'eventTime':'2026-01-01T00:00:00.5Z','series':{'lastObservedTime':'2026-01-04T00:00:00.5Z'}");
        put("events/shop/d", "'lastTimestamp':null,'eventTime':'2026-01-03T00:00:00.5Z'");
        assertThat(names("events", Map.of("sort", "Last seen"))).containsExactly("c", "d", "b", "a");
    }

    @Test
    void capacitiesAreSortedByTheirAmount() throws IOException {
        List<String> sizes = List.of("1500m", "999", "1k", "1Ki", "500Mi", "1G", "1Gi", "1.5Gi", "2e9", "1Ti");
        for (String size : sizes) put("persistentvolumes/" + size, "'spec':{'capacity':{'storage':'" + size + "'}}");
        assertThat(names("persistentvolumes", Map.of("sort", "Capacity"))).isEqualTo(sizes);
        assertThatThrownBy(() -> page("pods", Map.of("sort", "Capacity"))).hasMessageContaining("Restarts, Node");
    }

    /** Returns their names by node. Pages end within a node. */
    private List<String> pods() {
        List<String> names = IntStream.range(0, 630)
                .mapToObj(at -> "web-" + (100 + at % 30 * 21 + at / 30))
                .toList();
        for (int at = 0; at < names.size(); at++)
            put("pods/shop/" + names.get(at), "'spec':{'nodeName':'node-" + at / 30 + "'}");
        return names;
    }

    private void put(String path, String fields) {
        String object = "{'apiVersion':'v1','kind':'Any','metadata':{}," + fields + "}";
        store.put(Bytes.utf8("/registry/" + path), Bytes.utf8(object.replace('\'', '"')));
    }

    private List<String> names(String kind, Map<String, String> choice) throws IOException {
        Map<String, String> query = new HashMap<>(choice);
        List<String> names = new ArrayList<>();
        for (int pages = 0; pages < 10; pages++) {
            ObjectTable page = page(kind, query);
            assertThat(page.rows()).hasSizeLessThanOrEqualTo(200);
            assertThat(page.unsorted()).isNull();
            page.rows().forEach(row -> names.add(row.name().toUtf8()));
            if (page.next() == null) return names;
            query.put("from", Keys.text(page.next()));
        }
        throw new AssertionError("the pages do not end");
    }

    private ObjectTable page(String kind, Map<String, String> choice) throws IOException {
        Map<String, String> query = new HashMap<>(choice);
        query.put("prefix", "/registry/" + kind + "/");
        ObjectList list =
                new ObjectList(new Decoder(KubernetesPrefixes.USUAL, EncryptionConfig.EMPTY), new Query(query));
        Iterator<KeyValue> pairs = store.entrySet().stream()
                .filter(pair -> list.range().contains(pair.getKey()))
                .map(pair -> new KeyValue(pair.getKey(), 1, 1, 1, pair.getValue(), 0))
                .iterator();
        return list.page(new Shown(1, null, Origin.CLUSTER), () -> pairs.hasNext() ? pairs.next() : null);
    }
}
