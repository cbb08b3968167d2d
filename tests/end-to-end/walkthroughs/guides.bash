# shellcheck shell=bash
# Sourced by the walk-throughs that take their commands out of a guide, so that guide and test cannot differ. The hosts of lib.sh become
# machines: each has its own processes and its own copy of the system's directories, and `systemctl` there is
# systemctl.py.
# shellcheck source=../walkthroughs/lib.sh # This path also works for the scripts in other directories.
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
unset CONSUL_HTTP_TOKEN
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
ln -s "$root/tests/end-to-end/walkthroughs/systemctl.py" "$work/bin/systemctl"
# The working directory of all machines, so that "copy the file to each machine" needs no command.
mkdir "$work/files"
cp -r "$root/deploy" "$work/files/"
ln -s "$binary" "$work/files/praetor"
touch "$work/followed"

# machines NAME=ADDRESS ...: makes the machines. Their processes end with the test. Each gets its own copy of the directories in
# own_directories too.
machines() {
  hosts "$@"
  local host
  for host in "${@%%=*}"; do
    mkdir "$work/$host"
    touch "$work/$host.log"
    on "$host" unshare --mount --pid --kill-child --mount-proc bash -ec '
      mount -t tmpfs tmpfs "$0"
      for directory in /etc /opt /usr/bin /var/lib /var/log $1; do
        mkdir -p "$0/upper$directory" "$0/work$directory"
        mount -t overlay overlay -o "lowerdir=$directory,upperdir=$0/upper$directory,workdir=$0/work$directory" "$directory"
      done
      mount -t tmpfs tmpfs /run
      touch "$0.ready"
      sleep infinity & wait' "$work/$host" "${own_directories:-}" &
    started+=($!)
    echo $! >"$work/$host.machine"
    disown # or bash reports the kill at the end
    echo "export SERVICE_LOG=$work/$host.log HOME=$work/$host PWD=$work/files" >"$work/$host.shell"
    eventually "the machine $host is there" test -e "$work/$host.ready"
  done
}

# at HOST COMMAND...: runs a command in the shell of a machine, which keeps its variables and its directory from call to
# call.
at() {
  local spaces
  spaces=/proc/$(cat "$work/$1.machine")/ns
  nsenter --mount="$spaces/mnt" --net="$spaces/net" --uts="$spaces/uts" --pid="$spaces/pid_for_children" \
    bash -eo pipefail -c 'source "$0"; cd "$PWD"; set -a; "$@"; export -p >"$0"' "$work/$1.shell" "${@:2}"
}

# start_quietly COMMAND...: runs a command without output until the test ends.
start_quietly() {
  "$@" >/dev/null 2>&1 &
  started+=($!)
  disown
}

# guide PAGE: the page, from the repository's root, whose blocks the next calls take.
guide() { page=$1; }

# blocks PAGE: a line for each fenced block: its language, a space, and its text with \r between the lines.
blocks() {
  awk '/^ *```/ { if (open) print text; else { indent = index($0, "`"); text = substr($0, indent + 3) " " } open = !open; next }
       open { text = text substr($0, indent) "\r" }' "$root/$1"
}

# block PHRASE: the one block of the page that has this phrase. Identical blocks count as one block.
block() {
  local found
  found=$(blocks "$page" | grep -F -- "$1" | LC_ALL=C sort -u) || true
  if [ "$(grep -c . <<<"$found")" != 1 ]; then
    echo "$page must have one block with: $1" >&2
    return 1
  fi
  echo "$found" | tee -a "$work/followed"
}

# follow HOSTS PHRASE [SED]: on each of the hosts, does what the block with the phrase says. It runs a block of commands, and writes any
# other block to the file that a comment in its first line names. SED changes what the reader has to change; HOST in it is the host's name.
follow() {
  local found text host change=${3:-}
  found=$(block "$2") || return
  for host in $1; do
    text=$(tr '\r' '\n' <<<"${found#* }" | sed "${change//HOST/$host}")
    if [ "${found%% *}" = sh ]; then
      at "$host" eval "$text" || return
    else
      at "$host" install -D -m 0644 /dev/stdin "$(sed -n '1s/^# //p' <<<"$text")" <<<"$text" || return
    fi
  done
}

# follow_in GUIDE HOSTS PHRASE [SED]: follows a block of another guide in docs/howto, to which the page links.
follow_in() {
  local page=docs/howto/$1.md
  follow "${@:2}"
}

# not_run PHRASE: excuses a block. The page or the caller says why.
not_run() { block "$1" >/dev/null; }

# followed: fails if the page has a block of commands that was neither followed nor excused.
followed() {
  if blocks "$page" | grep '^sh ' | grep -vxFf "$work/followed"; then
    echo "No test runs these commands of $page."
    return 1
  fi
  echo "ok: the commands of $page"
}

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

# shown PHRASE FILE [SED]: fails unless the file matches the output that the page shows in the block with the phrase. SED replaces
# other values that differ between runs with "...".
shown() {
  local found
  found=$(block "$1") || return
  tr '\r' '\n' <<<"${found#* }" | sed -E "${3:-}" >"$work/shown"
  matches "$work/shown" "$2" && return
  echo "$page shows other output (<) than the command prints (>):"
  diff "$work/shown" "$2"
  return 1
}

fails() { ! "$@"; }
