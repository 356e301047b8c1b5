/**
 * Keys as files: a namespace as manifests, and a prefix as JSON that can be imported. Start at {@code Export}.
 *
 * <p>Each object belongs to one request or command. It knows no other route.
 */
@NullMarked
package io.binnacle.console.export;

import org.jspecify.annotations.NullMarked;
