package io.binnacle.etcd;

import io.binnacle.base.MemberIds;
import io.binnacle.client.dns.SrvResolver;
import io.binnacle.etcd.discovery.DnsFounders;
import io.binnacle.member.apply.Member;
import io.binnacle.member.consensus.StartError;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who founds a new cluster, as far as it is known before the member's files are looked at.
 *
 * @param peerUrls by name
 * @param token the salt of ids
 */
record Founders(Map<String, List<String>> peerUrls, String token) {

    private static final Logger LOG = LoggerFactory.getLogger(Founders.class);

    /**
     * For a member that has a log. The configuration counts only where that log holds no entry yet, so nothing in it is
     * an error, and nobody is asked.
     */
    static Founders ofOld(ServerConfig config) {
        try {
            return new Founders(InitialCluster.of(config.initialCluster()), config.initialClusterToken());
        } catch (StartError _) {
            return new Founders(Map.of(), config.initialClusterToken());
        }
    }

    /**
     * From the configuration or, where that says so, from the domain name system.
     *
     * @throws StartError in etcd's words
     */
    static Founders of(ServerConfig config) throws StartError {
        DiscoveryFlags discovery = config.discovery();
        if (discovery.byService()) {
            // The others are not known yet; until then this member stands for all.
            return new Founders(Map.of(config.name(), config.advertisePeerUrls()), discovery.token());
        }
        String text = config.initialCluster();
        if (discovery.byRecords()) {
            text = String.join(
                    ",",
                    new DnsFounders(config.name(), discovery.srv(), config.advertisePeerUrls(), SrvResolver.ofSystem())
                            .find(discovery.srvName()));
        }
        return new Founders(InitialCluster.of(text), config.initialClusterToken());
    }

    /**
     * The founders of a new member's cluster, asked of the discovery service where the configuration names one.
     *
     * @throws StartError in etcd's words
     */
    Founders discovered(ServerConfig config, boolean restarted) throws StartError, InterruptedException {
        if (!config.discovery().byService()) return this;
        if (restarted) {
            LOG.atWarn()
                    .addKeyValue("wal-dir", config.walDir())
                    .log("discovery token is ignored since cluster already initialized; valid logs are found");
            return this;
        }
        if (config.initialClusterState().equals("existing")) {
            throw new StartError("discovery URL should not be set when joining existing initial cluster");
        }
        LOG.info("Bootstrapping cluster using v3 discovery.");
        String id = Member.hex(MemberIds.member(config.advertisePeerUrls(), token));
        String self = String.join(
                ",",
                config.advertisePeerUrls().stream()
                        .map(url -> config.name() + "=" + url)
                        .toList());
        return new Founders(InitialCluster.of(new DiscoveryService(config.discovery()).join(id, self)), token);
    }
}
