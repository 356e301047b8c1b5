package io.binnacle.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.command.Command;
import io.binnacle.command.Console;
import io.binnacle.command.Flag;
import io.binnacle.command.Program;
import io.binnacle.etcdctl.ConnectionFlags;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PastedFlagsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        etcdctl alarm disarm           | etcdctl alarm disarm --endpoints=a:1,b:1 --cert='my cert' --user=me
        etcdctl get -- '/a --b'        | etcdctl get --endpoints=a:1,b:1 --cert='my cert' --user=me -- '/a --b'
        etcdctl --endpoints=c:1 defrag | etcdctl --cert='my cert' --user=me --endpoints=c:1 defrag
        prlimit --pid=PID              | prlimit --pid=PID
        """)
    void aCureGetsTheFlagsThatWereGivenButNoPasswordAndNoVariable(String cure, String pasted) throws Exception {
        var console = Console.detached(Map.of("ETCDCTL_CACERT", "ca"), Path.of(""), OutputStream.nullOutputStream());
        var command = new Command("test", "").flags(ConnectionFlags.all().toArray(Flag[]::new));
        var call =
                Program.parse(command, List.of("--endpoints=a:1,b:1", "--cert=my cert", "--user=me:secret"), console);
        call.flags().set("cacert", "ca");

        assertThat(new PastedFlags(call).apply(cure)).isEqualTo(pasted);
    }
}
