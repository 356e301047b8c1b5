package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.DowngradeInfo;
import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.etcdctl.CheckTakeover.Asked;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckTakeoverTest {

    private static final Member MEMBER =
            Member.newBuilder().setID(0x1a).setName("infra1").build();

    private static List<String> obstacles(StatusResponse.Builder status) {
        return CheckTakeover.obstacles(List.of(new Asked(MEMBER, status.build(), "", "")), List.of());
    }

    @ParameterizedTest
    @CsvSource({"3.5.33", "3.5.40", "3.6.14", "3.7.1", "3.7.4", "3.6.16-custom"})
    void membersOfTheseVersionsCanBeReplaced(String version) {
        assertThat(obstacles(StatusResponse.newBuilder().setVersion(version))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "3.4.37, to 3.5 first",
        "3.5.4, to 3.5.33 first",
        "3.6.0, to 3.6.14 first",
        "3.7.0, to 3.7.1 first",
        "3.8.0, newer than",
        "4.0.0, unrecognized version",
        "x, unrecognized version"
    })
    void othersAreBroughtToAnotherFirst(String version, String told) {
        assertThat(obstacles(StatusResponse.newBuilder().setVersion(version)))
                .singleElement()
                .asString()
                .startsWith("infra1 runs ")
                .contains(told);
    }

    @ParameterizedTest
    @CsvSource({"11, 1, false", "12, 11, true", "40, 40, false"})
    void onlyLargeRolesWithARepeatedStartKeyStandInTheWay(int permissions, int keys, boolean expected) {
        List<Permission> role = IntStream.range(0, permissions)
                .mapToObj(i -> Permission.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + i % keys))
                        .build())
                .toList();
        assertThat(CheckTakeover.mayDiverge(role)).isEqualTo(expected);
    }

    @Test
    void whoeverIsMissingOrHalfwayStandsInTheWay() {
        Asked unstarted = new Asked(Member.newBuilder().setID(0x2b).build(), null, "it has no client URL", "");
        Asked silent = new Asked(MEMBER, null, "http://127.0.0.1:1: connection refused", "");
        AlarmMember alarm = AlarmMember.newBuilder()
                .setMemberID(0x1a)
                .setAlarm(AlarmType.NOSPACE)
                .build();

        assertThat(CheckTakeover.obstacles(List.of(unstarted, silent), List.of(alarm)))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("member 2b has never started"),
                        second -> assertThat(second)
                                .startsWith("infra1 is not responding (http://127.0.0.1:1: connection refused)"),
                        third -> assertThat(third).startsWith("alarm NOSPACE is active on member 1a"));
        assertThat(obstacles(StatusResponse.newBuilder()
                        .setVersion("3.7.3")
                        .setIsLearner(true)
                        .setDowngradeInfo(
                                DowngradeInfo.newBuilder().setEnabled(true).setTargetVersion("3.6.0"))))
                .hasSize(2);
    }
}
