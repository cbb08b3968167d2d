#!/usr/bin/env bash
# docs/howto/run-the-built-in-proxy.md, with its own commands.
source "$(dirname "$0")/guides.bash"
machines laptop=10.0.0.11
ln -s files/proxy.log "$work/proxy.log"

guide docs/howto/run-the-built-in-proxy.md
follow laptop 'agent -dev'
follow laptop '# services.hcl'
follow laptop 'services register' 's/until curl/timeout 60 sh -c "&/; s/sleep 0.5; done/&"/'
follow laptop 'intention create' 's/while curl/timeout 60 sh -c "&/; s/sleep 0.2; done/&"/'
follow laptop 'service-splitter'
eventually "most requests go to the first version" output '^ *1[6-9][0-9] version 1$' follow laptop 'uniq -c'
eventually "a tenth goes to the second" output '^ *[1-3][0-9] version 2$' follow laptop 'uniq -c'
eventually "no request fails" count 200 '^version [12]$' at laptop curl -s 'localhost:9191/?[1-200]'
eventually "the metrics count them" output 'source="web",destination="api",status="200"' follow laptop 'uniq -c'
followed
