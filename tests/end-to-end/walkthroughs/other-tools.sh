#!/usr/bin/env bash
# docs/howto/use-with-other-tools.md, with its own commands. `eng/setup.sh other-tools` installs the tools.
source "$(dirname "$0")/guides.bash"
for tool in vault nomad terraform traefik; do PATH=$PATH:$root/artifacts/programs/$tool/bin; done
# Nomad does not start where this is set.
unset AWS_CA_BUNDLE
machines laptop=10.0.0.11
at laptop export TMPDIR=/run
start laptop -dev
eventually "the agent runs" at laptop consul kv put ready 1
passing() { output '^[0-9]' at laptop dig +short @127.0.0.1 -p 8600 "$1.service.consul"; }

guide docs/howto/use-with-other-tools.md
follow laptop '# vault.hcl'
follow laptop 'vault server'
eventually "the active Vault is in DNS" passing active.vault
eventually "its data is in the store" output vault/core/ at laptop consul kv get -keys vault/

follow laptop '# main.tf'
follow laptop 'terraform init'
eventually "Terraform's state is in the store" output '"hello"' at laptop consul kv get terraform/demo

follow laptop 'nomad agent'
ln -s files/nomad.log "$work/nomad.log"
eventually "Nomad has a node" output ready at laptop nomad node status
eventually "Nomad registers itself" passing nomad
follow laptop '# web.nomad.hcl'
follow laptop 'nomad job run'
eventually "the job's service is in DNS" passing web

follow laptop 'traefik --'
eventually "Traefik reaches the job" output 'Directory listing' follow laptop 'Host: web'
followed
