/** The supported Java API. Its names never change, so this package does not follow its module's name. */
@NullMarked
package io.binnacle.server.boot;

import org.jspecify.annotations.NullMarked;
