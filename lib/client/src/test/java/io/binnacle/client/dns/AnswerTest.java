package io.binnacle.client.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Seed;
import io.binnacle.client.dns.DnsResponse.Garbled;
import io.binnacle.client.dns.FakeNameServer.Asked;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Any name server response is either parsed or rejected as malformed. */
@Tag("slow")
class AnswerTest {
    private static final long SEED = Seed.value();
    private static final DnsQuery QUESTION = new DnsQuery(4_711, "_etcd-client._tcp.example.test.", DnsQuery.SRV);
    private static final Asked ASKED = new Asked(QUESTION.name(), false, QUESTION.encoded());

    @Test
    void changedAndCutMessagesAreReadOrRefusedInAShortTime() {
        SplittableRandom random = new SplittableRandom(SEED);
        byte[] whole =
                ASKED.records(new SrvRecord(1, 2, 3, "m0.example.test."), new SrvRecord(4, 5, 6, "m1.example.test."));
        int read = 0;
        int refused = 0;
        for (int round = 0; round < 100_000; round++) {
            byte[] message = whole.clone();
            for (int changes = random.nextInt(1, 8); changes > 0; changes--) {
                int at = random.nextInt(message.length);
                message[at] = (byte) (random.nextBoolean() ? 0xc0 + random.nextInt(2) : random.nextInt(256));
            }
            message = Arrays.copyOf(message, random.nextInt(8) == 0 ? random.nextInt(message.length) : message.length);
            var unused = DnsResponse.answers(message, QUESTION);
            try {
                DnsResponse answer = DnsResponse.of(message);
                assertThat(answer.records().size()).isLessThanOrEqualTo(message.length / 17);
                read++;
            } catch (Garbled failed) {
                refused++;
            }
        }
        assertThat(read).as("seed %d", SEED).isGreaterThan(5_000);
        assertThat(refused).as("seed %d", SEED).isGreaterThan(5_000);
    }

    @Test
    void aNameThatPointsAtItselfIsRefused() {
        byte[] message = ASKED.records(new SrvRecord(1, 2, 3, "m0.example.test."));
        // just after the question; the query's last 11 bytes are a separate record
        int name = QUESTION.encoded().length - 11;
        message[name] = (byte) 0xc0;
        message[name + 1] = (byte) name;

        assertThatThrownBy(() -> DnsResponse.of(message))
                .isInstanceOf(Garbled.class)
                .hasMessage("compression pointer loop in a name");
    }

    @Test
    void aNameThatIsLongerThanNamesAreIsRefused() {
        byte[] message = ASKED.records(new SrvRecord(1, 2, 3, "abcdefg.".repeat(33)));

        assertThatThrownBy(() -> DnsResponse.of(message)).isInstanceOf(Garbled.class);
    }
}
