#!/usr/bin/env bash
# Runs every sh block of the pages below in order, in one shell on a host of its own. Each command must succeed, and a text block that
# follows an sh block must equal what that block printed. A new block needs no change here. Arguments replace the list of pages.
source "$(dirname "$0")/guides.bash"
pages=("$@")
[ $# -gt 0 ] || pages=(
  docs/get-started/{service-discovery,secure-cluster,service-mesh}.md
  docs/howto/{register-services-and-checks,use-the-kv-store-and-watches,use-locks-and-elect-a-leader,use-prepared-queries}.md
)
addresses=()
for index in "${!pages[@]}"; do addresses+=("h$index=10.0.0.$((11 + index))"); done
machines "${addresses[@]}"

for index in "${!pages[@]}"; do
  page=${pages[index]} run=$work/run$index number=0 previous=
  mkdir -p "$run/files"
  echo "cd $run/files" >"$run/script"
  while read -r found; do
    text=$(tr '\r' '\n' <<<"${found#* }")
    if [ "${found%% *}" = sh ]; then
      number=$((number + 1))
      # The log has the commands, so that a failure shows the block in which it happened.
      printf 'printf "%%s\\n" %q >>%s\n{\n%s\n} >%s 2>&1\n' "$text" "$work/h$index.log" "$text" "$run/$number.actual" >>"$run/script"
    elif [ "$previous ${found%% *}" = "sh text" ]; then
      echo "$text" >"$run/$number.expected"
    fi
    previous=${found%% *}
  done < <(blocks "$page")

  if ! at "h$index" timeout 180 bash -eo pipefail "$run/script" </dev/null; then
    echo "A command of $page failed, in the last block of h$index.log. That block printed:"
    cat "$(printf '%s\n' "$run"/*.actual | sort -V | tail -n 1)"
    exit 1
  fi
  : >"$work/h$index.log"
  for expected in "$run"/*.expected; do
    [ -e "$expected" ] || { echo "$page shows no output that could be checked."; exit 1; }
    matches "$expected" "${expected%.*}.actual" && continue
    echo "$page shows other output (<) than its sh block number $(basename "$expected" .expected) prints (>):"
    diff "$expected" "${expected%.*}.actual"
    exit 1
  done
  echo "ok: the $number blocks of $page"
done
