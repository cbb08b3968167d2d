# shellcheck shell=bash
# Sourced by `run`, inside tests/end-to-end/platforms/fence and in an empty directory. Starts a Kubernetes cluster of one node.
# The cluster's DNS server is CoreDNS on the node's address, with the file Corefile. The logs are in the directory `log`.
node_address=192.0.2.10
export KUBECONFIG=$PWD/kubeconfig

start_node() {
  isolate_network
  isolate_files
  write_credentials
  write_configuration
  start etcd --unsafe-no-fsync
  start containerd --config containerd.toml
  start kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address $node_address \
    --service-cluster-ip-range 10.96.0.0/16 --tls-cert-file api.crt --tls-private-key-file api.key \
    --token-auth-file tokens --authorization-mode RBAC --service-account-issuer https://kubernetes.default.svc \
    --service-account-key-file api.key --service-account-signing-key-file api.key
  eventually kubectl get --raw /readyz
  import_pause_image
  start kube-controller-manager --kubeconfig kubeconfig --leader-elect=false --root-ca-file api.crt \
    --service-account-private-key-file api.key
  start kube-scheduler --kubeconfig kubeconfig --leader-elect=false
  start kubelet --kubeconfig kubeconfig --config kubelet.yaml --node-ip $node_address
  start kube-proxy --kubeconfig kubeconfig --cluster-cidr 10.244.0.0/24 --conntrack-max-per-core 0 --oom-score-adj 0
  start coredns
  eventually kubectl wait --for condition=Ready node/node-1
  eventually kubectl get serviceaccount default
}

start() { "$@" >"log/$1.log" 2>&1 & }

isolate_network() {
  hostname node-1
  ip link add eth0 type veth peer name far
  ip addr add $node_address/24 dev eth0
  for interface in lo eth0 far; do ip link set $interface up; done
  ip route add default dev eth0
  sysctl -qw net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
}

isolate_files() {
  local directory controller setting file
  mkdir lib etc overlay
  mount --bind lib /var/lib
  mount --bind log /var/log
  mount -t overlay overlay -o "lowerdir=/etc,upperdir=$PWD/etc,workdir=$PWD/overlay" /etc
  rm -f /etc/hosts /etc/resolv.conf
  printf '127.0.0.1 localhost\n%s node-1\n' $node_address >/etc/hosts
  echo nameserver 127.0.0.1 >/etc/resolv.conf
  mount -t sysfs -o ro sysfs /sys
  for directory in /run /opt /usr/libexec /sys/fs/cgroup; do mount -t tmpfs tmpfs $directory; done
  for controller in cpu cpuacct cpuset memory devices freezer blkio pids none,name=systemd; do
    mkdir "/sys/fs/cgroup/${controller#*=}"
    mount -t cgroup -o $controller cgroup "/sys/fs/cgroup/${controller#*=}"
  done
  # The kubelet would change these settings for the whole host, so it gets files that already have its values.
  for setting in vm/{overcommit_memory=1,panic_on_oom=0} kernel/{panic=10,panic_on_oops=1} \
    kernel/keys/{root_maxkeys=1000000,root_maxbytes=25000000}; do
    file=$(mktemp -p /run)
    echo "${setting#*=}" >"$file"
    mount --bind "$file" "/proc/sys/${setting%=*}"
  done
  mount --make-rshared /
}

write_credentials() {
  local token
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kubernetes -keyout api.key -out api.crt \
    -addext subjectAltName=IP:$node_address,IP:10.96.0.1,DNS:kubernetes.default.svc
  token=$(openssl rand -hex 16)
  echo "$token,admin,1,system:masters" >tokens
  kubectl config set-cluster test --server https://$node_address:6443 --certificate-authority api.crt --embed-certs
  kubectl config set-credentials admin --token "$token"
  kubectl config set-context test --cluster test --user admin
  kubectl config use-context test
}

write_configuration() {
  rm -rf /etc/cni
  install -D /dev/stdin /etc/cni/net.d/pods.conflist <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [
  {"type": "bridge", "bridge": "cni0", "isDefaultGateway": true, "hairpinMode": true,
   "ipam": {"type": "host-local", "subnet": "10.244.0.0/24"}}]}
END
  cat >containerd.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:1"
restrict_oom_score_adj = true
disable_apparmor = true
cni.bin_dir = "/usr/lib/cni"
END
  cat >kubelet.yaml <<END
kind: KubeletConfiguration
apiVersion: kubelet.config.k8s.io/v1beta1
failSwapOn: false
oomScoreAdj: 0
protectKernelDefaults: true
clusterDNS: [$node_address]
clusterDomain: cluster.local
resolvConf: ""
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 1Mi}
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
END
  cat >Corefile <<END
cluster.local:53 {
  reload 2s
  kubernetes {
    kubeconfig $KUBECONFIG
  }
}
END
}

# The container that holds the namespaces of a pod.
import_pause_image() {
  local buildah=(buildah --root "$PWD/buildah" --storage-driver vfs) container
  container=$("${buildah[@]}" from scratch)
  "${buildah[@]}" copy "$container" /bin/busybox /sleep
  "${buildah[@]}" config --entrypoint '["/sleep", "2147483647"]' "$container"
  "${buildah[@]}" commit "$container" oci-archive:pause.tar:localhost/pause:1
  ctr -n k8s.io images import pause.tar
}

# add_volumes COUNT: the node has no provisioner, so claims bind to these directories.
add_volumes() {
  local number
  for number in $(seq "$1"); do
    mkdir -p "/var/lib/volumes/$number"
    cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: volume-$number}
spec:
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /var/lib/volumes/$number}
  nodeAffinity:
    required:
      nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]
END
  done | kubectl apply -f -
}
