package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Code;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import io.binnacle.rpc.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The status returned for an unknown method path, as recorded from a Go server. */
class MethodTableTest {

    private final MethodTable table = new MethodTable(
            List.of(new RpcMethod(
                    "a.B", "C", CallKind.UNARY, TestServer.onMessage((call, unused) -> call.finish(Status.OK)))),
            RpcObserver.NONE,
            0);

    private void assertUnknown(String path, String message) {
        assertThat(table.unknown(path)).isEqualTo(new Status(Code.UNIMPLEMENTED, message));
    }

    @Test
    void aPathThatIsNoMethodIsToldApartByItsSlashes() {
        assertThat(table.find("/a.B/C")).isNotNull();
        assertUnknown("/a.B/D", "unknown method D for service a.B");
        assertUnknown("/a.B/", "unknown method  for service a.B");
        assertUnknown("/x/y/z", "unknown service x/y");
        assertUnknown("//", "unknown service ");
        assertUnknown("/a.B", "malformed method name: \"/a.B\"");
        assertUnknown("a.B/C", "malformed method name: \"a.B/C\"");
        assertUnknown("", "malformed method name: \"\"");
    }

    /** Otherwise, path-based access control in front of the server could be bypassed. */
    @Test
    void onlyTheWholePathReachesAMethod() {
        for (String almost : List.of(
                "a.B/C", "//a.B/C", "/a.B/C/", "/a.B//C", "/a.B/./C", "/a.B/C?", "/A.B/C", " /a.B/C", "/a.B/%43")) {
            assertThat(table.find(almost)).as(almost).isNull();
        }
    }

    @Test
    void aNameThatIsNotUtf8IsShownWithReplacements() {
        assertUnknown("/a.B/D\u00e4", "unknown method D\ufffd for service a.B");
        assertUnknown("/a.B/D\u00c3\u00a4", "unknown method D\u00e4 for service a.B");
    }
}
