#!/usr/bin/env bash
# Follows the guide to the change stream, and compares the events with those that the guide shows.
source "$(dirname "$0")/guides.bash"
machines agent=10.0.0.11
start agent -dev
eventually "the agent leads" leader agent

# The reader leaves curl running in one terminal. Here it runs in the background, and writes the stream to a file.
in_background='/^curl/s/$/ >stream 2>curl.log \& echo $! >curl.pid/'
stream=$work/files/stream
# has_events PHRASE FIRST: compares the events from number FIRST on with the block that has the phrase. Heartbeats do not count.
has_events() {
  awk -v RS= -v first="$2" '!/^event: heartbeat/ && ++number >= first' "$stream" >"$work/events"
  shown "$1" "$work/events" 's/^id: .*/id: ...-...-.../; s/"Index":[0-9]+/"Index":.../'
}

guide docs/howto/stream-changes.md
follow agent 'kv put shop/color' "$in_background"
wait_seconds=15
eventually "the stream begins with the state" has_events 'event: reset' 1
follow agent 'kv delete'
eventually "the stream prints only the deletion" has_events 'event: change' 4
eventually "an idle stream prints a heartbeat" grep -q '^event: heartbeat' "$stream"

at agent kill "$(cat "$work/files/curl.pid")"
last_id=$(sed -n 's/^id: //p' "$stream" | tail -n 1)
rm "$stream"
follow agent Last-Event-ID "s/Last-Event-ID: [0-9a-f-]*/Last-Event-ID: $last_id/; $in_background"
eventually "the resumed stream has the new key" grep -q '"Key":"shop/size"' "$stream"
output '^event: change data: .*"Key":"shop/size"' awk -v RS= 'NR == 1 { $1 = $1; print }' "$stream"
followed
