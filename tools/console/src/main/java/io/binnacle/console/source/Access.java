package io.binnacle.console.source;

import io.binnacle.api.authpb.Permission;
import java.util.List;
import java.util.Map;

/**
 * Who may do what. It holds no passwords.
 *
 * @param enabled whether authentication is on
 * @param users the roles of each
 * @param roles the permissions of each
 */
public record Access(boolean enabled, Map<String, List<String>> users, Map<String, List<Permission>> roles) {
    /** The most users, and the most roles, that are read. */
    static final int NAMES_MAX = 2_000;
}
