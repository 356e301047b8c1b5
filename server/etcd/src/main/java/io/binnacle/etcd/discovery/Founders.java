package io.binnacle.etcd.discovery;

import io.binnacle.base.MemberIds;
import io.binnacle.client.dns.SrvResolver;
import io.binnacle.etcd.config.DiscoveryFlags;
import io.binnacle.etcd.config.InitialCluster;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.MemberSetup;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The initial members of a new cluster, as far as they are known before the member's files are read.
 *
 * @param peerUrls keyed by member name
 * @param token salt for ids
 */
public record Founders(Map<String, List<String>> peerUrls, String token) {

    private static final Logger LOG = LoggerFactory.getLogger(Founders.class);

    /**
     * For a member that already has a log. The configuration matters only if that log has no entries yet, so errors in
     * it are ignored and no discovery is done.
     */
    public static Founders ofOld(ServerConfig config) {
        try {
            return new Founders(
                    InitialCluster.of(config.cluster().initialCluster()),
                    config.cluster().initialClusterToken());
        } catch (StartError failed) {
            return new Founders(Map.of(), config.cluster().initialClusterToken());
        }
    }

    /**
     * Reads the initial members from the configuration or, if so configured, from DNS.
     *
     * @throws StartError with etcd's message
     */
    public static Founders of(ServerConfig config) throws StartError {
        DiscoveryFlags discovery = config.discovery();
        if (discovery.byService()) {
            // The other members are not known yet, so start with just this one.
            return new Founders(Map.of(config.name(), config.network().advertisePeerUrls()), discovery.token());
        }
        String text = config.cluster().initialCluster();
        if (discovery.byRecords()) {
            text = String.join(
                    ",",
                    new DnsFounders(
                                    config.name(),
                                    discovery.srv(),
                                    config.network().advertisePeerUrls(),
                                    SrvResolver.ofSystem())
                            .find(discovery.srvName()));
        }
        return new Founders(InitialCluster.of(text), config.cluster().initialClusterToken());
    }

    /**
     * Returns the initial members of a new member's cluster, querying the discovery service if one is configured.
     *
     * @throws StartError with etcd's message
     */
    public Founders discovered(ServerConfig config, boolean restarted) throws StartError, InterruptedException {
        if (!config.discovery().byService()) return this;
        if (restarted) {
            LOG.atWarn()
                    .addKeyValue("wal-dir", config.directories().walDir())
                    .log("discovery token is ignored since cluster already initialized; valid logs are found");
            return this;
        }
        if (config.cluster().initialClusterState().equals("existing")) {
            throw new StartError("discovery URL should not be set when joining existing initial cluster");
        }
        LOG.info("Bootstrapping cluster using v3 discovery.");
        String id = Member.hex(MemberIds.member(config.network().advertisePeerUrls(), token));
        String self =
                MemberSetup.Cluster.text(Map.of(config.name(), config.network().advertisePeerUrls()));
        return new Founders(InitialCluster.of(new DiscoveryService(config.discovery()).join(id, self)), token);
    }
}
