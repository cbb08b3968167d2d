# shellcheck shell=bash
# Sourced by the tests of this directory. A failed check does not end the test, so that one run shows all failures.
passed=0
failed=0

# check WHAT COMMAND...: prints the command's output only if the command fails.
check() {
  local text
  if text=$("${@:2}" 2>&1); then
    passed=$((passed + 1))
    echo "ok: $1"
  else
    failed=$((failed + 1))
    echo "FAILED: $1"$'\n'"$text"
  fi
}

report() {
  echo "$passed passed, $failed failed"
  exit $((failed > 0))
}
