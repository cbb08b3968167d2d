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

# stable FILE: the text without empty lines, and without what differs between runs: IDs, Raft indexes, the width of columns, and the
# line with which bash reports a killed job.
stable() {
  sed -E '/^$/d; /: line [0-9]+: +[0-9]+ Killed /d; s/\b[0-9a-f]{8}(-[0-9a-f-]{27})?\b/ID/g; s/((Create|Modify)Index":) ?[0-9]+/\1/g; s/\s+/ /g; s/ $//' "$1"
}

# matches EXPECTED ACTUAL: compares two files line by line. In the first file, "..." stands for any text within its line.
matches() {
  local patterns lines line
  mapfile -t patterns < <(stable "$1" | sed -E 's/[][\\.*+?(){}|^$]/\\&/g; s/(\\\.){3}/.*/g')
  mapfile -t lines < <(stable "$2")
  [ "${#patterns[@]}" = "${#lines[@]}" ] || return
  for line in "${!lines[@]}"; do [[ ${lines[line]} =~ ^${patterns[line]}$ ]] || return; done
}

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
