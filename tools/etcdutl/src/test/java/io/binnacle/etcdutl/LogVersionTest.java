package io.binnacle.etcdutl;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.base.Bytes;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogVersionTest {

    @ParameterizedTest
    @CsvSource({
        "bare v2 request, 080112035055541a022f302800, 0",
        "Latin-1 role name, 824b060a04636166e9, 0",
        "auth status, aa3f00, 5"
    })
    void entriesOfOlderReleasesAreRead(String what, String data, int minor) throws Exception {
        Entry entry = Entry.decode(Bytes.of(HexFormat.of().parseHex("22%02x%s".formatted(data.length() / 2, data))));
        assertThat(LogVersion.of(LogVersion.kept(entry))).as(what).isEqualTo(new StorageVersion(3, minor));
    }
}
