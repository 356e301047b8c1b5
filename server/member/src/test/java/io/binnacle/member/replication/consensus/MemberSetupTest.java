package io.binnacle.member.replication.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.state.config.MemberSetup;
import java.lang.reflect.RecordComponent;
import org.junit.jupiter.api.Test;

/** Swapping two neighbouring settings must be a compile error. */
class MemberSetupTest {

    @Test
    void adjacentComponentsDifferInType() {
        for (RecordComponent concern : MemberSetup.class.getRecordComponents()) {
            RecordComponent[] settings = concern.getType().getRecordComponents();
            for (int at = 1; at < settings.length; at++) {
                assertThat(settings[at].getGenericType())
                        .as(settings[at].getName())
                        .isNotEqualTo(settings[at - 1].getGenericType());
            }
        }
    }
}
