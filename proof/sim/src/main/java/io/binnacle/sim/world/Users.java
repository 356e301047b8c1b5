package io.binnacle.sim.world;

import io.binnacle.io.Offload;
import io.binnacle.member.service.AuthService;
import io.binnacle.member.service.Logins;
import io.binnacle.member.service.Passwords;
import io.binnacle.member.service.Services;
import io.binnacle.rpc.RpcMethod;
import java.security.SecureRandom;
import java.util.List;

/**
 * How members know users: by the certificate of {@link User}, so nobody has a password, and salts that no seed repeats
 * are never drawn.
 */
final class Users {

    /** The least that there is. */
    private static final int PASSWORD_COST = 4;

    private Users() {}

    /** The service by which users and their rights are changed. */
    static List<RpcMethod> methods(Services services, Offload offload) {
        Passwords passwords = new Passwords(offload, new SecureRandom(), PASSWORD_COST, 1);
        return new AuthService(services, passwords, new Logins(services, passwords, offload)).methods();
    }
}
