package io.binnacle.etcd.discovery;

import io.binnacle.base.text.GoDuration;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.etcd.discovery.Registry.Entries;
import io.binnacle.etcd.discovery.Registry.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Discovers a cluster's initial members through another etcd: each member registers under the cluster's token and waits
 * until the size set by the operator is reached. Single-threaded; blocks indefinitely.
 */
public final class ServiceFounders {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceFounders.class);
    private static final String REGISTRY = "/_etcd/registry/";
    /** The backoff doubles with each retry, up to two to this power, in seconds. */
    private static final int PAUSE_POWER_MAX = 8;

    /** Waits between two attempts. */
    @FunctionalInterface
    public interface Pause {
        /** Sleeps for the given time. */
        void seconds(long seconds) throws InterruptedException;
    }

    /** The cluster cannot be joined; the message is etcd's. */
    public static final class Refused extends Exception {
        private static final long serialVersionUID = 1L;

        Refused(String why) {
            super(why);
        }
    }

    private final Registry registry;
    private final String token;
    private final List<String> endpoints;
    private final String ownKey;
    private final Pause pause;
    private final List<Entry> members = new ArrayList<>();
    private int retries;
    private long revision;

    /**
     * Creates a discovery client for one member.
     *
     * @param memberId the hexadecimal id the member would have in a single-member cluster
     * @param endpoints the service's endpoints, for logging
     */
    public ServiceFounders(Registry registry, String token, List<String> endpoints, String memberId, Pause pause) {
        this.registry = registry;
        this.token = token;
        this.endpoints = List.copyOf(endpoints);
        this.ownKey = membersKey() + "/" + memberId;
        this.pause = pause;
    }

    private String membersKey() {
        return REGISTRY + token + "/members";
    }

    /**
     * Registers this member and waits for the others.
     *
     * @param self this member's name and peer URLs, {@code name=url,name=url}
     * @return the names and peer URLs of all initial members
     * @throws Refused if the cluster is full or the operator's configuration is invalid
     */
    public String join(String self) throws Refused, InterruptedException {
        try {
            check();
            register(self);
            int size = check();
            while (members.size() < size) await(size);
            String all = String.join(
                    ",", members.subList(0, size).stream().map(Entry::value).toList());
            line(LOG.atInfo()).addKeyValue("cluster", all).log("discovery joined cluster successfully");
            return all;
        } catch (Refused refused) {
            line(LOG.atError())
                    .addKeyValue("cluster", "")
                    .addKeyValue("error", refused.getMessage())
                    .log("discovery failed to join cluster");
            throw refused;
        }
    }

    private LoggingEventBuilder line(LoggingEventBuilder event) {
        return event.addKeyValue("discovery-token", token)
                .addKeyValue("discovery-endpoints", String.join(",", endpoints));
    }

    /**
     * Returns the expected cluster size. Also reads the registered members and checks that there is a slot for this
     * one.
     */
    private int check() throws Refused, InterruptedException {
        while (true) {
            try {
                int size = size();
                readMembers();
                retries = 0;
                for (int at = 0; at < members.size() && !members.get(at).key().equals(ownKey); at++) {
                    if (at >= size - 1) throw new Refused("discovery: cluster is full");
                }
                return size;
            } catch (RpcFailure unanswered) {
                backOff("cluster status check");
            }
        }
    }

    private int size() throws Refused, RpcFailure {
        String key = REGISTRY + token + "/_config/size";
        @Nullable String value;
        try {
            value = registry.value(key);
        } catch (RpcFailure unanswered) {
            line(LOG.atWarn())
                    .addKeyValue("clusterSizeKey", key)
                    .addKeyValue("error", unanswered.getMessage())
                    .log("failed to get cluster size from discovery service");
            throw unanswered;
        }
        if (value == null) throw new Refused("discovery: size key not found");
        if (!value.matches("\\+?0*[1-9][0-9]{0,8}")) throw new Refused("discovery: size key is bad");
        return Integer.parseInt(value);
    }

    private void readMembers() throws RpcFailure {
        Entries entries;
        try {
            entries = registry.entries(membersKey());
        } catch (RpcFailure unanswered) {
            line(LOG.atWarn())
                    .addKeyValue("membersKeyPrefix", membersKey())
                    .addKeyValue("error", unanswered.getMessage())
                    .log("failed to get cluster members from discovery service");
            throw unanswered;
        }
        members.clear();
        entries.all().forEach(this::add);
        revision = entries.revision();
    }

    private void add(Entry found) {
        Entry entry = new Entry(found.key().strip(), found.value().strip(), found.created());
        String why = "";
        if (!entry.value().contains("=")) {
            why = "invalid peer info returned from discovery service";
        } else if (members.stream().anyMatch(member -> member.key().equals(entry.key()))) {
            why = "found duplicate peer from discovery service";
        }
        LoggingEventBuilder event = line(why.isEmpty() ? LOG.atInfo() : LOG.atWarn())
                .addKeyValue("memberKey", entry.key())
                .addKeyValue("memberInfo", entry.value());
        event.log(why.isEmpty() ? "found peer from discovery service" : why);
        if (!why.isEmpty()) return;
        members.add(entry);
        // if too many register at once, the earliest win
        members.sort(Comparator.comparingLong(Entry::created));
    }

    private void register(String self) throws InterruptedException {
        while (true) {
            try {
                registry.put(ownKey, self);
                retries = 0;
                line(LOG.atInfo())
                        .addKeyValue("memberKey", ownKey)
                        .addKeyValue("memberInfo", self)
                        .log("register member itself successfully");
                return;
            } catch (RpcFailure unanswered) {
                line(LOG.atWarn())
                        .addKeyValue("memberKey", ownKey)
                        .addKeyValue("error", unanswered.getMessage())
                        .log("failed to register members itself to the discovery service");
                backOff("register member itself");
            }
        }
    }

    private void await(int size) throws InterruptedException {
        line(LOG.atInfo())
                .addKeyValue("clusterSize", size)
                .addKeyValue("found-peers", members.size())
                .log("waiting for peers from discovery service");
        try {
            registry.follow(membersKey(), revision + 1, entry -> {
                add(entry);
                return members.size() >= size;
            });
        } catch (RpcFailure failed) {
            pause.seconds(1); // service lost; the retry skips entries already seen
            return;
        }
        line(LOG.atInfo())
                .addKeyValue("clusterSize", size)
                .addKeyValue("found-peers", members.size())
                .log("found all needed peers from discovery service");
    }

    private void backOff(String step) throws InterruptedException {
        retries++;
        long seconds = 1L << Math.min(retries, PAUSE_POWER_MAX);
        line(LOG.atWarn())
                .addKeyValue("reason", step)
                .addKeyValue("backoff", GoDuration.format(TimeUnit.SECONDS.toNanos(seconds)))
                .log("retry connecting to discovery service");
        pause.seconds(seconds);
    }
}
