package io.binnacle.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.archive.format.Codec;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.objects.FaultyStore;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Damage to objects is found and named, and nothing else is called damage. */
class DamageTest extends ArchiveCase {

    private void assertDamaged(Item item) {
        assertThatThrownBy(() -> archive.reader().check(item))
                .isInstanceOf(DamagedObject.class)
                .hasMessageContaining(item.path());
    }

    @Test
    void everyChangedByteAndEveryOtherLengthIsFoundInEveryFormat() throws IOException {
        for (Codec codec : Codec.values()) {
            history.codec = codec;
            archive = history.open(store);
            damageAll(history.begin(archive, 1));
            damageAll(history.delta(archive, 2, 3));
        }
        history.keys = History.keys("a");
        damageAll(history.begin(archive, 1));
        damageAll(history.delta(archive, 2, 3));
    }

    /** Without a record, only the unused header bytes of a compression can change unnoticed. */
    private void damageAll(Item item) throws IOException {
        Item unrecorded = Item.listed(item.name(), 0);
        byte[] whole = store.bytes(item.path()).clone();
        for (int at = 0; at < whole.length; at++) {
            flip(item.path(), at);
            assertDamaged(item.name().encrypted() || item.name().codec() == Codec.NONE ? unrecorded : item);
            store.put(item.path(), Arrays.copyOf(whole, at));
            assertDamaged(unrecorded);
            store.put(item.path(), whole);
        }
        archive.reader().check(item);
        store.put(item.path(), Arrays.copyOf(whole, whole.length + 1));
        assertDamaged(unrecorded);
    }

    @Test
    void aBrokenTransferIsNotDamage() throws IOException {
        FaultyStore faulty = new FaultyStore(store);
        faulty.inject(FaultyStore.Fault.CUT);
        for (Codec codec : Codec.values()) {
            history.codec = codec;
            Item base = history.begin(history.open(store), 1);
            assertThatThrownBy(() -> history.open(faulty).reader().check(base))
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(DamagedObject.class);
        }
        assertThatThrownBy(() -> history.open(faulty).tip()).isInstanceOf(IOException.class);
    }

    @Test
    void aDeltaMustHoldTheRevisionsInItsName() throws IOException {
        history.begin(archive, 4);
        byte[] bytes = store.bytes(history.delta(archive, 5, 7).path());
        for (long[] range : new long[][] {{4, 7}, {6, 7}, {5, 6}, {5, 8}}) {
            ObjectName name = ObjectName.ofDelta(range[0], range[1], history.now, Codec.GZIP);
            store.put(name.path(), bytes);
            assertDamaged(Item.listed(name, 0));
        }
    }

    @Test
    void aSnapshotWithAWrongOrNoTrailerIsNeverStored() throws IOException {
        for (int length : new int[] {0, 1024, 1024 + 32}) {
            BaseFile base =
                    new BaseFile(Files.write(temp.resolve("db"), new byte[length]), true, 1, history.now, false);
            assertThatThrownBy(() -> archive.beginTimeline(History.inTrunk(archive, 1, ""), base, Observation.NONE))
                    .hasMessageContaining("the snapshot");
        }
        assertThat(store.names()).isEmpty();
    }

    @Test
    void oldKeysStillReadAndAnAbsentKeyIsNamed() throws IOException {
        history.keys = History.keys("a");
        Item base = history.begin(archive, 1);
        history.keys = History.keys("b", "a");
        assertThat(history.delta(archive, 2, 3).keyId())
                .isEqualTo(History.keys("b").currentId());
        restore();
        history.keys = History.keys("b");
        assertThatThrownBy(this::restore).isNotInstanceOf(DamagedObject.class).hasMessageContaining(base.keyId());
    }

    @Test
    void anEncryptedArchiveShowsNoKeyValueOrDigest() throws IOException {
        history.keys = History.keys("a");
        history.codec = Codec.NONE;
        archive = history.open(store);
        history.begin(archive, 1);
        Bytes digest = Bytes.utf8("secret digest");
        history.delta(archive, 1, 2, 3, new Observation(Map.of(), Set.of(), false, 0, 0, null, digest));
        for (String name : store.names()) {
            assertThat(Bytes.of(store.bytes(name)).toUtf8()).doesNotContain("secret", "etcdEvent");
        }
        history.keys = History.keys("b", "a");
        assertThat(archive.keys()
                        .matches(Check.present(history.open(store).tip()).digest(), digest))
                .isTrue();
        assertThat(archive.keys().matches(Check.present(archive.tip()).digest(), Bytes.utf8("other")))
                .isFalse();
    }
}
