# Built by eng/package.sh, which defines praetor_version and praetor_files: the tree that is installed.
Name: praetor
Version: %{praetor_version}
Release: 1
Summary: Service discovery, health checks and a key/value store that speak Consul's interfaces
License: Apache-2.0
Provides: consul = %{praetor_version}
Conflicts: consul
Requires: glibc, openssl-libs, shadow-utils
AutoReqProv: no

%global __os_install_post %{nil}
%global debug_package %{nil}
%global _build_id_links none

%description
Service registration and discovery over HTTP and DNS, health checks, and a key/value store with sessions and locks.
Tools, clients and configuration files made for Consul work unchanged.

%install
cp -a %{praetor_files}/. %{buildroot}/

%post
sh /usr/share/praetor/after-install.sh

%preun
sh /usr/share/praetor/before-remove.sh "$1"

%files
/usr/bin/consul
/usr/bin/praetor
/usr/lib/systemd/system/consul.service
/usr/lib/systemd/system/consul-gateway@.service
/usr/lib/systemd/system/consul-sidecar@.service
/usr/share/bash-completion/completions/consul
/usr/share/bash-completion/completions/praetor
/usr/share/doc/praetor
/usr/share/man/man1/*.1.gz
/usr/share/praetor
