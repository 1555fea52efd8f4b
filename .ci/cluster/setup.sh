# Fetches Kubernetes, builds rvi's image, and starts a cluster of one node. Sourced by .ci/kubernetes.

image=localhost/rvi:1
zone=zone-a
node_address=10.88.0.1
# There is no kube-proxy, so the API server itself listens on the address of its Service.
api_address=10.88.2.1

fetch_tools() {
  local package apt=(apt-get -qq -o "Dir::State::Lists=$dir/apt" -o "Dir::Cache=$dir/apt" -o APT::Sandbox::User=root)
  [ -x "$tools/conda/bin/kubelet" ] || HOME=$tools MAMBA_ROOT_PREFIX=$tools/mamba \
    micromamba create -q -y -p "$tools/conda" --override-channels -c conda-forge kubernetes-{server,node,client}=1.34.3 etcd
  [ ! -d "$tools/debian" ] || return 0
  mkdir -p "$dir/apt/partial"
  "${apt[@]}" update
  (cd "$dir" && "${apt[@]}" download containerd crun libyajl2 containernetworking-plugins)
  for package in "$dir"/*.deb; do dpkg -x "$package" "$tools/debian"; done
}

# The base is made here, because no registry is used.
build_image() {
  local archives=("$root"/benchmarks/target/rvi-*.tar.gz) base
  [ -f "${archives[0]}" ] || fail "no archive of rvi; run mvn package -DskipTests"
  local buildah=(buildah --root "$tools/images" --runroot /run/buildah --storage-driver overlay)
  if ! "${buildah[@]}" inspect localhost/base &>/dev/null; then
    debootstrap --variant=minbase trixie "$dir/base" >"$dir/base.log" || fail "$(tail "$dir/base.log")"
    rm -f "$dir"/base/var/cache/apt/archives/*.deb
    base=$("${buildah[@]}" from scratch)
    "${buildah[@]}" add -q "$base" "$dir/base" / >/dev/null
    "${buildah[@]}" config --env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin "$base"
    "${buildah[@]}" commit -q --rm "$base" localhost/base >/dev/null
    rm -rf "$dir/base"
  fi
  "${buildah[@]}" build --isolation chroot --layers --pull-never --build-arg BASE=localhost/base -t $image \
    -f "$root/benchmarks/kubernetes/Containerfile" "$root/benchmarks/target" &>"$dir/build.log" || fail "$(tail "$dir/build.log")"
  "${buildah[@]}" push -q $image "docker-archive:$dir/image.tar:$image"
  "${buildah[@]}" rmi --prune >/dev/null
}

write_configuration() {
  local token
  mkdir -p conf/cni logs .kube
  openssl req -x509 -newkey rsa:2048 -nodes -keyout conf/api.key -out conf/api.crt -subj /CN=api -days 2 \
    -addext subjectAltName=IP:$api_address 2>/dev/null
  token=$(openssl rand -hex 16)
  echo "$token,admin,1,system:masters" >conf/tokens.csv
  cat >.kube/config <<END
apiVersion: v1
kind: Config
current-context: test
clusters: [{name: test, cluster: {server: "https://$api_address", certificate-authority: "$dir/conf/api.crt"}}]
users: [{name: admin, user: {token: $token}}]
contexts: [{name: test, context: {cluster: test, user: admin, namespace: rvi}}]
END
  cat >conf/crun <<END
#!/bin/sh
LD_LIBRARY_PATH="$tools/debian/usr/lib/$(uname -m)-linux-gnu" exec "$tools/debian/usr/bin/crun" --cgroup-manager=disabled "\$@"
END
  chmod +x conf/crun
  cat >conf/containerd.toml <<END
version = 2
root = "$dir/state/containerd"
state = "/run/containerd"
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs",
  "io.containerd.snapshotter.v1.btrfs", "io.containerd.snapshotter.v1.zfs", "io.containerd.snapshotter.v1.devmapper"]
[plugins."io.containerd.grpc.v1.cri"]
# The image's own command waits, as a sandbox must.
sandbox_image = "$image"
disable_cgroup = true
disable_apparmor = true
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "$tools/debian/usr/lib/cni"
conf_dir = "$dir/conf/cni"
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
options.BinaryName = "$dir/conf/crun"
END
  cat >conf/cni/10.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "isDefaultGateway": true,
  "ipam": {"type": "host-local", "subnet": "10.88.1.0/24"}}]}
END
  # Anonymous access is acceptable only because nothing else can reach this network.
  cat >conf/kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: $node_address
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupsPerQOS: false
enforceNodeAllocatable: []
failSwapOn: false
failCgroupV1: false
oomScoreAdj: 0
maxOpenFiles: $(ulimit -Hn)
resolvConf: ""
makeIPTablesUtilChains: false
localStorageCapacityIsolation: false
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 1Mi}
featureGates: {KubeletInUserNamespace: true}
END
}

create_volume() {
  mkdir -p "volumes/$1"
  kubectl create -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: volume-$1}
spec:
  capacity: {storage: 32Gi}
  accessModes: [ReadWriteOnce]
  local: {path: "$dir/volumes/$1"}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
END
}

is_node_ready() {
  kubectl wait node/node1 --for=condition=Ready --timeout=0 &>/dev/null
}

start_cluster() {
  local config=(--kubeconfig "$dir/.kube/config") alone=(--leader-elect=false --secure-port 0) volume
  ip address add $node_address/32 dev node0
  ip address add $api_address/32 dev node0
  write_configuration
  etcd --data-dir state/etcd --unsafe-no-fsync --listen-client-urls http://127.0.0.1:2379 \
    --advertise-client-urls http://127.0.0.1:2379 --listen-peer-urls http://127.0.0.1:2380 &>logs/etcd &
  containerd -c conf/containerd.toml &>logs/containerd &
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address $api_address --secure-port 443 \
    --advertise-address $node_address --service-cluster-ip-range ${api_address%.*}.0/24 \
    --tls-cert-file conf/api.crt --tls-private-key-file conf/api.key --token-auth-file conf/tokens.csv \
    --authorization-mode RBAC --service-account-issuer https://localhost --service-account-key-file conf/api.key \
    --service-account-signing-key-file conf/api.key --kubelet-preferred-address-types InternalIP &>logs/api &
  await 30 test -S /run/containerd/containerd.sock || fail "no containerd: $(tail logs/containerd)"
  ctr -n k8s.io images import image.tar >logs/import
  await 60 kubectl get --raw /readyz &>/dev/null || fail "no API server: $(tail logs/api)"
  kube-controller-manager "${config[@]}" "${alone[@]}" --root-ca-file conf/api.crt &>logs/controllers &
  kube-scheduler "${config[@]}" "${alone[@]}" &>logs/scheduler &

  require_isolation
  kubelet "${config[@]}" --config conf/kubelet.yaml --root-dir "$dir/state/kubelet" --cert-dir "$dir/state/pki" \
    --node-ip $node_address --node-labels topology.kubernetes.io/zone=$zone &>logs/kubelet &
  await 60 is_node_ready || fail "no node: $(tail logs/kubelet)"
  kubectl create namespace rvi
  kubectl label namespace rvi pod-security.kubernetes.io/enforce=restricted
  for volume in 0 1 2; do create_volume $volume; done
}
