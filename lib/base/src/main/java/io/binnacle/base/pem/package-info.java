/**
 * Keys and certificates in PEM files, and the rules by which a certificate is trusted.
 *
 * <p>Entry points: {@link io.binnacle.base.pem.PemFile} and {@link io.binnacle.base.pem.ChainCheck}. Owning thread:
 * any. Must not know: connections.
 */
@NullMarked
package io.binnacle.base.pem;

import org.jspecify.annotations.NullMarked;
