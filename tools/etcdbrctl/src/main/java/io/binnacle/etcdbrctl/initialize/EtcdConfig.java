package io.binnacle.etcdbrctl.initialize;

import io.binnacle.base.text.GoQuote;
import io.binnacle.command.Console;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.yaml.YamlValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The etcd configuration that all members share. Where etcd expects a list of advertised URLs, it may have one list for
 * each member's name. Immutable.
 */
public final class EtcdConfig {
    private static final String VARIABLE = "ETCD_CONF";
    private static final String USUAL = "/var/etcd/config/etcd.conf.yaml";
    private static final String PEER_URLS = "initial-advertise-peer-urls";
    private static final String CLIENT_URLS = "advertise-client-urls";
    private static final String CLUSTER = "initial-cluster";

    private final YamlValue yaml;
    private final String pod;

    private EtcdConfig(YamlValue yaml, Console console) {
        this.yaml = yaml;
        this.pod = console.environment().getOrDefault("POD_NAME", "");
    }

    /** Reads the file as it is now; Kubernetes replaces it when the cluster is scaled. */
    public static EtcdConfig read(Console console) throws IOException {
        Path file = console.file(console.environment().getOrDefault(VARIABLE, USUAL));
        try {
            YamlValue yaml = YamlValue.read(file);
            if (!yaml.isMapping()) throw new IOException("it holds no settings");
            return new EtcdConfig(yaml, console);
        } catch (IOException e) {
            throw new IOException(
                    "unable to read etcd config file at path: " + file + " : " + Log.describe(e) + "; " + VARIABLE
                            + " names the file",
                    e);
        }
    }

    /** Like {@link #read}, but empty if no file is named and the usual one does not exist. */
    static EtcdConfig readIfPresent(Console console) throws IOException {
        boolean present = console.environment().containsKey(VARIABLE) || Files.exists(Path.of(USUAL));
        return present ? read(console) : new EtcdConfig(new YamlValue(null), console);
    }

    public String name() {
        if (!isShared()) return setting("name");
        String prefix = setting("member-name-prefix");
        return prefix.isEmpty() ? pod : prefix + "-" + pod;
    }

    String setting(String key) {
        return yaml.get(key).text();
    }

    /** Whether the file has peer URLs for this member. */
    boolean describesThisMember() {
        return !name().isEmpty() && !own(PEER_URLS).isEmpty();
    }

    /** Whether the file lists the members by name. Such a file is kept up to date as the cluster is scaled. */
    boolean isShared() {
        return yaml.get(PEER_URLS).isMapping();
    }

    /** The peer URLs that this member should advertise. */
    public List<String> peerUrls() throws IOException {
        return required(PEER_URLS);
    }

    /** The client URLs of the other members, as far as the file has them. */
    List<String> otherClientUrls() {
        Map<String, YamlValue> members = yaml.get(CLIENT_URLS).fields();
        members.remove(name());
        return members.values().stream().flatMap(urls -> split(urls).stream()).toList();
    }

    /** The number of members that the cluster should have. */
    public int size() {
        return Math.max(1, founders().size());
    }

    /** The peer URLs in {@code initial-cluster}, by name. */
    Map<String, List<String>> founders() {
        Map<String, List<String>> founders = new LinkedHashMap<>();
        for (String entry : split(yaml.get(CLUSTER))) {
            int equals = entry.indexOf('=');
            founders.computeIfAbsent(entry.substring(0, Math.max(0, equals)), _ -> new ArrayList<>())
                    .add(entry.substring(equals + 1));
        }
        return founders;
    }

    /** The file that this member starts with. */
    String forThisMember(Map<String, List<String>> members, boolean joins) throws IOException {
        Map<String, YamlValue> settings = yaml.fields();
        settings.put("name", new YamlValue(name()));
        for (String key : List.of(PEER_URLS, CLIENT_URLS)) {
            settings.put(key, new YamlValue(String.join(",", required(key))));
        }
        StringJoiner cluster = new StringJoiner(",");
        members.forEach((name, urls) -> urls.forEach(url -> cluster.add(name + "=" + url)));
        settings.put(CLUSTER, new YamlValue(cluster.toString()));
        settings.put("initial-cluster-state", new YamlValue(joins ? "existing" : "new"));
        return YamlValue.document(settings);
    }

    private List<String> required(String key) throws IOException {
        List<String> urls = own(key);
        if (!urls.isEmpty()) return urls;
        throw new IOException("the etcd config file has no " + key + " for the member " + GoQuote.quote(name())
                + ": check the file and POD_NAME");
    }

    private List<String> own(String key) {
        return split(yaml.get(key).isMapping() ? yaml.get(key).get(name()) : yaml.get(key));
    }

    private static List<String> split(YamlValue list) {
        return list.elements().stream()
                .flatMap(each -> Stream.of(each.text().split(",", -1)))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
    }
}
