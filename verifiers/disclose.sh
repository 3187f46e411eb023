#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# bash disclose.sh PROOF FACTS: prints the private values that a proof discloses, and fails at one that does not belong
# to its records.  FACTS is a file with the output of verify_proof.py.  The script needs jq and openssl.
set -euf -o pipefail

# The disclosures follow the token, each after a tilde (RFC 9901).  A record has the digest of each.
for disclosure in $(cut -s -d'~' -f2- "$1" | tr '~' ' '); do
    digest=$(printf %s "$disclosure" | openssl sha256 -binary | base64 | tr '+/' '-_' | tr -d =)
    tail -n +2 "$2" | jq -acs --arg digest "$digest" --arg text "$disclosure" '
        ($text | gsub("-"; "+") | gsub("_"; "/") | @base64d | fromjson) as [$salt, $value]
        | [.[] | {collection, key, member: paths(. == [{"...": $digest}])[1:], value: $value}]
        | if length == 1 then .[0] else error("refused: the digest must occur exactly once") end'
done
