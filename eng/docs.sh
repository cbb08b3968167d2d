#!/usr/bin/env bash
# Builds the documentation site into artifacts/site. It needs Node.js 26. A broken link or anchor fails the build.
set -euo pipefail
cd "$(dirname "$0")/../site"
if [ package-lock.json -nt node_modules/.package-lock.json ]; then npm ci --loglevel error --no-audit --no-fund; fi
npm run --silent build
echo "The site is in artifacts/site. To view it, run: python3 -m http.server -b 127.0.0.1 -d artifacts/site"
