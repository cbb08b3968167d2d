#!/usr/bin/env bash
# Prints Praetor's version, which is stated only in Directory.Build.props.
sed -n 's:.*<ReleaseVersion>\(.*\)</ReleaseVersion>.*:\1:p' "$(dirname "$0")/../Directory.Build.props"
