#!/usr/bin/env bash
# The slow path for starting a tool: saves a fast path for next time, then execs java.
#
#   .tool ctl|utl MAIN_CLASS TRAINING_CLASS ARGUMENTS…
set -eu
self=$(readlink -f "$0")
root=${self%/bin/.tool}
# shellcheck source=bin/.jdk
. "$root/bin/.jdk"
tool=$1 main=$2 training=$3
shift 3
dist="$root/tools/etcd$tool/target/dist"
build_once "$root" "$dist" "tools/etcd$tool"
java=$(find_java)
unicode_locale
tool_flags "$tool"
plain=("${flags[@]}")
if [ -n "${BINNACLE_JAVA_OPTS:-}" ]; then
  # shellcheck disable=SC2206
  flags+=($BINNACLE_JAVA_OPTS)
fi
use_aot_cache "$java" "$dist" "$training" "${flags[@]}"

# Prints its arguments shell-quoted.
quoted() {
  local word
  for word in "$@"; do printf " '%s'" "${word//\'/\'\\\'\'}"; done
}

# The fast path checks its assumptions (JDK path and version, build, cache) using only shell builtins. The launcher
# supplies the build's location (dist), so a copied checkout runs its own files. A JDK in a home directory is used only
# by that user.
note() {
  local release="${java%/bin/java}/release" one two jar class_path='' whose=''
  { IFS= read -r one && IFS= read -r two; } <"$release" || return 0
  for jar in "$dist"/lib/*.jar; do class_path+=":\$dist/lib/${jar##*/}"; done
  case $java in "${HOME:-/nonexistent}"/*) whose=" [ \"\${HOME-}\" =$(quoted "$HOME") ] &&" ;; esac
  {
    echo "# Written by bin/.tool. Where anything differs from what is said here, the launcher goes the slow way."
    echo "if [ \"\${JAVA_HOME-}:\${BINNACLE_AOT-on}:\${BINNACLE_JAVA_OPTS-}\" =$(quoted "${JAVA_HOME-}:on:") ] &&$whose"
    echo "    [ -x$(quoted "$java") ] && [ -r$(quoted "$release") ] && [ \"\$dist/aot/$cache\" -nt \"\$dist/complete\" ] &&"
    echo "    { IFS= read -r one && IFS= read -r two; } <$(quoted "$release") && [ \"\$one\$two\" =$(quoted "$one$two") ]; then"
    echo "  case \${LC_ALL:-\${LC_CTYPE:-\${LANG:-}}} in *[Uu][Tt][Ff]*) ;; *) export LC_ALL=C.UTF-8 ;; esac"
    echo "  exec$(quoted "$java" "${flags[@]}" "${aot[0]}") \"-XX:AOTCache=\$dist/aot/$cache\" -cp \"${class_path#:}\" $main \"\$@\""
    echo "fi"
  } >"$dist/quick.$$" 2>/dev/null && mv "$dist/quick.$$" "$dist/quick"
}

if [ ${#aot[@]} -gt 0 ] && [ "${flags[*]}" = "${plain[*]}" ] && [ "${BINNACLE_AOT-on}" = on ] && [ -w "$dist" ]; then
  cache=${aot[1]##*/}
  note || true
fi
exec "$java" "${flags[@]}" ${aot[@]+"${aot[@]}"} -cp "$(class_path "$dist")" "$main" "$@"
