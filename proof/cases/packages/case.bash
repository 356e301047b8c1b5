# shellcheck shell=bash
# What the cases of this folder share: a scratch system, and stand-in packages with the checkout's scripts and unit.
# The system is an overlay of ROOT (default /), which stays unchanged. It has no network, and systemd does not run in it.
from=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../../../packages
skip() { echo "skipped: needs $1" && exit 77; }
broken() { echo "cannot tell: $1" && exit 2; }
wrong() { echo "wrong: $1" && exit 1; }

if [ -z "${SCRATCH-}" ]; then
  [ $UID = 0 ] && unshare --mount --net true || skip "root, and its own namespaces"
  d=$(mktemp -d) && trap 'rm -rf "$d"' EXIT && SCRATCH=$d unshare --mount --net "$0"
  exit
fi
d=$SCRATCH r=$SCRATCH/system
mount -t tmpfs scratch "$d" && mkdir "$d"/{system,upper,work} &&
  mount -t overlay overlay -o "lowerdir=${ROOT:-/},upperdir=$d/upper,workdir=$d/work" "$r" || skip overlayfs
mount -t tmpfs run "$r/run" && mount -t tmpfs dev "$r/dev" && touch "$r/dev/null" && mount --bind /dev/null "$r/dev/null" ||
  broken "no /dev"

try() { chroot "$r" env -i PATH=/usr/sbin:/usr/bin "$@" </dev/null >>"$d/log" 2>&1; }
inside() { try "$@" || broken "$*: $(tail -n 1 "$d/log")"; }
need() { for program; do try sh -c "command -v $program" || skip "$program"; done; }
need systemctl systemd-sysusers
! try sh -c 'command -v etcd || systemctl is-enabled etcd' || skip "a ROOT without etcd"

unit() { printf '%s\n' [Service] Type=notify "$@" [Install] WantedBy=multi-user.target Alias=etcd2.service; }
is_enabled() { try systemctl is-enabled etcd; }
may_found() { ! grep -qsx Environment=BINNACLE_TAKEOVER=on "$r"/etc/systemd/system/etcd.service.d/*.conf; }

# One of our packages' scripts, as the packager fills it in.
script() {
  sed -e "/^#FUNCTIONS#/{r $from/.functions" -e 'd}' "$from/$1" | sed -E 's/@NAME@/binnacle/g; s/@(SERVICE|UNITS)@/etcd.service/g'
}

our_files() {
  install -Dm644 "$from/systemd/etcd.service" -t "$r/binnacle/usr/lib/systemd/system"
  install -Dm644 "$from/systemd/etcd.conf" "$r/binnacle/usr/lib/sysusers.d/binnacle.conf"
}

# deb NAME [FIELD]: makes /NAME.deb of the folder /NAME.
deb() {
  mkdir -p "$r/$1/DEBIAN"
  printf '%s\n' "Package: $1" 'Version: 1' 'Architecture: all' 'Maintainer: none <none@localhost>' 'Description: stand-in' \
    "${@:2}" >"$r/$1/DEBIAN/control"
  inside dpkg-deb -Znone --build "/$1"
}

install_our_deb() {
  need apt-get
  our_files
  for name in {pre,post}{inst,rm}; do script "deb/$name" | install -D /dev/stdin "$r/binnacle/DEBIAN/$name"; done
  deb binnacle 'Conflicts: etcd-server' 'Provides: etcd-server'
  inside apt-get install -y --no-purge /binnacle.deb
}

# Installs and enables an etcd-server that is laid out like Percona's.
install_another_etcd_server() {
  need apt-get
  mkdir -p "$r"/etcd-server/{DEBIAN,etc/etcd,usr/lib/systemd/system,var/lib/etcd}
  unit WorkingDirectory=/var/lib/etcd 'ExecStart=/usr/bin/etcd --config-file /etc/etcd/etcd.conf.yaml' \
    >"$r/etcd-server/usr/lib/systemd/system/etcd.service"
  echo 'data-dir: /data/etcd' >"$r/etcd-server/etc/etcd/etcd.conf.yaml"
  echo /etc/etcd/etcd.conf.yaml >"$r/etcd-server/DEBIAN/conffiles"
  deb etcd-server
  inside dpkg -i /etcd-server.deb
  inside systemctl enable etcd
}
