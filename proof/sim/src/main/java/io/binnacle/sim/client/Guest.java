package io.binnacle.sim.client;

import io.binnacle.api.etcdserverpb.AuthenticateResponse;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.User;
import org.jspecify.annotations.Nullable;

/** A user other than root. The first has a certificate, and the others share the token of their last login. */
final class Guest {

    final String name;

    @Nullable
    Operation login;

    Guest(String name) {
        this.name = name;
    }

    boolean hasCertificate() {
        return name.equals(Requests.USERS.getFirst());
    }

    /** Makes a link present its credentials. */
    void present(ClientLink link) {
        link.user = hasCertificate() ? User.GUEST : User.NOBODY;
        if (login != null && login.response() instanceof AuthenticateResponse granted)
            link.headers = Metadata.of("token", granted.getToken());
    }
}
