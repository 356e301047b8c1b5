/**
 * Credentials: bcrypt passwords ({@code Passwords}) and the tokens that a login issues ({@code TokenScheme}). Users,
 * roles and permissions are replicated state and belong to {@code commands}.
 *
 * <p>Passwords are hashed on offload threads; tokens may be signed and checked on any thread. The package knows neither
 * calls nor the log.
 */
@NullMarked
package io.binnacle.member.state.credentials;

import org.jspecify.annotations.NullMarked;
