# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
# The image and the archive both take files of this machine's packages along, and the licences require their notices.

# list_libraries PROGRAM…: prints the path of the loader, and of each library that the programs load.
list_libraries() {
    local listing
    listing=$(env -u LD_LIBRARY_PATH -u LD_PRELOAD ldd "$@") || return
    if grep 'not found' <<<"$listing" >&2; then return 3; fi
    grep -o '/[^ ]* (' <<<"$listing" | tr -d ' (' | sort -u
}

# list_packages FILE…: prints the packages that the files belong to.  Fails if one belongs to none.
list_packages() {
    local file owners package paths=() found=()
    for file in $(realpath "$@"); do paths+=("$file" "${file#/usr}"); done
    # dpkg knows a file either with /usr or without it, so half of the searches fail.  The loop requires a result.
    owners=$(dpkg-query --search "${paths[@]}" 2>/dev/null | grep -v '^diversion' || true)
    for file in $(realpath "$@"); do
        package=$(awk -v file="$file" '$NF == file || "/usr" $NF == file {sub(/[:,].*/, ""); print; exit}' <<<"$owners")
        found+=("${package:?$file belongs to no package}")
    done
    printf '%s\n' "${found[@]}" | sort -u
}

# copy_notice PACKAGE SHARE: copies the copyright notice and the licences of the package to a folder like /usr/share.
copy_notice() {
    install -D -m 644 "/usr/share/doc/$1/copyright" "$2/doc/$1/copyright"
}
