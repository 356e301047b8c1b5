package io.binnacle.client.etcd;

import io.binnacle.base.Code;
import io.binnacle.client.Status;
import io.binnacle.command.CommandFailure;
import java.util.List;
import java.util.regex.Pattern;

/** A failed call, with the same error text as in Go's client. */
public final class RpcFailure extends Exception {
    /** The {@link #hint} for a connection that failed in no special way. */
    public static final String NOBODY_LISTENS =
            "check that a member is listening there, or specify another with --endpoints";

    private static final Pattern DIAL_ERROR = Pattern.compile(
            "latest balancer error: connection error: desc = \"(?:transport: )?(?:Error while dialing: )?(.*)\"");

    private final transient Status status;

    private RpcFailure(Status status) {
        super(status.description(), null, false, false);
        this.status = status;
    }

    public RpcFailure(Code code, String description) {
        this(new Status(code, description));
    }

    public static RpcFailure of(Status status) {
        return new RpcFailure(status);
    }

    public Code code() {
        return status.code();
    }

    public String description() {
        return status.description();
    }

    /** Whether the server definitely has not started processing the request. */
    public boolean untouched() {
        return status.untouched();
    }

    /** Whether this is the given server error. */
    public boolean is(String text) {
        return description().equals(text);
    }

    /** Whether the call failed because no connection could be made. */
    public boolean isDialError() {
        return DIAL_ERROR.matcher(description()).matches();
    }

    /** Whether the call needs a login, or a user with more rights. */
    public boolean isDenied() {
        return description().endsWith("permission denied") || description().endsWith("user name is empty");
    }

    /** The description, without the wrapping that Go's client puts around the cause. */
    public String reason() {
        return DIAL_ERROR.matcher(description()).replaceFirst("$1");
    }

    /** Says where the call failed and why, followed by the hint unless that is empty. */
    public String explain(List<String> endpoints, String hint) {
        return String.join(",", endpoints) + ": " + reason() + (hint.isEmpty() ? "" : ": " + hint);
    }

    /** The user-facing message: a server's own errors verbatim, anything else in gRPC's format. */
    public String text() {
        if (code() == Code.DEADLINE_EXCEEDED) return "context deadline exceeded";
        boolean known = description().startsWith("etcdserver: ") && !is("etcdserver: permission not given");
        return (known ? description() : raw()) + (status.explanation().isEmpty() ? "" : ": " + status.explanation());
    }

    /** The message in gRPC's format. */
    public String raw() {
        return "rpc error: code = " + code().title() + " desc = " + description();
    }

    /** A suggestion for the user if the connection failed; otherwise empty. The error line itself matches etcd's. */
    public String hint() {
        String description = description();
        if (!description.startsWith("latest balancer error")) return "";
        if (description.contains("HTTPS_PROXY")) {
            return "check HTTPS_PROXY and its password, or add the member's host to NO_PROXY";
        }
        if (description.contains("tls: certificate required")) {
            return "the member requires a client certificate: specify one with --cert and --key";
        }
        if (description.contains("use SANs instead") || description.contains("any IP SANs")) {
            return "the member's certificate must list the host in --endpoints as a subject alternative "
                    + "name: reissue it with subjectAltName=DNS:… or IP:…";
        }
        if (description.contains("handshake failed")) {
            return "check --cacert, --cert and --key, and that the certificate is for the host in --endpoints";
        }
        if (description.contains("no such host")) return "check the host names in --endpoints";
        if (description.contains("server preface")) {
            return "something else is listening there: check the ports in --endpoints, and whether they "
                    + "require https://";
        }
        return NOBODY_LISTENS;
    }

    /** Converts this to a command failure with the given exit code. */
    public CommandFailure exit(int exit) {
        return CommandFailure.of(exit, text());
    }
}
