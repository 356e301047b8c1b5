/**
 * The web server of the sidecar and the console.
 */
@NullMarked
package io.binnacle.toolkit.web;

import org.jspecify.annotations.NullMarked;
