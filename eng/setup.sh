#!/usr/bin/env bash
# Installs what stages of the tests need beside the .NET SDK: Debian packages, which takes root or sudo, npm packages, and programs of conda-forge.
#
#   eng/setup.sh GROUP...    native, go, clients, template-partners, deploy, packages, containers, image, kubernetes, web-ui, other-tools, consul, mesh, s3, firewalls, clocks, xds, fuzz
set -euo pipefail
# Stages run beside each other, and only one of them can install at a time.
[ -n "${PRAETOR_SETUP_LOCKED:-}" ] || PRAETOR_SETUP_LOCKED=1 exec flock --close "$0" "$0" "$@"
cd "$(dirname "$0")/.."

missing=()
folders=()
programs=()
need() { command -v "$1" >/dev/null 2>&1 || [ -e "$1" ] || missing+=("$2"); }
# Also after the lock file has changed: other versions would build another ui/dist.
need_npm() { [ ! "$1/package-lock.json" -nt "$1/node_modules/.package-lock.json" ] || folders+=("$1"); }

need python3 python3
need curl curl
need jq jq
need ip iproute2
for group in "${@:?usage: eng/setup.sh GROUP...}"; do
  case "$group" in
  native)
    need gcc gcc
    need /usr/include/zlib.h zlib1g-dev
    ;;
  go)
    need /usr/lib/go-1.19/bin/go golang-1.19-go
    for library in raft serf memberlist yamux net-rpc-msgpackrpc go-msgpack go-bexpr; do
      need "/usr/share/doc/golang-github-hashicorp-$library-dev" "golang-github-hashicorp-$library-dev"
    done
    need /usr/share/doc/golang-google-grpc-dev golang-google-grpc-dev
    ;;
  clients)
    need dig bind9-dnsutils
    need openssl openssl
    need age age
    need unbound unbound
    need dnsmasq dnsmasq-base
    need strace strace
    need wrk wrk
    need serf serf
    need promtool prometheus
    need victoria-metrics victoria-metrics
    need haproxy haproxy
    need nginx nginx-light
    need patroni patroni
    need /usr/share/doc/postgresql postgresql
    need /usr/lib/python3/dist-packages/consul python3-consul
    need script bsdutils
    need_npm tests/end-to-end/Praetor.EndToEnd
    # The OpenID provider of the web UI's tests.
    need victoria-metrics victoria-metrics
    need_npm ui
    ;;
  deploy)
    need shellcheck shellcheck
    need systemd-analyze systemd
    need promtool prometheus
    # It only recommends the Docker daemon, which is therefore not installed.
    need docker-compose docker-compose
    need_npm tests/end-to-end/Praetor.EndToEnd
    ;;
  template-partners)
    need nginx nginx-light
    need haproxy haproxy
    need openssl openssl
    need strace strace
    programs+=(vault nomad)
    ;;
  packages) need rpmbuild rpm ;;
  systemd)
    need systemd-nspawn systemd-container
    need mmdebstrap mmdebstrap
    need pgrep procps
    ;;
  release)
    need aarch64-linux-gnu-gcc gcc-aarch64-linux-gnu
    need /usr/share/doc/libc6-dev-arm64-cross libc6-dev-arm64-cross
    need zip zip
    programs+=(kubernetes-helm syft cosign)
    ;;
  release-checks)
    need qemu-aarch64-static qemu-user-static
    need dig bind9-dnsutils
    need file file
    need readelf binutils
    need skopeo skopeo
    need unzip unzip
    ;;
  pytest) programs+=("pytest=9.1.1 pytest-xdist=3.8.0 pytest-timeout=2.4.0 pytest-forked=1.6.0 h2=4.4.1 python=3.11") ;;
  format)
    need shellcheck shellcheck
    programs+=(ruff=0.16.9)
    ;;
  types) programs+=("mypy=2.3.0 python=3.11") ;;
  workflows) programs+=(actionlint) ;;
  other-tools) programs+=(vault nomad terraform terraform-provider-consul traefik) ;;
  mesh)
    need openssl openssl
    programs+=(consul vault traefik)
    ;;
  traffic)
    need openssl openssl
    need nft nftables
    need iptables iptables
    need gcc gcc
    need /usr/include/pthread.h libc6-dev
    ;;
  proxy-partners)
    need h2load nghttp2-client
    need faketime faketime
    need nginx nginx-light
    need curl curl
    need gunicorn gunicorn
    need ab apache2-utils
    need redis-server redis-server
    need chromium chromium
    need javac default-jdk-headless
    need /usr/share/java/tomcat10-embed-core.jar libtomcat10-embed-java
    need /usr/share/java/tomcat10-annotations-api.jar libtomcat10-java
    need /usr/lib/python3/dist-packages/grpc python3-grpcio
    programs+=(consul traefik grpcurl)
    dashboard=artifacts/programs/aspire-dashboard
    ;;
  consul) programs+=(consul) ;;
  vault) programs+=(vault) ;;
  xds) need xz xz-utils ;;
  fuzz) need afl-fuzz afl++ ;;
  clocks) need faketime faketime ;;
  s3) programs+=(seaweedfs) ;;
  firewalls)
    need nft nftables
    need iptables iptables
    need /usr/lib/cni/bridge containernetworking-plugins
    ;;
  containers)
    need dockerd docker.io
    need docker-compose docker-compose
    need iptables iptables
    need /usr/share/doc/busybox-static busybox-static
    need mmdebstrap mmdebstrap
    need podman podman
    ;;
  image)
    need buildah buildah
    need mmdebstrap mmdebstrap
    need /usr/lib/binfmt.d/qemu-aarch64.conf qemu-user-static
    ;;
  kubernetes)
    need containerd containerd
    need /usr/lib/cni/bridge containernetworking-plugins
    need /usr/share/doc/busybox-static busybox-static
    need iptables iptables
    need conntrack conntrack
    need openssl openssl
    # Later kubelets do not start with version 1 of control groups, or with Debian 12's containerd.
    programs+=(kubernetes-{server,node,client}"=1.34" kubernetes-helm etcd coredns)
    ;;
  web-ui)
    need chromium chromium
    need /usr/share/doc/fonts-inter fonts-inter
    need /usr/share/doc/fonts-wqy-microhei fonts-wqy-microhei
    need nginx nginx-light
    need dig bind9-dnsutils
    need_npm ui
    ;;
  *)
    echo "eng/setup.sh: there is no group '$group'" >&2
    exit 2
    ;;
  esac
