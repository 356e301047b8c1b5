package io.binnacle.etcd.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.binnacle.base.Ports;
import io.binnacle.etcd.MemberUnderTest;
import io.binnacle.member.state.slowrequests.CapturedLog;
import io.binnacle.server.boot.EmbeddedMember;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that already belongs to a cluster does not need discovery. */
@Tag("slow")
class DiscoveryRestartTest {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set before each test
    private Path directory;

    /** Restarts a member with extra flags, waits until it serves, and returns its warnings about founding members. */
    private List<ILoggingEvent> warningsOfRestart(String... more) throws Exception {
        MemberUnderTest.start(directory, Ports.reserve(), Ports.reserve()).close();
        CapturedLog lines = new CapturedLog(Founders.class.getName(), Level.WARN);
        List<String> flags = MemberUnderTest.flags(directory, Ports.reserve(), Ports.reserve(), more);
        try (lines;
                EmbeddedMember member = EmbeddedMember.start(flags)) {
            member.ready().get(60, TimeUnit.SECONDS);
            return lines.list.stream()
                    .filter(line -> line.getLevel() == Level.WARN)
                    .toList();
        }
    }

    @Test
    void theDiscoveryServiceIsNotAskedAgainAndThatIsSaid() throws Exception {
        String nobody = "127.0.0.1:" + Ports.reserve();

        assertThat(warningsOfRestart("--discovery-token=t", "--discovery-endpoints=" + nobody))
                .singleElement()
                .satisfies(line -> {
                    assertThat(line.getMessage())
                            .isEqualTo("discovery token is ignored since cluster already initialized; valid logs are"
                                    + " found");
                    assertThat(line.getKeyValuePairs()).singleElement().satisfies(pair -> {
                        assertThat(pair.key).isEqualTo("wal-dir");
                        assertThat(String.valueOf(pair.value))
                                .isEqualTo(directory.resolve("member/wal").toString());
                    });
                });
    }

    @Test
    void recordsAreNotAskedForAgainWithoutAWord() throws Exception {
        assertThat(warningsOfRestart("--discovery-srv=binnacle.invalid")).isEmpty();
    }
}
