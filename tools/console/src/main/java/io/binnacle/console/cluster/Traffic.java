package io.binnacle.console.cluster;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.HttpPage;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.diagnosis.Sample;
import io.binnacle.console.source.Connection;
import io.binnacle.console.web.Query;
import io.binnacle.console.web.Route;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;

/** Who keeps the members busy, by the counters that Binnacle has and etcd lacks. */
public record Traffic(Observer observer) implements Route.Answer {
    @Override
    public String answer(Query query) throws IOException {
        Connection connection = observer.connection();
        JsonWriter json = new JsonWriter(new StringBuilder()).open('{');
        json.name("members").open('[');
        for (MemberStatus member : observer.looks().latest().members()) {
            json.open('{').field("name", member.label());
            try {
                String traffic = traffic(connection, member);
                json.field("error", null).name("traffic").next().append(traffic);
            } catch (IOException none) {
                json.field("error", Log.describe(none)).field("traffic", null);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
            json.close('}');
        }
        return json.close(']').close('}').toString();
    }

    private static String traffic(Connection connection, MemberStatus member) throws IOException, InterruptedException {
        Sample sample = member.sample();
        if (sample == null) throw new IOException("it does not answer");
        if (sample.server() == Sample.Server.ETCD) throw new IOException("it runs etcd, which keeps no such counters");
        ChannelSettings transport = connection.transport(List.of(member.endpoint()));
        String token = connection.token();
        try {
            String page = HttpPage.get(transport, "/debug/traffic", token, Observer.nanos(connection));
            if (Json.parse(Bytes.utf8(page)).kind() == Json.Kind.OBJECT) return page;
            throw new IOException("not an object");
        } catch (IOException refused) {
            throw new IOException(
                    "it does not show its counters; with authentication on, only root sees them", refused);
        }
    }
}
