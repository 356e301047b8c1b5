package io.binnacle.etcd.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The protobuf form of the metrics page matches the text form. Messages are decoded by field number, without their
 * schema.
 */
class MetricMessagesTest {

    private static final String PAGE = """
        # HELP a_total Some help, with blanks.
        # TYPE a_total counter
        a_total{code="OK",method="Put"} 3
        a_total{code="Unknown",method="Put"} 1.5e+06
        # HELP b b
        # TYPE b gauge
        b -1
        # HELP c c
        # TYPE c histogram
        c_bucket{kind="x",le="0.5"} 2
        c_bucket{kind="x",le="+Inf"} 5
        c_sum{kind="x"} 7.25
        c_count{kind="x"} 5
        # HELP d A help \\\\ with\\na line.
        # TYPE d summary
        d{name="a \\"b\\", \\\\c",quantile="0.5"} 0.25
        d_sum{name="a \\"b\\", \\\\c"} 1.5
        d_count{name="a \\"b\\", \\\\c"} 4
        """;

    @Test
    void everyTypeIsToldWithItsLabelsAndWithoutEscapes() throws Exception {
        List<UnknownFieldSet> families = new ArrayList<>();
        ByteArrayInputStream bytes = new ByteArrayInputStream(MetricMessages.of(PAGE.getBytes(StandardCharsets.UTF_8)));
        UnknownFieldSet.Builder next = UnknownFieldSet.newBuilder();
        while (next.mergeDelimitedFrom(bytes)) {
            families.add(next.build());
            next = UnknownFieldSet.newBuilder();
        }

        assertThat(families).extracting(family -> text(family, 1)).containsExactly("a_total", "b", "c", "d");
        assertThat(families)
                .extracting(family -> family.getField(3).getVarintList().getFirst())
                .containsExactly(0L, 1L, 4L, 2L);
        assertThat(text(families.getFirst(), 2)).isEqualTo("Some help, with blanks.");
        UnknownFieldSet second = inner(families.getFirst(), 4, 1);
        assertThat(text(inner(second, 1, 0), 1) + "=" + text(inner(second, 1, 0), 2))
                .isEqualTo("code=Unknown");
        assertThat(text(inner(second, 1, 1), 1) + "=" + text(inner(second, 1, 1), 2))
                .isEqualTo("method=Put");
        assertThat(real(inner(second, 3, 0), 1)).isEqualTo(1_500_000);
        assertThat(real(inner(inner(families.get(1), 4, 0), 2, 0), 1)).isEqualTo(-1);
        UnknownFieldSet histogram = inner(inner(families.get(2), 4, 0), 7, 0);
        assertThat(histogram.getField(1).getVarintList()).containsExactly(5L);
        assertThat(real(histogram, 2)).isEqualTo(7.25);
        assertThat(inner(histogram, 3, 0).getField(1).getVarintList()).containsExactly(2L);
        assertThat(real(inner(histogram, 3, 1), 2)).isEqualTo(Double.POSITIVE_INFINITY);
        assertThat(text(families.get(3), 2)).isEqualTo("A help \\ with\na line.");
        UnknownFieldSet last = inner(families.get(3), 4, 0);
        assertThat(text(inner(last, 1, 0), 2)).isEqualTo("a \"b\", \\c");
        UnknownFieldSet summary = inner(last, 4, 0);
        assertThat(summary.getField(1).getVarintList()).containsExactly(4L);
        assertThat(real(summary, 2)).isEqualTo(1.5);
        assertThat(real(inner(summary, 3, 0), 1)).isEqualTo(0.5);
        assertThat(real(inner(summary, 3, 0), 2)).isEqualTo(0.25);
    }

    private static UnknownFieldSet inner(UnknownFieldSet message, int field, int index) throws Exception {
        return UnknownFieldSet.parseFrom(
                message.getField(field).getLengthDelimitedList().get(index));
    }

    private static String text(UnknownFieldSet message, int field) {
        return message.getField(field).getLengthDelimitedList().getFirst().toStringUtf8();
    }

    private static double real(UnknownFieldSet message, int field) {
        return Double.longBitsToDouble(message.getField(field).getFixed64List().getFirst());
    }
}
