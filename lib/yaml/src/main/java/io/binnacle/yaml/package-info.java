/**
 * YAML as Go programs read it; start at {@link io.binnacle.yaml.YamlText}. Pure functions. A module of its own, so that
 * the tools without a configuration file do not ship the parser.
 */
@NullMarked
package io.binnacle.yaml;

import org.jspecify.annotations.NullMarked;
