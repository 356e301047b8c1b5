package io.binnacle.etcd.flags;

import io.binnacle.base.FileFault;
import io.binnacle.base.url.MemberUrl;
import io.binnacle.etcd.flags.FileKey.Group;
import io.binnacle.etcd.flags.FileKey.Leaf;
import io.binnacle.etcd.flags.FileKey.Mismatch;
import io.binnacle.yaml.YamlText;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code --config-file}, a YAML or JSON file that replaces all flags and environment variables. Errors use etcd's
 * messages.
 */
public final class ConfigFile {

    /** A setting with no command-line equivalent. */
    public static final String DISCOVERY_SERVER_NAME = "discovery-config.client.secure.server-name";

    private static final String UNMARSHAL = "error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ";
    /** Listed in the order etcd reads them, each with the name etcd uses in error messages. */
    private static final String[][] URL_LISTS = {
        {"listen-peer-urls", "listen-peer-urls"},
        {"listen-client-urls", "listen-client-urls"},
        {"listen-client-http-urls", "listen-client-http-urls"},
        {"initial-advertise-peer-urls", "initial-advertise-peer-urls"},
        {"advertise-client-urls", "advertise-peer-urls"},
        {"listen-metrics-urls", "listen-metrics-urls"}
    };

    private final Map<String, Object> values = new LinkedHashMap<>();
    private final List<String> unknown = new ArrayList<>();
    private @Nullable String firstMismatch;

    private ConfigFile() {}

    /**
     * Reads the file's settings, keyed by flag name.
     *
     * @throws ConfigError if the file is unreadable or invalid
     */
    public static Flags read(String path) throws ConfigError {
        return parse(text(path));
    }

    /** Like {@link #read}, but takes the file's contents. */
    public static Flags parse(String text) throws ConfigError {
        Object json;
        try {
            json = YamlText.read(text);
        } catch (YamlText.Malformed wrong) {
            throw new ConfigError(String.valueOf(wrong.getMessage()));
        }
        ConfigFile file = new ConfigFile();
        if (json instanceof Map<?, ?> top) {
            file.take(FileKeys.all(), top, "");
        } else if (json != null) {
            throw new ConfigError(UNMARSHAL + FileKey.kindOf(json) + " into Go value of type embed.configYAML");
        }
        if (file.firstMismatch != null) throw new ConfigError(file.firstMismatch);
        file.checkGates();
        if (json instanceof Map<?, ?> top
                && top.containsKey("peer-transport-security")
                && !(top.get("peer-transport-security") instanceof Map<?, ?>)) {
            throw new ConfigError("invalid peer-transport-security");
        }
        file.readLists();
        if ("".equals(file.values.get("initial-cluster-state"))) file.values.remove("initial-cluster-state");
        if (Long.valueOf(0).equals(file.values.get("self-signed-cert-validity"))) {
            file.values.remove("self-signed-cert-validity");
        }
        return Flags.ofFile(file.values, file.unknown);
    }

    private static String text(String path) throws ConfigError {
        try {
            if (Files.isDirectory(Path.of(path))) throw new ConfigError("read " + path + ": is a directory");
            return YamlText.decode(Files.readAllBytes(Path.of(path)));
        } catch (NoSuchFileException | AccessDeniedException refused) {
            throw new ConfigError("open " + path + ": " + FileFault.reason(refused));
        } catch (YamlText.Malformed invalid) {
            throw new ConfigError(String.valueOf(invalid.getMessage()));
        } catch (IOException failed) {
            throw new ConfigError("read " + path + ": " + failed.getMessage());
        }
    }

    /** Reads a map's values. Like Go's decoder, continues past invalid values and remembers the first error. */
    private void take(Map<String, FileKey> keys, Map<?, ?> map, String place) {
        map.forEach((name, json) -> {
            String key = (String) name;
            String known = keys.containsKey(key) ? key : ignoringCase(keys, key);
            FileKey what = keys.get(known);
            if (what == null) {
                unknown.add(place + key);
                return;
            }
            if (json == null) return; // treated as absent
            switch (what) {
                case Leaf leaf -> takeLeaf(leaf, json, place + known);
                case Group group when json instanceof Map<?, ?> inner -> take(group.keys(), inner, place + known + ".");
                case Group group -> mismatch(FileKey.kindOf(json), place + known, group.goType());
            }
        });
    }

    private static String ignoringCase(Map<String, FileKey> keys, String key) {
        return keys.keySet().stream().filter(key::equalsIgnoreCase).findFirst().orElse(key);
    }

    private void takeLeaf(Leaf leaf, Object json, String field) {
        try {
            values.put(leaf.flag(), FileKey.read(leaf, json));
        } catch (Mismatch mismatch) {
            mismatch(String.valueOf(mismatch.getMessage()), field, mismatch.goType());
        }
    }

    private void mismatch(String shown, String field, String goType) {
        if (firstMismatch == null) {
            firstMismatch = UNMARSHAL + shown + " into Go struct field ." + field + " of type " + goType;
        }
    }

    private void checkGates() throws ConfigError {
        if (!(values.get("feature-gates") instanceof String gates)) return;
        try {
            FlagValue.GATES.read(gates);
        } catch (FlagValue.Invalid invalid) {
            throw new ConfigError(String.valueOf(invalid.getMessage()));
        }
    }

    private void readLists() throws ConfigError {
        for (String[] list : URL_LISTS) {
            String text = taken(list[0]);
            if (text.isEmpty()) continue;
            try {
                values.put(list[0], MemberUrl.sorted(List.of(text.split(",", -1)))); // unlike a flag, keeps duplicates
            } catch (MemberUrl.Invalid invalid) {
                throw ConfigError.plain("unexpected error setting up " + list[1] + ": " + invalid.getMessage());
            }
        }
        String cors = taken("cors");
        try {
            if (!cors.isEmpty()) values.put("cors", FlagValue.ORIGINS.read(cors));
        } catch (FlagValue.Invalid invalid) {
            throw ConfigError.panic("new UniqueURLs should never fail: " + invalid.getMessage());
        }
        String hosts = taken("host-whitelist");
        if (!hosts.isEmpty()) {
            values.put("host-whitelist", List.copyOf(new TreeSet<>(Arrays.asList(hosts.split(",", -1)))));
        }
    }

    private String taken(String flag) {
        return values.remove(flag) instanceof String text ? text : "";
    }
}
