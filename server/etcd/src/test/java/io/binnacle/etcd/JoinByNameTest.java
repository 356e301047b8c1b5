package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Ports;
import io.binnacle.base.Skip;
import io.binnacle.server.boot.EmbeddedMember;
import java.net.InetAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A joining member recognizes the cluster's members whether their URLs hold names or addresses. */
@Timeout(120)
class JoinByNameTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberJoinsWithTheOtherSpellingOfEveryHost(boolean storedByName, @TempDir Path directory) throws Exception {
        InetAddress self = InetAddress.getLocalHost();
        if (self.getHostName().equals("localhost")) throw Skip.absent("a host name; localhost is never resolved");
        String address = "http://" + self.getHostAddress() + ":";
        String name = "http://" + self.getHostName() + ":";
        String stored = storedByName ? name : address;
        String told = storedByName ? address : name;
        int first = Ports.reserve();
        int firstClient = Ports.reserve();
        EmbeddedMember member = MemberUnderTest.start(
                directory.resolve("first"),
                first,
                firstClient,
                "--listen-peer-urls=" + address + first,
                "--initial-advertise-peer-urls=" + stored + first,
                "--initial-cluster=default=" + stored + first);
        try (member) {
            int second = Ports.reserve();
            int secondClient = Ports.reserve();
            JsonNode added = MemberUnderTest.ask(
                    firstClient,
                    "cluster/member/add",
                    "{\"isLearner\":true,\"peerURLs\":[\"" + stored + second + "\"]}");
            MemberUnderTest.awaitClusterVersion(firstClient);

            EmbeddedMember joiner = MemberUnderTest.start(
                    directory.resolve("second"),
                    second,
                    secondClient,
                    "--name=second",
                    "--listen-peer-urls=" + address + second,
                    "--initial-advertise-peer-urls=" + told + second,
                    "--initial-cluster-state=existing",
                    "--initial-cluster=default=" + told + first + ",second=" + told + second);
            try (joiner) {
                JsonNode status = MemberUnderTest.ask(secondClient, "maintenance/status", "{}");
                assertThat(status.at("/header/member_id").asText())
                        .isNotEmpty()
                        .isEqualTo(added.at("/member/ID").asText());
            }
        }
    }
}
