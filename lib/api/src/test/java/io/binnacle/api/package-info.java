/** Tests of the wire contracts, and their shared helpers: random encodings and the directory of recorded data. */
@NullMarked
package io.binnacle.api;

import org.jspecify.annotations.NullMarked;
