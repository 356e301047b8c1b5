/**
 * The routes about keys: what they are, were and weigh, and how they are written.
 *
 * <p>Each class is thread-safe and is listed in {@code Routes}. A value leaves only as the decoder shows it. This
 * package must not know HTTP beyond {@code web.Query} and {@code web.Route}.
 */
@NullMarked
package io.binnacle.console.api;

import org.jspecify.annotations.NullMarked;
