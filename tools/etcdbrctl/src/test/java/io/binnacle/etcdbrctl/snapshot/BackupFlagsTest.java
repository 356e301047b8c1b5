package io.binnacle.etcdbrctl.snapshot;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Invocation;
import io.binnacle.command.Program;
import io.binnacle.toolkit.cli.Log;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupFlagsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --secondary-backup-sync-enabled                   | needs --secondary-storage-provider
        --endpoints=http://127.0.0.1                      | is not a URL
        --etcd-username=root                              | a login needs
        --etcd-username=root --etcd-password-file=absent  | no such file
        --cacert=absent                                   | open absent
        --etcd-snapshot-limit=fast                        | must be bytes per second
        --backoff-multiplier=0                            | greater than zero
        """)
    void settingsThatCannotWorkAreRefusedAtTheStart(String words, String why, @TempDir Path temp)
            throws CommandFailure {
        Invocation call = Program.parse(
                new Command("test", "").flags(BackupFlags.flags()).flags(Log.FLAG),
                List.of((words + " --store-folder=store").split(" ", -1)),
                Console.detached(Map.of(), temp, OutputStream.nullOutputStream()));
        assertThatThrownBy(() -> BackupFlags.open(call))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining(why);
    }
}
