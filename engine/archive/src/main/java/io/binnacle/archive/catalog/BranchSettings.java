package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Ledger;
import io.binnacle.archive.journal.Tip;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A journal's {@link Setting}s. A change counts once its {@link #facts} are there. Unknown names are kept. */
public record BranchSettings(
        Fact.Configured recorded, @Nullable Tip tip, Map<String, String> values) {
    public static final BranchSettings NONE = of(Fact.Configured.NONE, null);

    private static final String NO_KEY = "none";

    public static BranchSettings of(Ledger ledger) {
        return of(ledger.configured(), ledger.tip());
    }

    /** Settings can outlive the records of their timelines, whose numbers are then given to new ones. */
    static BranchSettings of(Fact.Configured recorded, @Nullable Tip tip) {
        BranchSettings read = new BranchSettings(recorded, tip, recorded.values());
        return read.get(Setting.ACCEPTED) <= (tip == null ? 0 : tip.timeline())
                ? read
                : read.with(Setting.ACCEPTED, 0L);
    }

    public <T> T get(Setting<T> setting) {
        return setting.parse().apply(values.getOrDefault(setting.name(), ""));
    }

    public <T> BranchSettings with(Setting<T> setting, T value) {
        Map<String, String> next = new HashMap<>(values);
        next.put(setting.name(), setting.print().apply(value));
        next.remove(setting.name(), "");
        return new BranchSettings(recorded, tip, Map.copyOf(next));
    }

    /** Repeating it changes nothing, so that a writer's retries do not fill the journal. */
    public BranchSettings listing(Setting<List<Long>> list, long cluster, boolean listed) {
        if (get(list).contains(cluster) == listed) return this;
        Stream<Long> others = get(list).stream().filter(other -> other != cluster);
        return with(list, (listed ? Stream.concat(Stream.of(cluster), others) : others).toList());
    }

    /** The cluster of the newest timeline; 0 if unknown. */
    public long clusterId() {
        return tip == null ? 0 : tip.clusterId();
    }

    /** The key that a writer must have; empty if any will do, and null if none is needed. */
    public @Nullable String keyId() {
        String key = get(Setting.KEY);
        if (!key.isEmpty()) return key.equals(NO_KEY) ? null : key;
        Item newest = newestObjects().max(Item.BY_REVISION).orElse(null);
        return newest != null && newest.name().encrypted() ? newest.keyId() : null;
    }

    private Stream<Item> newestObjects() {
        return tip == null ? Stream.empty() : Stream.of(tip.base(), tip.delta()).filter(Objects::nonNull);
    }

    /** With the key of a new object, or null for none. */
    public BranchSettings withKey(@Nullable String keyId) {
        return keyId == null && keyId() == null ? this : with(Setting.KEY, keyId == null ? NO_KEY : keyId);
    }

    /** Null if no rules are recorded, or none that can be read. */
    public @Nullable Retention retention() {
        return Retention.parse(Setting.RETENTION.stream().map(this::get).toList());
    }

    public BranchSettings keeping(@Nullable Retention rules) {
        BranchSettings next = this;
        for (int at = 0; rules != null && at < Setting.RETENTION.size(); at++) {
            next = next.with(Setting.RETENTION.get(at), rules.encoded().get(at));
        }
        return next;
    }

    /** If the archive has recorded no settings yet, marks everything that it holds as inherited. */
    public BranchSettings inheriting(Instant now) {
        long newest = newestObjects().mapToLong(item -> item.name().seconds()).reduce(now.getEpochSecond(), Math::max);
        return recorded.serial() > 0 ? this : with(Setting.INHERITED_SECONDS, newest);
    }

    /** Records that a timeline is known to be meant. */
    public BranchSettings accepting(long timeline) {
        return with(Setting.STRANGER, 0L).with(Setting.ACCEPTED, Math.max(timeline, get(Setting.ACCEPTED)));
    }

    /** With a new timeline, which may be {@code foreign} to the one before, or {@code vouched} for by a restore. */
    public BranchSettings beginning(long timeline, boolean foreign, boolean vouched) {
        BranchSettings next = with(Setting.MEMBERS, 0L);
        if (vouched) return next.accepting(timeline);
        long stranger = get(Setting.STRANGER);
        return stranger > 0 && stranger < timeline ? next : next.with(Setting.STRANGER, foreign ? timeline : 0);
    }

    /** The facts to append for these settings; none if the journal has them already. */
    public List<Fact> facts() {
        boolean known = recorded.serial() > 0 && values.equals(recorded.values());
        return known ? List.of() : List.of(new Fact.Configured(recorded.serial() + 1, values));
    }
}
