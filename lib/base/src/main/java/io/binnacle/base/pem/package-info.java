/**
 * Keys and certificates in PEM files, and the names that certificates are valid for.
 *
 * <p>Entry point: {@link io.binnacle.base.pem.PemFile}. Owning thread: any; pure functions. Must not know: connections.
 */
@NullMarked
package io.binnacle.base.pem;

import org.jspecify.annotations.NullMarked;
