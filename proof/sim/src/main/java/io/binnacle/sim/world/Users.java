package io.binnacle.sim.world;

import io.binnacle.io.Offload;
import io.binnacle.member.auth.Passwords;
import io.binnacle.member.service.AuthService;
import io.binnacle.member.service.Logins;
import io.binnacle.member.service.Services;
import io.binnacle.rpc.RpcMethod;
import java.security.SecureRandom;
import java.util.List;

/**
 * Members identify users by their {@link User} certificate, so there are no passwords, and no salts that a seed could
 * not reproduce.
 */
final class Users {

    /** The minimum cost. */
    private static final int PASSWORD_COST = 4;

    private Users() {}

    /** The service that manages users and their permissions. */
    static List<RpcMethod> methods(Services services, Offload offload) {
        Passwords passwords = new Passwords(offload, new SecureRandom(), PASSWORD_COST, 1);
        return new AuthService(services, passwords, new Logins(services, passwords, offload)).methods();
    }
}
