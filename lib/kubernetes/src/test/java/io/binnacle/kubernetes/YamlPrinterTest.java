package io.binnacle.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.yaml.YamlText;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class YamlPrinterTest {
    private static final List<String> PIECES = List.of(
            " ",
            " ",
            "  ",
            "\n",
            "\t",
            "\r",
            "\0",
            "word",
            "a-rather-long-word-that-soon-fills-a-line",
            ":",
            "#",
            "-",
            "'",
            "\"",
            "\\",
            "?",
            "1",
            "0x",
            "e",
            ".",
            "no",
            "null",
            "é",
            "😀",
            "\u0085",
            "---",
            "{",
            "<<",
            "|");

    @Test
    void scalarsHaveKubectlsStyles() {
        Node scalars = Values.json("""
            ["1e3","1:30","2026-05-04","2026-13-04","a: b","*","it's","a\\tb","😀","a\\nb"," a\\n\\n","a \\nb",
             1.0,1.5,1e21,1234567.5,0.00001,9223372036854775807,[[]],[{"a":[1]}]]
            """).tree();
        assertThat(YamlPrinter.print(scalars)).isEqualTo("""
            - "1e3"
            - "1:30"
            - "2026-05-04"
            - 2026-13-04
            - 'a: b'
            - '*'
            - it's
            - "a\\tb"
            - "\\U0001F600"
            - |-
              a
              b
            - |2+
               a

            - "a \\nb"
            - 1
            - 1.5
            - 1e+21
            - 1.2345675e+06
            - 1e-05
            - 9223372036854775807
            - - []
            - - a:
                - 1
            """);
    }

    @Test
    void anyTextReadsBackAsItself() throws IOException {
        Random random = Seed.random();
        for (int left = Seed.count(3000); left > 0; left--) {
            String key = "k" + text(random);
            String text = text(random);
            Node list =
                    new Node.Sequence(List.of(new Node.Text(text), new Node.Mapping(Map.of(key, new Node.Text(text)))));
            String yaml = YamlPrinter.print(new Node.Mapping(Map.of(key, list)));
            assertThat(YamlText.read(yaml)).as(yaml).isEqualTo(Map.of(key, List.of(text, Map.of(key, text))));
        }
    }

    private static String text(Random random) {
        List<String> pieces =
                random.ints(4, 0, PIECES.size()).mapToObj(PIECES::get).toList();
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(random.nextBoolean() ? 4 : 30), 0, 4).forEach(at -> text.append(pieces.get(at)));
        return text.toString();
    }
}
