package io.binnacle.sim;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.member.replication.startup.Remedy;
import io.binnacle.sim.client.Caller;
import io.binnacle.sim.world.Host;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A person who does what the pods of a {@link StatefulSet} say, and nothing else. */
final class PodOperator {
    private static final Pattern SCALE_UP = Pattern.compile("Scale up to (\\d)");
    private static final Pattern REMOVE = Pattern.compile("etcdctl member remove (\\w+)");
    private static final Pattern ADD = Pattern.compile("etcdctl member add \\S+ --learner --peer-urls=([^']+)");

    private final StatefulSet set;
    /** Those with which the cluster was last whole. */
    private String scheme;

    private String password;

    PodOperator(StatefulSet set) {
        this.set = set;
        this.scheme = set.scheme;
        this.password = set.password;
    }

    /**
     * Brings the cluster to the values that are set. Without faults it must get there by itself, or else stop at a
     * change of TLS while it still serves.
     */
    void finish(boolean afterFaults) {
        if (set.settles(this::admitByHand)) {
            set.expectService();
            scheme = set.scheme;
            password = set.password;
            return;
        }
        int wanted = set.replicas;
        Matcher scaleUp = SCALE_UP.matcher(set.waits().toString());
        if (afterFaults && scaleUp.find()) {
            set.note("as advised");
            set.scale(Integer.parseInt(scaleUp.group(1)));
            set.expect(set.replicas > wanted, "the advised size is larger");
            finish(true); // a pod that was away may know of more members
        } else {
            changeTlsAlone(afterFaults);
        }
        set.scale(wanted);
        finish(false);
    }

    private void changeTlsAlone(boolean afterFaults) {
        boolean advised = set.waits().toString().contains(Remedy.CHANGE_PEER_TLS);
        set.expect(advised && !set.scheme.equals(scheme), "the voters are the pods, or a change of TLS is stuck");
        if (!afterFaults) set.expectService();
        String wantedScheme = set.scheme;
        String wantedPassword = set.password;
        set.note("roll back, as advised");
        set.scheme = scheme;
        set.password = password;
        for (Host host : set.hosts) { // without a quorum, the rollback ends at its first pod too
            if (afterFaults && host.waitsFor().contains(Remedy.CHANGE_PEER_TLS)) set.delete(host);
        }
        finish(afterFaults);
        if (!set.persistent) return;
        set.scheme = wantedScheme;
        set.password = wantedPassword;
        set.scale(1);
        set.expectWhole();
        scheme = wantedScheme;
    }

    /** A command that fails is run again, since the pod goes on naming it. */
    private void admitByHand() {
        for (String said : set.waits()) {
            Matcher add = ADD.matcher(said);
            if (!add.find() || set.ready().isEmpty()) continue;
            Host through = set.ready().getFirst();
            Matcher remove = REMOVE.matcher(said);
            if (remove.find()) {
                var request = MemberRemoveRequest.newBuilder().setID(Long.parseUnsignedLong(remove.group(1), 16));
                run(through, Rpc.memberRemove(), request.build());
            }
            var request = MemberAddRequest.newBuilder().setIsLearner(true).addPeerURLs(add.group(1));
            run(through, Rpc.memberAdd(), request.build());
        }
    }

    private <Q extends Message, T extends Message> void run(Host host, Method<Q, T> method, Q request) {
        new Caller(set.world).unary(host, set.link(host), method, request, StatefulSet.SECOND, _ -> {});
        set.pass(StatefulSet.SECOND);
    }
}
