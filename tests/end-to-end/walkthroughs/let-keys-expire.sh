#!/usr/bin/env bash
# Follows the guide to keys with a TTL. Each of its three ways to write a key must give the key a TTL of 30 seconds.
source "$(dirname "$0")/guides.bash"
machines agent=10.0.0.11
start agent -dev
eventually "the agent leads" leader agent

# write_with_ttl PHRASE [SED]: follows a block that writes the key, and checks the key's fields and its expiry time.
write_with_ttl() {
  local before after written
  at agent praetor kv delete deploy/frozen
  before=$(date +%s)
  follow agent "$@"
  after=$(date +%s)
  follow agent 'kv get -detailed' >"$work/key"
  shown ExpiresAt "$work/key" 's/^(\w+Index +)[1-9][0-9]*/\1.../; s/^(ExpiresAt +).*Z$/\1...Z/'
  written=$(($(date -d "$(awk '$1 == "ExpiresAt" { print $2 }' "$work/key")" +%s) - 30))
  if ((written < before || written > after)); then
    echo "The key must expire 30 seconds after the write, but expires after about $((written + 30 - before)) seconds."
    return 1
  fi
  echo "ok: the key expires 30 seconds after the write"
}

guide docs/howto/let-keys-expire.md
write_with_ttl 'kv put'
# Both requests of this block write the same key. They run separately, so that the second cannot hide a mistake in the first.
write_with_ttl /v1/txn 1d
write_with_ttl /v1/txn 2d

follow agent 'kv put' 's/ -ttl=30s//'
count 0 ExpiresAt follow agent 'kv get -detailed'
echo "ok: a write without a TTL removes the TTL"
follow agent 'kv put' 's/30s/1s/'
eventually "the leader deletes the key" count 0 deploy/frozen at agent praetor kv get -recurse
followed
