package io.binnacle.etcdctl;

import io.binnacle.command.Command;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;

/** The flags and help text of the authentication commands. */
final class AuthenticationGroup {
    static final String HEADING = "Authentication commands";

    private AuthenticationGroup() {}

    static Command auth() {
        return CommandTable.parent("auth", "Enable or disable authentication", HEADING)
                .children(
                        new Command("enable", "Enables authentication").runs(AuthCommands::enable),
                        new Command("disable", "Disables authentication").runs(AuthCommands::disable),
                        new Command("status", "Returns authentication status").runs(AuthCommands::status));
    }

    static Command user() {
        return CommandTable.parent("user", "User related commands", HEADING)
                .children(
                        new Command("add <user name or user:password> [options]", "Adds a new user")
                                .flags(
                                        Flag.of(
                                                FlagType.BOOL,
                                                "interactive",
                                                "true",
                                                "Read password from stdin instead of interactive terminal"),
                                        Flag.string("new-user-password", "Supply password from the command line flag"),
                                        Flag.bool("no-password", "Create a user without password (CN based auth only)"))
                                .runs(UserCommands::add),
                        new Command("delete <user name>", "Deletes a user").runs(UserCommands::delete),
                        new Command("get <user name> [options]", "Gets detailed information of a user")
                                .flags(Flag.bool("detail", "Show permissions of roles granted to the user"))
                                .runs(UserCommands::get),
                        new Command("list", "Lists all users").runs(UserCommands::list),
                        new Command("passwd <user name> [options]", "Changes password of user")
                                .flags(Flag.of(
                                        FlagType.BOOL,
                                        "interactive",
                                        "true",
                                        "If true, read password from stdin instead of interactive terminal"))
                                .runs(UserCommands::passwd),
                        new Command("grant-role <user name> <role name>", "Grants a role to a user")
                                .runs(UserCommands::grantRole),
                        new Command("revoke-role <user name> <role name>", "Revokes a role from a user")
                                .runs(UserCommands::revokeRole));
    }

    static Command role() {
        return CommandTable.parent("role", "Role related commands", HEADING)
                .children(
                        new Command("add <role name>", "Adds a new role").runs(RoleCommands::add),
                        new Command("delete <role name>", "Deletes a role").runs(RoleCommands::delete),
                        new Command("get <role name>", "Gets detailed information of a role").runs(RoleCommands::get),
                        new Command("list", "Lists all roles").runs(RoleCommands::list),
                        new Command(
                                        "grant-permission [options] <role name> <permission type> <key> [endkey]",
                                        "Grants a key to a role")
                                .flags(
                                        Flag.bool(
                                                "from-key",
                                                "grant a permission of keys that are greater than or equal to the"
                                                        + " given key using byte compare"),
                                        Flag.bool("prefix", "grant a prefix permission"))
                                .runs(RoleCommands::grantPermission),
                        new Command("revoke-permission <role name> <key> [endkey]", "Revokes a key from a role")
                                .flags(
                                        Flag.bool(
                                                "from-key",
                                                "revoke a permission of keys that are greater than or equal to the"
                                                        + " given key using byte compare"),
                                        Flag.bool("prefix", "revoke a prefix permission"))
                                .runs(RoleCommands::revokePermission));
    }
}