done

if [ "${#missing[@]}" -gt 0 ]; then
  echo "Installing with apt-get: ${missing[*]}"
  sudo=""
  [ "$(id -u)" -eq 0 ] || sudo=sudo
  # The tests start these programs themselves. Debian's packages would also start them, as services on their usual ports.
  policy=/usr/sbin/policy-rc.d
  if [ ! -e "$policy" ]; then
    trap '$sudo rm "$policy"' EXIT
    printf '#!/bin/sh\nexit 101\n' | $sudo install -m 755 /dev/stdin "$policy"
  fi
  $sudo apt-get update -qq
  DEBIAN_FRONTEND=noninteractive $sudo apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
fi

for folder in "${folders[@]}"; do
  echo "Installing the npm packages of $folder"
  npm ci --prefix "$folder" --loglevel error --no-audit --no-fund
done

# Each item lists the packages of one environment, which is named after the first package.
for program in "${programs[@]}"; do
  read -ra packages <<<"$program"
  name=${program%%=*}
  [ ! -d "artifacts/programs/$name/conda-meta" ] || continue
  echo "Installing $name of conda-forge into artifacts/programs, with micromamba"
  micromamba create -q -y -p "$PWD/artifacts/programs/$name" -c conda-forge "${packages[@]}" >/dev/null
done

if [ -n "${dashboard:-}" ] && [ ! -d "$dashboard/bin" ]; then
  echo "Installing the Aspire dashboard of NuGet into $dashboard"
  package=aspire.dashboard.sdk.linux-x64 version=13.6.5
  dotnet restore eng/Download.proj -p:DownloadName="$package" -p:DownloadVersion="$version" --packages "$dashboard" -v quiet
  chmod +x "$dashboard/$package/$version/tools/Aspire.Dashboard"
  ln -s "$package/$version/tools" "$dashboard/bin"
fi
