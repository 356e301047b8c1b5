#!/bin/sh
# The first process of a host: gives it files of its own, then becomes its systemd.
#
#   boot.sh DIR NAME
set -eu
[ $$ -eq 1 ] || { echo "boot.sh: must be the first process in namespaces of its own" >&2 && exit 1; }
cd "$1"

for tree in etc usr var; do
  mkdir -p "upper/$tree" "work/$tree"
  mount -t overlay overlay -o "lowerdir=/$tree,upperdir=upper/$tree,workdir=work/$tree" "/$tree"
done
# These start empty, whatever the machine has there.
for tree in etc/etcd etc/kubernetes etc/systemd var/lib/etcd var/lib/etcdbrctl var/lib/kubelet var/log; do
  [ -e "/$tree" ] || continue
  mkdir -p "own/$tree"
  mount --bind "own/$tree" "/$tree"
done
mount -t tmpfs -o mode=755 tmpfs /run
mount -t cgroup2 cgroup2 /sys/fs/cgroup
echo 1 >/proc/sys/net/ipv4/ip_forward # kubeadm insists
mount --bind -o ro /proc/sys /proc/sys
for device in /dev/console /dev/kmsg; do [ ! -e $device ] || mount --bind /dev/null $device; done
rm -f /etc/hostname /etc/hosts /etc/resolv.conf
echo "$2" >/etc/hostname
cp hosts /etc/hosts
rm -f /var/lib/man-db/auto-update # or dpkg spends minutes on an index of manual pages

# systemd must not see the machine's units, which would set up devices and clean /tmp.
mount -t tmpfs -o mode=755 tmpfs /usr/lib/systemd/system
mkdir -p /etc/systemd/system/service.d
cd /etc/systemd/system
for target in sysinit basic multi-user timers; do printf '[Unit]\nDescription=%s\n' $target >$target.target; done
printf '[Service]\nStandardOutput=append:/var/log/%%N.log\n' >service.d/log.conf
exec env -i container=prove SYSTEMD_UNIT_PATH=/etc/systemd/system:/usr/lib/systemd/system \
  SYSTEMD_GENERATOR_PATH=/nonexistent /usr/lib/systemd/systemd --unit=multi-user.target
