package io.binnacle.etcdbrctl.restore;

import io.binnacle.base.MemberIds;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.UrlCheck;
import io.binnacle.restore.InitialCluster;
import io.binnacle.restore.Once;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.restore.LeasePolicy;
import io.binnacle.toolkit.restore.PlanReplayer;
import io.binnacle.toolkit.store.ArchiveFlags;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The flags of every command that may restore a data directory. */
public final class RestoreFlags {
    static final String UNUSED = "has no effect, as changes are replayed without a server";

    static final String PEER_URLS = "initial-advertise-peer-urls";
    static final String USUAL_NAME = "default";
    static final String USUAL_PEER_URL = "http://localhost:2380";

    static final Flag ACCEPT = Flag.bool(
            "accept",
            "this cluster replaces its original: later restores take its backups; with --once, false makes a drill");

    private static final int FETCHERS_MAX = 32;
    /** Leaves room for any real revision below the largest number. */
    private static final long BUMP_MAX = 1L << 62;

    private static final String REPLAY_DIR = "restoration-temp-snapshots-dir";
    private static final String QUOTA = "embedded-etcd-quota-bytes";

    private RestoreFlags() {}

    public static Flag[] flags() {
        Stream<Flag> bump = Stream.of(
                Flag.of(
                        FlagType.UINT,
                        "bump-revision",
                        "0",
                        "raise the revision by this much; by default past all that it ever was, and 0 for not at all"),
                Flag.bool("mark-compacted", "has no effect, as a raised revision is always compacted"));
        return Stream.concat(Stream.of(withoutBump()), bump).toArray(Flag[]::new);
    }

    static Flag[] withoutBump() {
        Stream<Flag> own = Stream.of(
                Flag.of(FlagType.STRING, "data-dir", "default.etcd", "the member's data directory")
                        .letter('d')
                        .offeringDirectories(),
                Flag.string("wal-dir", "the member's --wal-dir, if it has one").offeringDirectories(),
                Flag.of(FlagType.STRING, "name", USUAL_NAME, "the member's name"),
                Flag.of(
                        FlagType.STRING,
                        "initial-cluster",
                        USUAL_NAME + "=" + USUAL_PEER_URL,
                        "the restored cluster, as name=url,name=url; restore --name takes the backup's"),
                Flag.of(
                        FlagType.STRING,
                        "initial-cluster-token",
                        MemberIds.DEFAULT_TOKEN,
                        "the restored cluster's token"),
                Flag.of(FlagType.STRINGS, PEER_URLS, USUAL_PEER_URL, "the member's peer URLs"),
                Flag.of(
                                FlagType.STRING,
                                REPLAY_DIR,
                                "default.restoration.tmp",
                                "if given, replay here instead of inside the data directory")
                        .offeringDirectories(),
                Flag.of(
                        FlagType.UINT,
                        "max-fetchers",
                        Integer.toString(PlanReplayer.FETCHERS),
                        "deltas to download at once"),
                Flag.bool("skip-hash-check", "accept a full snapshot whose checksum is missing or wrong"),
                Flag.of(
                        FlagType.INT,
                        QUOTA,
                        "8589934592",
                        "the restored cluster's quota; if given, history that comes near it is compacted"),
                Flag.of(FlagType.STRING, "auto-compaction-mode", "periodic", UNUSED),
                Flag.of(FlagType.STRING, "auto-compaction-retention", "30m", UNUSED),
                Flag.of(FlagType.INT, "max-call-send-message-size", "10485760", UNUSED),
                Flag.of(FlagType.UINT, "max-request-bytes", "10485760", UNUSED),
                Flag.of(FlagType.UINT, "max-txn-ops", "10240", UNUSED));
        return Stream.concat(own, Stream.of(LeasePolicy.flags())).toArray(Flag[]::new);
    }

    /** Validates the values. Whether the member is part of the cluster is checked when a restore begins. */
    public static RestoreSettings read(FlagValues flags, Console console) throws CommandFailure {
        return read(flags, console, flags.has("once") && flags.given("once") && !flags.given(ACCEPT.name()));
    }

    /** The same for a member that restores itself. */
    public static RestoreSettings readOwn(FlagValues flags, Console console) throws CommandFailure {
        return read(flags, console, true);
    }

