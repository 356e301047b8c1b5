package io.binnacle.objects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What every {@link ObjectStore} does. */
public abstract class StoreContract {

    /** Opens a prefix of a bucket that is empty when a test starts. The subclass closes the store. */
    protected abstract ObjectStore open(String prefix) throws IOException;

    /** A size that the store writes in several pieces. */
    protected int largeBytes() {
        return 200_001;
    }

    /** Incompressible bytes that depend only on their number. */
    public static byte[] noise(int count) {
        byte[] bytes = new byte[count];
        new Random(count).nextBytes(bytes);
        return bytes;
    }

    public static boolean put(ObjectStore store, String name, String text) throws IOException {
        return store.create(name, out -> out.write(text.getBytes(UTF_8)));
    }

    public static byte[] bytes(ObjectStore store, String name, long offset) throws IOException {
        try (InputStream in = store.read(name, offset)) {
            return in.readAllBytes();
        }
    }

    public static String text(ObjectStore store, String name) throws IOException {
        return new String(bytes(store, name, 0), UTF_8);
    }

    public static List<String> names(ObjectStore store, String folder, String after) throws IOException {
        return store.list(folder, after).stream().map(StoredObject::name).toList();
    }

    public static void assertHolds(ObjectStore store, String name, byte[] expected) throws IOException {
        assertThat(Arrays.mismatch(bytes(store, name, 0), expected))
                .as("first difference")
                .isEqualTo(-1);
    }

    @Test
    protected void objectsOfAnySizeAreKeptAndNeverReplaced() throws IOException {
        ObjectStore store = open("p");
        for (int size : new int[] {0, 1, largeBytes()}) {
            byte[] bytes = noise(size);
            String name = size + "/object.gz";
            assertThat(store.create(name, out -> out.write(bytes))).isTrue();
            assertThat(store.create(name, out -> out.write(new byte[size + 1]))).isFalse();
            assertHolds(store, name, bytes);
            assertThat(store.list(size + "/", "")).singleElement().satisfies(object -> {
                assertThat(object.bytes()).isEqualTo(size);
                assertThat(Duration.between(object.created(), Instant.now()).abs())
                        .isLessThan(Duration.ofHours(1));
            });
        }
    }

    @Test
    protected void aReadStartsAtItsOffset() throws IOException {
        ObjectStore store = open("p");
        put(store, "a", "0123456789");
        assertThat(bytes(store, "a", 7)).asString(UTF_8).isEqualTo("789");
        assertThat(bytes(store, "a", 10)).isEmpty();
    }

    @Test
    protected void exactlyOneOfSeveralWritersGetsAName() throws Exception {
        int writers = 4;
        var together = new CyclicBarrier(writers);
        List<Future<Boolean>> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(writers)) {
            for (int i = 0; i < writers; i++) {
                ObjectStore store = open("p");
                String text = "writer " + i;
                results.add(threads.submit(() -> {
                    together.await(2, TimeUnit.MINUTES);
                    return put(store, "journal/1", text);
                }));
            }
        }
        List<String> winners = new ArrayList<>();
        for (int i = 0; i < writers; i++) {
            if (results.get(i).get()) winners.add("writer " + i);
        }
        assertThat(winners).containsExactly(text(open("p"), "journal/1"));
    }

    @Test
    protected void aSourceThatFailsHalfwayLeavesNothing() throws IOException {
        ObjectStore store = open("p");
        for (int size : new int[] {10, largeBytes()}) {
            var failure = new IOException("the source broke");
            ObjectStore.Content failing = out -> {
                out.write(new byte[size]);
                out.close();
                assertThat(store.list("", "")).isEmpty();
                throw failure;
            };
            assertThatThrownBy(() -> store.create("a", failing)).isSameAs(failure);
            assertThat(store.list("", "")).isEmpty();
            assertThatThrownBy(() -> text(store, "a")).isInstanceOf(NoSuchFileException.class);
        }
        assertThat(store.create("a", out -> out.write(new byte[largeBytes()]))).isTrue();
    }

    @Test
    protected void aListingIsOrderedAndStartsAfterAName() throws IOException {
        ObjectStore store = open("p");
        for (String name : List.of("b", "a/2", "a/1/x", "a-b", "ab/1", "a/3")) put(store, name, name);
        assertThat(names(store, "", "")).containsExactly("a-b", "a/1/x", "a/2", "a/3", "ab/1", "b");
        assertThat(names(store, "a/", "")).containsExactly("a/1/x", "a/2", "a/3");
        assertThat(names(store, "a/", "a/2")).containsExactly("a/3");
        assertThat(names(store, "", "a/1/x")).containsExactly("a/2", "a/3", "ab/1", "b");
        assertThat(names(store, "none/", "")).isEmpty();
    }

    @Test
    protected void aPrefixNeverSeesItsNeighbour() throws IOException {
        ObjectStore store = open("etcd-main");
        put(open("etcd-main2"), "v2/a", "theirs");
        assertThat(store.list("", "")).isEmpty();
        for (String name : List.of("../etcd-main2/v2/a", "/a", "a//b", "", "a\nb")) {
            assertThatThrownBy(() -> text(store, name)).hasMessageContaining("not a valid object name");
            assertThatThrownBy(() -> store.delete(name)).hasMessageContaining("not a valid object name");
            assertThatThrownBy(() -> put(store, name, "")).hasMessageContaining("not a valid object name");
        }
    }

    @Test
    protected void namesStayText() throws IOException {
        ObjectStore store = open("p q");
        String name = "a b+c%41?d=&e#<f>";
        put(store, name, "x");
        assertThat(names(store, "", "")).containsExactly(name);
        assertThat(text(store, name)).isEqualTo("x");
    }

    @Test
    protected void deletingFreesTheNameAndCanBeRepeated() throws IOException {
        ObjectStore store = open("p");
        put(store, "v2/a", "first");
        assertThat(store.delete("v2/a")).isTrue();
        assertThat(store.delete("v2/a")).isTrue();
        assertThat(store.list("", "")).isEmpty();
        assertThat(put(store, "v2/a", "second")).isTrue();
        assertThat(text(store, "v2/a")).isEqualTo("second");
    }
}
