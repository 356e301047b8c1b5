package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Ledger;
import io.binnacle.archive.journal.Tip;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a journal owns: whose it is, what it keeps and how it is encrypted. A change gives another profile,
 * which counts once its {@link #facts} are in the journal.
 *
 * @param recorded the settings that the journal has
 * @param members how many voting members the cluster had when a writer last looked; 0 if unknown
 * @param key the id of the key that a writer must have, or {@code none}; empty if the newest object tells
 * @param retention null if no rules are recorded, or none that this release can read
 * @param inheritedSeconds objects up to this Unix time predate the recorded retention, so pruning spares them
 * @param stranger the first timeline that an unrelated cluster began after the accepted one; 0 if there is none
 * @param accepted the last timeline that a person accepted or a restore explains
 */
public record Profile(
        Fact.Configured recorded,
        @Nullable Tip tip,
        int members,
        String key,
        @Nullable Retention retention,
        long inheritedSeconds,
        long stranger,
        long accepted,
        Ownership ownership) {

    /** The profile of an archive without a journal. */
    public static final Profile NONE = ProfileText.read(Fact.Configured.NONE, null);

    private static final String NO_KEY = "none";

    public static Profile of(Ledger ledger) {
        return ProfileText.read(ledger.configured(), ledger.tip());
    }

    /** The cluster of the newest timeline; 0 if unknown. */
    public long clusterId() {
        return tip == null ? 0 : tip.clusterId();
    }

    public Profile withMembers(int count) {
        return new Profile(recorded, tip, count, key, retention, inheritedSeconds, stranger, accepted, ownership);
    }

    public Profile with(Ownership next) {
        return new Profile(recorded, tip, members, key, retention, inheritedSeconds, stranger, accepted, next);
    }

    /** Whether new objects must be encrypted. */
    public boolean encrypted() {
        return keyId() != null;
    }

    /** The key that a writer must have; empty if any will do, and null if none is needed. */
    public @Nullable String keyId() {
        if (!key.isEmpty()) return key.equals(NO_KEY) ? null : key;
        return newestObjects()
                .max(Item.BY_REVISION)
                .filter(item -> item.name().encrypted())
                .map(Item::keyId)
                .orElse(null);
    }

    private Stream<Item> newestObjects() {
        return tip == null ? Stream.empty() : Stream.of(tip.base(), tip.delta()).filter(Objects::nonNull);
    }

    /** With the key of a new object, or null for none. */
    public Profile withKey(@Nullable String keyId) {
        if (keyId == null && !encrypted()) return this;
        String next = Objects.requireNonNullElse(keyId, NO_KEY);
        return new Profile(recorded, tip, members, next, retention, inheritedSeconds, stranger, accepted, ownership);
    }

    public Profile withRetention(Retention rules) {
        return keeping(rules, inheritedSeconds);
    }

    /** With the inherited objects under the recorded rules. */
    public Profile withoutInherited() {
        return keeping(retention, 0);
    }

    /** If the archive has recorded no settings yet, marks everything that it holds as inherited. */
    public Profile inheriting(Instant now) {
        if (recorded.serial() > 0) return this;
        return keeping(
                retention,
                newestObjects().mapToLong(item -> item.name().seconds()).reduce(now.getEpochSecond(), Math::max));
    }

    /** With the rules of the archive that this one is a new copy of. */
    public Profile keepingLike(Profile source, Instant now) {
        return keeping(
                source.retention == null ? retention : source.retention, source.inheriting(now).inheritedSeconds);
    }

    private Profile keeping(@Nullable Retention rules, long inherited) {
        return new Profile(recorded, tip, members, key, rules, inherited, stranger, accepted, ownership);
    }

    /** Records that a timeline is known to be meant. */
    public Profile accepting(long timeline) {
        return judging(0, Math.max(timeline, accepted));
    }

    /**
     * With a new timeline.
     *
     * @param foreign whether it is another cluster's than the one before, or starts below its end
     * @param vouched whether it is known to be meant, as after a restore
     */
    public Profile beginning(long timeline, boolean foreign, boolean vouched) {
        if (vouched) return withMembers(0).accepting(timeline);
        if (stranger > 0 && stranger < timeline) return withMembers(0);
        return withMembers(0).judging(foreign ? timeline : 0, accepted);
    }

    /** With all that tells whose a store is, for its copy with the same numbers. */
    public Profile mirroring(Profile source) {
        return judging(source.stranger > 0 ? source.stranger : stranger, accepted)
                .with(ownership.mirroring(source.ownership));
    }

    private Profile judging(long foreign, long meant) {
        return new Profile(recorded, tip, members, key, retention, inheritedSeconds, foreign, meant, ownership);
    }

    /** The facts to append for this profile; none if the journal has it already. */
    public List<Fact> facts() {
        Map<String, String> values = ProfileText.write(this);
        boolean known = recorded.serial() > 0 && values.equals(recorded.values());
        return known ? List.of() : List.of(new Fact.Configured(recorded.serial() + 1, values));
    }
}
