package io.binnacle.console.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Code;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class FailoverClientTest {
    @Test
    void aDeniedWriteOfAnUndoNamesTheConsolesOwnFlags() throws CommandFailure {
        try (FailoverClient connection =
                FailoverClient.anonymous(List.of("127.0.0.1:1"), "", Console.ofProcess(), 1, "test")) {
            var denied = new RpcFailure(Code.PERMISSION_DENIED, "etcdserver: permission denied");
            assertThat(connection.cluster().explain(denied)).contains("start the console with --user");
        }
    }
}
