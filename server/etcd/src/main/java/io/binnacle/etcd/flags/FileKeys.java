package io.binnacle.etcd.flags;

import io.binnacle.base.Check;
import io.binnacle.etcd.flags.FileKey.Group;
import io.binnacle.etcd.flags.FileKey.Kind;
import io.binnacle.etcd.flags.FileKey.Leaf;
import io.binnacle.etcd.flags.Flags.Definition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The keys of the configuration file: mostly the names of the flags, some in groups. */
final class FileKeys {

    /** Flags with no top-level key in the file, in addition to those nested in groups. */
    private static final Set<String> WITHOUT_KEY = Set.of(
            "config-file",
            "version",
            "raft-read-timeout",
            "raft-write-timeout",
            "client-crl-file",
            "peer-crl-file",
            "discovery-fallback");

    private static final Set<String> UINT64 =
            Set.of("snapshot-count", "snapshot-catchup-entries", "experimental-snapshot-catchup-entries");
    private static final String STRING = "string";
    private static final String DURATION = "time.Duration";

    private FileKeys() {}

    /** All top-level keys. */
    static Map<String, FileKey> all() {
        Map<String, FileKey> keys = new HashMap<>();
        Map<String, FileKey> groups = Map.of(
                "client-transport-security",
                security("client"),
                "peer-transport-security",
                security("peer"),
                "socket-options",
                new Group("transport.SocketOpts", flags("socket-", "reuse-port", "reuse-address")),
                "discovery-config",
                discovery());
        for (Definition definition : EtcdFlags.all().values()) {
            String name = definition.name();
            boolean grouped = groups.values().stream().anyMatch(group -> holds(group, name));
            if (definition.type() != FlagValue.IGNORED && !grouped && !WITHOUT_KEY.contains(name)) {
                keys.put(name, leaf(definition));
            }
        }
        keys.putAll(groups);
        FileKey catchUp = keys.get("experimental-snapshot-catchup-entries");
        // spelling in etcd 3.5 and 3.6 config files
        if (catchUp != null) keys.put("experimental-snapshot-catch-up-entries", catchUp);
        return keys;
    }

    private static boolean holds(FileKey key, String flag) {
        return switch (key) {
            case Leaf leaf -> leaf.flag().equals(flag);
            case Group group -> group.keys().values().stream().anyMatch(each -> holds(each, flag));
        };
    }

    private static Leaf leaf(Definition definition) {
        String name = definition.name();
        if (definition.support() == Flags.Support.OWN) {
            if (definition.type() == FlagValue.TEXT) return new Leaf(name, Kind.WORD, STRING);
            if (definition.type() == FlagValue.DURATION) return new Leaf(name, Kind.PERIOD, DURATION);
        }
        return switch (definition.type()) {
            case BOOL -> bool(name);
            case INT -> new Leaf(name, Kind.SIGNED, name.equals("quota-backend-bytes") ? "int64" : "int");
            case UINT -> new Leaf(name, Kind.UNSIGNED, UINT64.contains(name) ? "uint64" : "uint");
            case UINT32 -> new Leaf(name, Kind.UNSIGNED32, "uint32");
            case DURATION -> new Leaf(name, Kind.SIGNED, DURATION);
            case WORDS -> texts(name);
            case TEXTS -> name.equals("host-whitelist") ? text(name) : texts(name);
            case V2_STAGES -> new Leaf(name, Kind.TEXT, "config.V2DeprecationEnum");
            default -> text(name);
        };
    }

    private static Leaf text(String flag) {
        return new Leaf(flag, Kind.TEXT, STRING);
    }

    private static Leaf texts(String flag) {
        return new Leaf(flag, Kind.TEXTS, "[]string");
    }

    private static Leaf bool(String flag) {
        return new Leaf(flag, Kind.BOOL, "bool");
    }

    /** The keys that stand for the flags of the same names with this prefix. */
    private static Map<String, FileKey> flags(String prefix, String... names) {
        Map<String, FileKey> keys = new HashMap<>();
        for (String name : names)
            keys.put(name, leaf(Check.present(EtcdFlags.all().get(prefix + name))));
        return keys;
    }

    private static Group security(String side) {
        String prefix = side.equals("peer") ? "peer-" : "";
        Map<String, FileKey> keys =
                flags(prefix, "cert-file", "key-file", "client-cert-file", "client-key-file", "trusted-ca-file");
        keys.putAll(flags(prefix, "client-cert-auth", "auto-tls"));
        keys.put("allowed-cn", texts(side + "-cert-allowed-cn"));
        keys.put("allowed-hostname", texts(side + "-cert-allowed-hostname"));
        keys.put("skip-client-san-verification", bool(side + "-skip-client-san-verification"));
        return new Group("embed.securityConfig", keys);
    }

    private static Group discovery() {
        var secure = flags("discovery-", "cert", "key", "cacert", "insecure-transport", "insecure-skip-tls-verify");
        secure.put("server-name", text(ConfigFile.DISCOVERY_SERVER_NAME));

        var auth = flags("discovery-", "password");
        auth.put("username", text("discovery-user"));
        auth.put("token", text("discovery-config.client.auth.token"));

        var client = flags(
                "discovery-", "endpoints", "request-timeout", "dial-timeout", "keepalive-time", "keepalive-timeout");
        for (String limit : List.of("max-request-bytes", "max-recv-bytes")) {
            client.put(limit, new Leaf("discovery-config.client." + limit, Kind.SIGNED, "int"));
        }
        client.put("secure", new Group("clientv3.SecureConfig", secure));
        client.put("auth", new Group("clientv3.AuthConfig", auth));

        var all = flags("discovery-", "token");
        all.put("client", new Group("clientv3.ConfigSpec", client));
        return new Group("v3discovery.DiscoveryConfig", all);
    }
}
