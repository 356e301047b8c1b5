/**
 * Keys and certificates in PEM files, and the rules by which a certificate is trusted.
 *
 * <p>Entry points: {@link io.binnacle.tls.PemFile} and {@link io.binnacle.tls.ChainCheck}. Owning thread:
 * any. Must not know: connections.
 */
@NullMarked
package io.binnacle.tls;

import org.jspecify.annotations.NullMarked;
