package io.binnacle.console.cluster;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.HttpPage;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.command.CommandFailure;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.FailoverClient;
import io.binnacle.console.web.Query;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;

/** Who keeps the members busy, by the counters that Binnacle has and etcd lacks. */
public record LoadRoute(ClusterMonitor monitor) {
    public Contract.Load answer(Query query) throws IOException {
        FailoverClient connection = monitor.connection();
        List<Contract.MemberLoad> members = new ArrayList<>();
        for (MemberStatus member : monitor.statuses().latest().members()) {
            try {
                members.add(new Contract.MemberLoad(member.label(), null, traffic(connection, member)));
            } catch (IOException | CommandFailure none) {
                members.add(new Contract.MemberLoad(member.label(), Log.describe(none), null));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
        return new Contract.Load(members);
    }

    private static String traffic(FailoverClient connection, MemberStatus member)
            throws IOException, CommandFailure, InterruptedException {
        MemberReport sample = member.sample();
        if (sample == null) throw new IOException("it does not answer");
        if (sample.server() == MemberReport.Server.ETCD)
            throw new IOException("it runs etcd, which keeps no such counters");
        ChannelSettings transport = connection.surveyor().transport(member.endpoint());
        String token = connection.token();
        try {
            String page = HttpPage.get(
                    transport, "/debug/traffic", token, connection.surveyor().nanos());
            if (Json.parse(Bytes.utf8(page)).kind() == Json.Kind.OBJECT) return page;
            throw new IOException("not an object");
        } catch (IOException refused) {
            throw new IOException(
                    "it does not show its counters; with authentication on, only root sees them", refused);
        }
    }
}
