package io.binnacle.prove.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.FullTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A thousand small keys are updated again and again under a memory limit, and nobody compacts. */
@FullTest
final class LongHistoryIT {

    private static final int KEYS = 1_000;

    /** ADR 0027 has the numbers at which etcd is killed. */
    @ParameterizedTest
    @CsvSource({"128, 4000", "512, 16000"})
    void aMemberTakesMoreUpdatesThanEtcdAndStartsAgain(int limitMiB, int rounds, @TempDir Path temp) throws Exception {
        ServerCommand command = Needs.ourServerWithin(limitMiB);
        var puts = Kv.puts(0, KEYS, key -> Kv.put("/k/" + key, "12345678"));
        try (Node member = Node.serving(command, temp, "--max-txn-ops=" + KEYS)) {
            EtcdClient client = member.client();
            for (int round = 0; round < rounds; round++) client.write(puts);

            member.launch(command);
            member.requireReady(Duration.ofMinutes(5));
            client.awaitReads();
            assertThat(version(client, 778)).isEqualTo(777);
            client.write(puts);
            assertThat(version(client, 0)).isEqualTo(rounds + 1);
        }
    }

    private static long version(EtcdClient client, long revision) {
        return client.read(Kv.get("/k/7").setRevision(revision)).getKvs(0).getVersion();
    }
}
