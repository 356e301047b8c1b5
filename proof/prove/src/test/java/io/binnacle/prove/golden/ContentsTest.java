package io.binnacle.prove.golden;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.binnacle.api.mvccpb.KeyValue;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ContentsTest {
    private final Contents etcds = new Contents(List.of(key("a", 2), key("b", 3)), 77);

    @Test
    void theSameKeysAndHashDifferInNothing() {
        assertThat(etcds.differences(new Contents(List.of(key("a", 2), key("b", 3)), 77)))
                .isEmpty();
    }

    @Test
    void aKeyThatIsMissingOrChangedOrTooManyIsNamedAndSoIsAnotherHash() {
        Contents others = new Contents(List.of(key("b", 4), key("c", 5)), 78);

        assertThat(etcds.differences(others))
                .hasSize(5)
                .anyMatch(difference -> difference.startsWith("lacks key: \"a\""))
                .anyMatch(difference -> difference.startsWith("lacks key: \"b\""))
                .anyMatch(difference -> difference.startsWith("has key: \"b\""))
                .anyMatch(difference -> difference.startsWith("has key: \"c\""))
                .contains("hash expected 77, got 78");
    }

    private static KeyValue key(String name, long revision) {
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8(name))
                .setModRevision(revision)
                .build();
    }
}
