/**
 * The commands {@code binnacle console} and {@code binnacle get}.
 *
 * <p>Entry point: {@link io.binnacle.console.Main}. A request has a virtual thread of its own. Only {@code demo} may
 * use a server's classes.
 */
@NullMarked
package io.binnacle.console;

import org.jspecify.annotations.NullMarked;
