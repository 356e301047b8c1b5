#!/usr/bin/env bash
# The slow path for starting a tool: saves a fast path for next time, then execs java.
#
#   .tool ctl|utl MAIN_CLASS TRAINING_CLASS ARGUMENTS…
set -eu
_exported=$(export -p)
self=$(readlink -f "$0")
root=${self%/bin/.tool}
# shellcheck source=bin/.jdk
. "$root/bin/.jdk"
tool=$1 main=$2 training=$3
shift 3
dist="$root/tools/etcd$tool/target/dist"
build_once "$root" "$dist" "tools/etcd$tool"
java=$(find_java)
hide_host_settings
check_jvm "$java"
tool_flags "$tool"
keep_known_flags "$java"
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
# supplies the build's location (_dist), so a copied checkout runs its own files. A JDK in a home directory is used only
# by that user.
note() {
  local release="${java%/bin/java}/release" one two jar class_path='' whose=''
  { IFS= read -r one && IFS= read -r two; } <"$release" || return 0
  for jar in "$dist"/lib/*.jar; do class_path+=":\$_dist/lib/${jar##*/}"; done
  case $java in "${HOME:-/nonexistent}"/*) whose=" [ \"\${HOME-}\" =$(quoted "$HOME") ] &&" ;; esac
  {
    echo "# Written by bin/.tool. Where anything differs from what is said here, the launcher goes the slow way."
    echo "if [ \"\${JAVA_HOME-}:\${BINNACLE_AOT-on}:\${BINNACLE_JAVA_OPTS-}\" =$(quoted "${JAVA_HOME-}:on:") ] &&$whose"
    echo "    [ -x$(quoted "$java") ] && [ -r$(quoted "$release") ] && [ \"\$_dist/aot/$cache\" -nt \"\$_dist/complete\" ] &&"
    echo "    { IFS= read -r _one && IFS= read -r _two; } <$(quoted "$release") && [ \"\$_one\$_two\" =$(quoted "$one$two") ]; then"
    echo "  . \"\$_bin/.host\" && hide_host_settings"
    echo "  [ -z \"\${INVOCATION_ID-}\" ] || check_jvm$(quoted "$java")"
    echo "  exec$(quoted "$java" "${flags[@]}" "${aot[0]}") \"-XX:AOTCache=\$_dist/aot/$cache\" -cp \"${class_path#:}\" $main \"\$@\""
    echo "fi"
  } >"$dist/quick.$$" 2>/dev/null && mv "$dist/quick.$$" "$dist/quick"
}

if [ ${#aot[@]} -gt 0 ] && [ "${flags[*]}" = "${plain[*]}" ] && [ "${BINNACLE_AOT-on}" = on ] && [ -w "$dist" ]; then
  cache=${aot[1]##*/}
  note || true
fi
set -- "$java" "${flags[@]}" ${aot[@]+"${aot[@]}"} -cp "$(class_path "$dist")" "$main" "$@"
# The caller may have exported a name that this script uses, and the children of lock and watch must get its value.
unset LC_ALL flags plain aot
eval "$_exported" 2>/dev/null || true # bash's own are read-only
hide_host_settings
exec "$@"