    private static RestoreSettings read(FlagValues flags, Console console, boolean itself) throws CommandFailure {
        String peerUrls = String.join(",", flags.strings(PEER_URLS));
        checkUrls(flags.string("initial-cluster"), peerUrls);
        if (flags.number("max-fetchers") <= 0) throw Options.invalid("max fetchers should be greater than zero");
        if (flags.number(QUOTA) <= 0) throw Options.invalid("etcd quota size for etcd must be greater than 0");
        if (!Set.of("periodic", "revision").contains(flags.string("auto-compaction-mode"))) {
            throw Options.invalid("UnSupported auto-compaction-mode");
        }
        if (flags.string("data-dir").isEmpty()) throw Options.invalid("--data-dir is empty");
        Once once = flags.has("once") ? Once.read(flags) : Once.NONE;
        boolean fillsIn = flags.has(FoundingMembers.ALL.name()) && !once.isNamed();
        // A pod begins alone, under ids that no volume of an earlier cluster has.
        return new RestoreSettings(
                console.file(flags.string("data-dir")),
                flags.string("wal-dir").isEmpty() ? null : console.file(flags.string("wal-dir")),
                flags.string("name"),
                once.isNamed()
                        ? flags.string("name") + "=" + peerUrls
                        : fillsIn && wantsBackupsMembers(flags) ? "" : flags.string("initial-cluster"),
                once.isNamed() ? UUID.randomUUID().toString() : flags.string("initial-cluster-token"),
                fillsIn && !flags.given(PEER_URLS) ? "" : peerUrls,
                flags.given(REPLAY_DIR) ? console.file(flags.string(REPLAY_DIR)) : null,
                (int) Math.min(FETCHERS_MAX, flags.number("max-fetchers")),
                flags.bool("skip-hash-check"),
                flags.given(QUOTA) ? flags.number(QUOTA) : 0,
                flags.has("bump-revision") ? bump(flags) : new RestoreSettings.Bump.By(0),
                LeasePolicy.read(flags),
                once,
                claim(flags, itself));
    }

    /** etcd's default name stands for its default cluster, which has one member on localhost. */
    private static boolean wantsBackupsMembers(FlagValues flags) {
        return !flags.given("initial-cluster")
                && (flags.bool(FoundingMembers.ALL.name())
                        || !flags.string("name").equals(USUAL_NAME));
    }

    private static RestoreSettings.Claim claim(FlagValues flags, boolean itself) throws CommandFailure {
        boolean accepted = flags.has(ACCEPT.name()) && flags.bool(ACCEPT.name());
        boolean fromFile = flags.has(PlainSnapshot.FLAG.name()) && flags.given(PlainSnapshot.FLAG.name());
        if (!fromFile && !flags.bool(ArchiveFlags.IGNORE_JOURNAL.name())) {
            if (accepted) return RestoreSettings.Claim.REPLACES;
            return itself ? RestoreSettings.Claim.SUCCEEDS : RestoreSettings.Claim.DESCENDS;
        }
        if (accepted)
            throw Options.invalid(
                    "--accept is recorded in the store, so it does not go with --snapshot-file or --ignore-journal");
        return RestoreSettings.Claim.NONE;
    }

    private static void checkUrls(String cluster, String peerUrls) throws CommandFailure {
        try {
            InitialCluster.of(cluster, "");
        } catch (CommandFailure e) {
            throw Options.invalid("failed creating url map for restore cluster: " + e.getMessage());
        }
        try {
            UrlCheck.list(peerUrls);
        } catch (CommandFailure e) {
            throw Options.invalid("failed parsing peers urls for restore cluster: " + e.getMessage());
        }
    }

    private static RestoreSettings.Bump bump(FlagValues flags) throws CommandFailure {
        boolean marked = flags.bool("mark-compacted");
        if (!flags.given("bump-revision")) {
            if (marked || !flags.given("mark-compacted")) return new RestoreSettings.Bump.PastAll();
            throw Options.invalid("a raised revision is always compacted: to keep the history, give --bump-revision 0");
        }
        long revisions = flags.number("bump-revision");
        if (revisions < 0 || revisions > BUMP_MAX) throw Options.invalid("--bump-revision exceeds " + BUMP_MAX);
        if (flags.given("mark-compacted") && marked != (revisions > 0)) {
            throw Options.invalid("--bump-revision and --mark-compacted work only together: leave out one of them");
        }
        return new RestoreSettings.Bump.By(revisions);
    }
}
