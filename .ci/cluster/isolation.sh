# Keeps a kubelet away from this machine. Left alone, it would rewrite kernel settings and create
# control groups. Sourced by .ci/kubernetes.

# What a kubelet or a container runtime could change, without the kernel's running counters.
machine_settings() {
  find /proc/sys -type f -perm -u+rw ! -name ns_last_pid -print0 | sort -z | xargs -0 grep -sH '' || true
  find /sys/fs/cgroup -maxdepth 2 -type d | sort
  cut -d' ' -f2,4 /proc/mounts
  [ ! -e /proc/modules ] || cut -d' ' -f1 /proc/modules | sort
  ip -brief link | cut -d' ' -f1
}

require_private_namespaces() {
  local kind
  for kind; do
    [ $$ = 1 ] && [ -s "$dir/namespaces" ] && ! grep -qxF "$(readlink "/proc/self/ns/$kind")" "$dir/namespaces" ||
      fail "refusing to run without a private $kind namespace; start .ci/kubernetes without options"
  done
  ! grep -qE ' (shared|master):' /proc/self/mountinfo || fail "refusing to run: mounts would reach the machine"
}

# Prints what stands against starting a kubelet. The settings in /proc/sys/net are the namespace's own.
isolation_gaps() {
  find /proc/sys /sys -path /proc/sys/net -prune -o ! -type l -writable -printf 'writable: %p\n' -quit 2>/dev/null || true
  ip route show default
  ip -6 route show default
  ip -brief link | awk '$1 != "lo" && $1 != "node0" { print "a link that may lead out: " $1 }'
}

require_isolation() {
  local gaps
  gaps=$(isolation_gaps)
  [ -z "$gaps" ] || fail "refusing to start a kubelet: $gaps"
}

protect_kernel() {
  local target
  mount --bind /proc/sys /proc/sys
  mount -o remount,bind,ro /proc/sys
  # crun does not support the hybrid layout. This removes the mount from the private namespace only.
  ! mountpoint -q /sys/fs/cgroup/unified || umount /sys/fs/cgroup/unified
  for target in $(findmnt -Rnlo TARGET /sys); do mount -o remount,bind,ro "$target"; done
}

# Container tools write to these directories whatever their options say.
hide_machine_state() {
  local target resolver
  resolver=$(cat /etc/resolv.conf)
  for target in /run /var/log /var/lib /var/tmp /usr/libexec; do mount -t tmpfs none $target; done
  # The file may be a link into /run.
  target=$(readlink -m /etc/resolv.conf)
  [[ $target != /run/* ]] || install -D /dev/stdin "$target" <<<"$resolver"
}

isolate() {
  local target setting
  require_private_namespaces net mnt pid uts ipc
  # A check that passes now, with everything still writable, would prove nothing later.
  [ ! -w /proc/sys/vm/overcommit_memory ] || [ -n "$(isolation_gaps)" ] || fail "the isolation check sees no gap"

  hostname node1
  hide_machine_state
  echo '127.0.0.1 localhost node1' >/run/hosts
  mount --bind /run/hosts /etc/hosts

  protect_kernel
  mount --bind /proc/sys/net /proc/sys/net
  mount -o remount,bind,rw /proc/sys/net
  # The kubelet insists on these values, so it reads private copies.
  for setting in vm/overcommit_memory=1 kernel/panic=10 kernel/panic_on_oops=1; do
    target=$(mktemp -p /run)
    echo "${setting#*=}" >"$target"
    mount --bind -o ro "$target" "/proc/sys/${setting%=*}"
  done

  ip link set lo up
  ip link add node0 up type bridge
  require_isolation
}
