package io.binnacle.backend;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Shared helpers for whole-store tests. */
final class Stores {

    private Stores() {}

    static List<Map.Entry<Bytes, Bytes>> contents(BackendView view, Bucket bucket) {
        return contents(view, bucket, Bytes.EMPTY, null);
    }

    /** The contents of a view, excluding the backend's two internal counters. */
    static List<Map.Entry<Bytes, Bytes>> contents(BackendView view, Bucket bucket, Bytes from, @Nullable Bytes to) {
        List<Map.Entry<Bytes, Bytes>> pairs = new ArrayList<>();
        view.scan(bucket, from, to, (key, value) -> {
            if (!isOwn(bucket, key)) pairs.add(Map.entry(key, value));
            return true;
        });
        List<Map.Entry<Bytes, Bytes>> passed = new ArrayList<>();
        view.pass(bucket, from, to, (key, value) -> {
            if (!isOwn(bucket, key)) passed.add(Map.entry(Bytes.of(key.toByteArray()), Bytes.of(value.toByteArray())));
            return true;
        });
        assertThat(passed).as("the same in passing").isEqualTo(pairs);
        return pairs;
    }

    private static boolean isOwn(Bucket bucket, Bytes key) {
        return bucket == Bucket.META && (key.equals(MetaKeys.CONSISTENT_INDEX) || key.equals(MetaKeys.TERM));
    }

    static void assertSame(BackendView actual, BackendView expected) {
        for (Bucket bucket : Bucket.values()) {
            assertThat(contents(actual, bucket)).as("bucket %s", bucket).isEqualTo(contents(expected, bucket));
        }
    }

    /** Compares points and ranges chosen at random. */
    static void assertSameSamples(Random random, BackendView actual, BackendView expected, long mainMax) {
        for (int sample = 0; sample < 20; sample++) {
            long main = 1 + random.nextLong(mainMax + 2);
            int sub = random.nextInt(6);
            Bytes key = RevisionKey.put(main, sub);
            assertThat(actual.get(Bucket.KEY, key)).isEqualTo(expected.get(Bucket.KEY, key));
            assertThat(actual.revisions().value(main, sub))
                    .isEqualTo(expected.revisions().value(main, sub));
            Bytes to =
                    random.nextBoolean() ? null : RevisionKey.tombstone(main + random.nextInt(20), random.nextInt(3));
            assertThat(contents(actual, Bucket.KEY, key, to)).isEqualTo(contents(expected, Bucket.KEY, key, to));
            Bucket bucket = Bucket.byName().get(random.nextInt(Bucket.COUNT));
            Bytes from = Bytes.utf8("k" + random.nextInt(300));
            if (bucket != Bucket.META) assertThat(actual.get(bucket, from)).isEqualTo(expected.get(bucket, from));
            assertThat(contents(actual, bucket, from, Bytes.utf8("k9")))
                    .isEqualTo(contents(expected, bucket, from, Bytes.utf8("k9")));
        }
    }

    /** A readable copy of a checkpoint's contents. */
    static List<Map.Entry<Bytes, Bytes>> contents(Checkpoint checkpoint, Bucket bucket) {
        List<Map.Entry<Bytes, Bytes>> pairs = new ArrayList<>();
        checkpoint.pass(
                bucket.bucketName(),
                Bytes.EMPTY,
                (key, value) -> pairs.add(Map.entry(Bytes.of(key.toByteArray()), Bytes.of(value.toByteArray()))));
        return pairs;
    }
}
