/** The former name of the main class, which scripts and programs may still use. */
@NullMarked
package io.binnacle.ctl;

import org.jspecify.annotations.NullMarked;
