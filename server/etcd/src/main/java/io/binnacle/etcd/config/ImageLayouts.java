package io.binnacle.etcd.config;

import io.binnacle.base.FileFault;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.io.DataLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a member's files in a container that another image ran before. The same settings mean different places:
 *
 * <ul>
 *   <li>etcd's image works in {@code /var/lib/etcd}, as ours does, and its default is {@code NAME.etcd} there.
 *   <li>Our default is {@code /var/lib/etcd} itself, and our earlier images worked in {@code /}.
 *   <li>Bitnami's uses {@code /bitnami/etcd/data} whatever {@code ETCD_DATA_DIR} says, and reads a configuration file
 *       unasked.
 * </ul>
 */
public record ImageLayouts(Path root, Path workingDirectory, Map<String, String> environment) {

    private static final Logger LOG = LoggerFactory.getLogger(ImageLayouts.class);
    private static final String DATA_DIR = "data-dir";
    private static final String LISTENED = "listen-client-urls";
    private static final String ADVERTISED = "advertise-client-urls";
    private static final String BITNAMI_VOLUME = "bitnami/etcd";
    private static final String BITNAMI_HOME = "opt/bitnami/etcd";
    /** Linux shows this setting only in the host's own network namespace. */
    private static final String HOST_NETWORK_SIGN = "proc/sys/net/core/netdev_max_backlog";

    /** Present in an image, whose launcher names the root directory. */
    public static Optional<ImageLayouts> of(Map<String, String> environment) {
        String root = environment.get("_BINNACLE_IMAGE");
        return root == null
                ? Optional.empty()
                : Optional.of(new ImageLayouts(Path.of(root), Path.of("").toAbsolutePath(), environment));
    }

    /** The value of {@code --config-file} where none is given. */
    public String configFile() {
        Path file = root.resolve(BITNAMI_HOME).resolve("conf/etcd.yaml");
        return Files.isRegularFile(file) ? file.toString() : "";
    }

    /**
     * Sets the data directory to the one place that has a store. Without any, a place that is mounted goes first.
     *
     * @return the places that were searched
     * @throws ConfigError if several have one
     */
    public List<Path> locateData(Flags flags) throws ConfigError {
        String given = flags.text(DATA_DIR, "");
        Path named = Path.of(given.isEmpty() ? flags.text("name", ServerConfig.NAME) + ".etcd" : given);
        Path bitnami = root.resolve(BITNAMI_VOLUME).resolve("data");
        Path usual = given.isEmpty() ? root.resolve("var/lib/etcd") : workingDirectory.resolve(named);
        List<Path> places = new ArrayList<>();
        for (Path base : bases()) places.add(base.resolve(named));
        if (given.isEmpty() || isMeantForBitnami()) places.add(bitnami);
        places.add(usual);

        List<Path> stores = stores(places);
        if (stores.size() > 1) {
            throw new ConfigError("there is a store in each of " + stores
                    + ": set data-dir to the absolute path of the one that this member is to serve"
                    + (isMeantForBitnami() ? ". Use the flag or the configuration file, and unset ETCD_DATA_DIR" : ""));
        }
        if (stores.isEmpty() && hasBitnamisPassword()) {
            LOG.warn("ETCD_ROOT_PASSWORD does not protect a new store; set BINNACLE_ROOT_PASSWORD_FILE");
        }
        Path chosen = !stores.isEmpty() ? stores.getFirst() : named.isAbsolute() ? named : mounted(places, bitnami);
        flags.replace(DATA_DIR, chosen.toString());
        Path storeBase = bases().stream()
                .filter(base -> base.resolve(named).equals(chosen))
                .findFirst()
                .orElse(workingDirectory);
        locateLog(flags, chosen.equals(bitnami) ? root.resolve(BITNAMI_HOME) : storeBase);
        return places.stream().distinct().toList();
    }

    /**
     * Lets clients reach a container with a network of its own on all its addresses, as Bitnami's image does. On the
     * host's network, and in a takeover from etcd's image, it stays on localhost, or it would publish a store that only
     * its host could reach. Call after {@link #locateData}.
     */
    public void chooseClientUrls(Flags flags) {
        if (flags.ofFile()) return;
        if (!flags.isSet(ADVERTISED)) flags.replace(ADVERTISED, List.of("http://localhost:2379"));
        Path data = Path.of(flags.text(DATA_DIR, ""));
        boolean bitnamis = isMeantForBitnami()
                || data.startsWith(root.resolve(BITNAMI_VOLUME))
                || data.startsWith(root.resolve(BITNAMI_HOME));
        boolean local = TakeoverGuard.isOn(environment) || Files.exists(root.resolve(HOST_NETWORK_SIGN));
        if (flags.isSet(LISTENED) || (local && !bitnamis)) return;
        flags.replace(LISTENED, List.of("http://0.0.0.0:2379"));
    }

    /** The other bases count only if the store's has no log, since an absolute path or a mount reveals no base. */
    private void locateLog(Flags flags, Path storeBase) {
        String given = flags.text("wal-dir", "");
        if (given.isEmpty()) return;
        Stream.concat(Stream.of(storeBase), bases().stream())
                .map(base -> base.resolve(given))
                .filter(Files::isDirectory)
                .findFirst()
                .ifPresent(log -> flags.replace("wal-dir", log.toString()));
    }

    /** What a relative path may have been relative to. */
    private List<Path> bases() {
        return List.of(workingDirectory, root, root.resolve(BITNAMI_HOME));
    }

    /** The first place that was prepared for data, or else the last. */
    private Path mounted(List<Path> places, Path bitnami) {
        for (Path place : places) {
            Path volume = place.equals(bitnami) ? root.resolve(BITNAMI_VOLUME) : place;
            if (Files.isDirectory(volume) && Files.isWritable(volume)) return place;
        }
        return places.getLast();
    }

    /** Bitnami's image starts only with a password, or with the permission to have none. */
    private boolean isMeantForBitnami() {
        return environment.containsKey(Flags.variable(DATA_DIR))
                && (hasBitnamisPassword() || environment.containsKey("ALLOW_NONE_AUTHENTICATION"));
    }

    private boolean hasBitnamisPassword() {
        return environment.containsKey("ETCD_ROOT_PASSWORD") || environment.containsKey("ETCD_ROOT_PASSWORD_FILE");
    }

    /** A volume that is mounted twice counts once. */
    private static List<Path> stores(List<Path> places) throws ConfigError {
        List<Path> stores = new ArrayList<>();
        for (Path place : places) {
            boolean isNew = mayHoldStore(place);
            try {
                for (Path store : stores) isNew = isNew && !Files.isSameFile(store, place);
            } catch (IOException unreadable) {
                throw new ConfigError("cannot compare " + place + " with " + stores + ": "
                        + FileFault.reason(unreadable) + "; set data-dir to the absolute path of this member's store");
            }
            if (isNew) stores.add(place);
        }
        return stores;
    }

    /** A directory that this user may not enter counts, so that no empty store is founded beside it. */
    private static boolean mayHoldStore(Path place) {
        return !Files.isRegularFile(place) && !Files.notExists(place.resolve(DataLayout.MEMBER));
    }
}
