package io.binnacle.etcd;

import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.io.Offload;
import io.binnacle.member.auth.Passwords;
import io.binnacle.member.auth.TokenScheme;
import io.binnacle.member.cluster.LeaderCalls;
import io.binnacle.member.cluster.LeaderLeases;
import io.binnacle.member.cluster.OtherMembers;
import io.binnacle.member.cluster.Reconfiguration;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.service.AuthService;
import io.binnacle.member.service.ClusterService;
import io.binnacle.member.service.ElectionService;
import io.binnacle.member.service.HealthService;
import io.binnacle.member.service.Identities;
import io.binnacle.member.service.KvService;
import io.binnacle.member.service.LeaseService;
import io.binnacle.member.service.LockService;
import io.binnacle.member.service.Logins;
import io.binnacle.member.service.MaintenanceService;
import io.binnacle.member.service.Services;
import io.binnacle.member.service.WatchService;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.RpcMethod;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * A member's gRPC services, and the parts of them that its metrics, threads and peer port need.
 *
 * @param watchWaker must be pointed at the thread that runs the watches' catch-up agent
 */
record ClientServices(
        List<RpcMethod> methods, Services shared, WatchService watches, LateWaker watchWaker, Reconfiguration changes) {

    /** Builds the services and subscribes the watches to the member's changes. */
    static ClientServices of(
            ServerConfig config,
            LocalMember member,
            OtherMembers others,
            TokenScheme tokens,
            List<Loop> loops,
            Offload offload,
            SecureRandom secrets) {
        LeaderCalls leader = new LeaderCalls(member, others);
        Reconfiguration changes =
                new Reconfiguration(member, leader, config.cluster().strictReconfigCheck());
        Identities identities =
                new Identities(member, tokens, config.clientTls().clientCertAuth());
        Services services = new Services(
                member,
                identities,
                config.grpc().maxRequestBytes(),
                config.grpc().maxTxnOps());
        services.ends().limitNanos(config.ops().warningUnaryNanos());
        Passwords passwords = new Passwords(
                offload,
                secrets,
                config.auth().bcryptCost(),
                Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
        LateWaker watchWaker = new LateWaker();
        WatchService watches =
                new WatchService(services, loops, config.grpc().progressNanos(), watchWaker, new SplittableRandom());
        member.agents().changeListener(watches);
        LeaderLeases leases = new LeaderLeases(member, leader);
        List<RpcMethod> methods = methods(config, services, watches, offload, passwords, changes, leases);
        return new ClientServices(methods, services, watches, watchWaker, changes);
    }

    /** All gRPC methods served to clients. */
    static List<RpcMethod> methods(
            ServerConfig config,
            Services services,
            WatchService watches,
            Offload offload,
            Passwords passwords,
            Reconfiguration changes,
            LeaderLeases leases) {
        List<RpcMethod> inner = new ArrayList<>();
        inner.addAll(new KvService(services, offload).methods());
        inner.addAll(watches.methods());
        inner.addAll(new LeaseService(services, leases).methods());
        List<RpcMethod> methods = new ArrayList<>(inner);
        methods.addAll(new AuthService(services, passwords, new Logins(services, passwords, offload)).methods());
        methods.addAll(new LockService(services, inner).methods());
        methods.addAll(new ElectionService(services, inner).methods());
        methods.addAll(new ClusterService(services, changes).methods());
        HealthService health = new HealthService(services);
        Consumer<Boolean> defragmenting = config.gates().isOn("StopGRPCServiceOnDefrag") ? health::pause : _ -> {};
        methods.addAll(new MaintenanceService(services, offload, defragmenting).methods());
        methods.addAll(health.methods());
        return methods;
    }
}
