#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# bash verify_blocks.sh FILE: verifies a file of blocks that begins with block 0, with only jq and openssl.
#
# It checks each block's height, link to the previous block, proof of work and root of entries.  It checks each
# signature, also of tokens inside actions, with a key that the file has introduced before.  Then it prints the id of
# the network and that of the last block.  Compare both with ids that you trust.
#
# It does not execute transactions, so it knows no roles, revocations or replaced keys.  It accepts every key that has
# occurred in a wallet token, even in a failed transaction or an unapproved change.  It also does not check:
#
# - whether a block is final, has successors, states the required difficulty, or may be a follow-up block;
# - times, `work`, `segment` and the other four roots of a block;
# - what votes say, and `aud`, `seq` and `sub`;
# - sizes of tokens and keys, and unknown or duplicate members.
#
# It refuses a valid file in one case: a transaction has an invalid token in an action that nodes skip, because an
# earlier one has failed.
set -euf -o pipefail
export LC_ALL=C

file=${1-}
tmp=$(mktemp -d)
reason='unreadable token'   # why the file is refused if the script ends now
line=''                     # the number of the current line
height=-1
entries_left=0
signatures=0
network=''
previous=$(printf %064d 0)  # the id of the last block
follow_up=''                # the miner and the work that a follow-up block would have
declare -A first_seen       # the height at which each key was introduced
trap 'rm -r "$tmp"; [ -z "$reason" ] || echo "refused: $reason${line:+, line $line}" >&2' EXIT

refuse() {
    reason=$1
    exit 1
}

hash() { sha256sum | cut -c-64; }

encode() { basenc --base64url -w0 | tr -d =; }

decode() {
    local padded=$1===
    basenc --base64url -d <<<"${padded:0:(${#1} + 3) / 4 * 4}"
}

# merkle_root ENTRY…: prints the root of RFC 6962.
merkle_root() {
    local half=1
    while ((half * 2 < $#)); do half=$((half * 2)); done
    case $# in
        0) ;;
        1) printf '\0%s' "$1" ;;
        *) echo "01$(merkle_root "${@:1:half}")$(merkle_root "${@:half+1}")" | tr a-f A-F | basenc --base16 -d ;;
    esac | hash
}

# The next three functions work on one token.  check_tokens sets $token, its header $alg, $typ and $kid, and the
# $modulus of the key that it contains.

# add_key HEIGHT: saves the key in the token, whose thumbprint must be its kid.
add_key() {
    local thumbprint hex
    thumbprint=$(printf '{"e":"AQAB","kty":"RSA","n":"%s"}' "$modulus" | openssl sha256 -binary | encode)
    [ "$thumbprint" = "$kid" ] || refuse 'thumbprint of a key'
    hex=$(decode "$modulus" | basenc --base16 -w0)
    openssl asn1parse -noout -out "$tmp/$kid" -genconf <(printf 'asn1=SEQ:k\n[k]\nn=INT:0x%s\ne=INT:65537\n' "$hex")
    first_seen[$kid]=${first_seen[$kid]-$1}
}

# check_signature TYPES HEIGHT: the token has one of these types, and a key from below this height has signed it.
check_signature() {
    local signature=${token##*.}
    [[ $alg = RS256 && $typ =~ ^($1)\+jwt$ && ${first_seen[$kid]-$2} -lt $2 ]] || refuse "key of $1"
    decode "$signature" >"$tmp/signature" || refuse "signature of $1"
    [ "$(encode <"$tmp/signature")" = "$signature" ] || refuse "signature of $1"
    openssl sha256 -verify "$tmp/$kid" -signature "$tmp/signature" <(printf %s "${token%.*}") >"$tmp/log" 2>&1 ||
        refuse "signature of $1"
    signatures=$((signatures + 1))
}

check_block() {
    local form stated_height parent difficulty work root
    height=$((height + 1))
    ((height > 0)) || add_key -1
    check_signature block "$height"

    # Of `work`, only the last 14 digits fit into a number of the shell.
    form='^\{"height":([0-9]+),"prev_hash":"(\w{64})","iat":[0-9]+,"difficulty":([1-9][0-9]{0,15}),'
    form+='"work":"\w{18}([0-9a-f]{14})","entries":\{"count":(0|[1-9][0-9]{0,4}),"root":"(\w{64})"\},'
    [[ $(decode "$(cut -d. -f2 <<<"$token")") =~ $form ]] || refuse 'form of the block'
    read -r _ stated_height parent difficulty work entries_left root <<<"${BASH_REMATCH[*]}"
    [ "$stated_height $parent" = "$height $previous" ] || refuse 'height or link to the previous block'

    # A follow-up block has the miner of its parent, and adds 1 to `work`.  It needs only the difficulty 256.
    ((difficulty < 1 << 53)) || refuse 'proof of work'
    if [ "$kid $((16#$work))" = "$follow_up" ] && ((difficulty > 256)); then difficulty=256; fi
    check_work "$(printf %s "${token%.*}" | hash)" "$difficulty"
    [ "$(merkle_root "${lines[@]:line:entries_left}")" = "$root" ] || refuse 'root of entries'

    previous=$(printf %s "$token" | hash)
    network=${network:-$previous}
    follow_up="$kid $(((16#$work + 1) % 2 ** 56))"
}

# check_work HASH DIFFICULTY: their product is below 2^256.  It is computed byte by byte.
check_work() {
    local carry=0 at
    for ((at = 62; at >= 0; at -= 2)); do carry=$(((16#${1:at:2} * $2 + carry) >> 8)); done
    ((carry == 0)) || refuse 'proof of work'
}

# Prints a row for each line of the file, and for each token inside a transaction.
list_tokens() {
    jq -nrR '
        def part($index): split(".")[$index] | split("-") | join("+") | split("_") | join("/") | @base64d | fromjson;
        def row($place; key): [$place, (part(0) | .alg, .typ, .kid), (part(1) | key.jwk.n), .]
            | map(if type == "string" and test("\\A[A-Za-z0-9_.+-]+\\z") then . else "?" end) | join(" ");
        def inner:
            if .action == "register_wallet" or .action == "set_key" then .token | row("wallet"; .)
            elif .action == "register_function" then .token | row("function"; null)
            elif .action == "evidence" then .votes[] | row("vote"; null)
            elif .action == "propose_change" then .actions[] | inner
            else empty end;
        inputs | row("line"; .network.founder), (part(1).actions // [] | .[] | inner)' "$file"
}

check_tokens() {
    while read -r place alg typ kid modulus token; do
        case $place in
            line)
                line=$((line + 1))
                if ((entries_left-- > 0)); then check_signature 'transaction|vote' "$height"; else check_block; fi ;;
            wallet)
                add_key "$height"
                check_signature wallet $((height + 1)) ;;
            function) check_signature function "$height" ;;
            vote) check_signature vote $((height + 1)) ;;
        esac
    done <"$tmp/tokens"
    ((line == ${#lines[@]} && entries_left == 0)) || refuse 'missing entries'
    reason=''
}

if [ ! -s "$file" ] || [ -n "$(tail -c1 "$file")" ] || grep -avqxE '(\w|-)+(\.(\w|-)+){2}' "$file"; then
    refuse 'not a file of blocks'
fi
mapfile -t lines <"$file"
list_tokens >"$tmp/tokens" || exit 1
check_tokens
# After an error in an expansion, bash leaves check_tokens and goes on here.  $reason is not empty then.
[ -z "$reason" ] && echo "network $network, blocks 0 to $height, $signatures signatures, head $previous"
