#!/bin/sh
# Runs a command in an unpacked image, where only the volumes are writable. Needs a mount namespace of its own.
#
#   container.sh IMAGE [HOST_PATH MOUNT_PATH ro|rw]... -- [NAME=VALUE]... COMMAND...
set -eu
mount -t tmpfs tmpfs /run
cd /run
mkdir image upper work root
mount --bind "$1" image
shift
mount -t overlay overlay -o lowerdir=image,upperdir=upper,workdir=work root
for tree in dev proc sys; do mkdir -p root/$tree && mount --rbind /$tree root/$tree; done
cp /etc/hosts root/etc/hosts
while [ "$1" != -- ]; do
  mkdir -p "$1" "root$2"
  mount --bind -o "$3" "$1" "root$2"
  shift 3
done
shift
mount -o remount,bind,ro root
chroot=$(command -v chroot)
while case $1 in *=*) true ;; *) false ;; esac do export "${1?}" && shift; done
exec "$chroot" root "$@"
