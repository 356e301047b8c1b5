/**
 * What the console sends to its pages.
 *
 * <p>Entry point: {@link io.binnacle.console.contract.Contract}, whose records belong to one request each. This package
 * must not know HTTP.
 */
@NullMarked
package io.binnacle.console.contract;

import org.jspecify.annotations.NullMarked;
