# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
# The program, the image and the archive take files of this machine's packages along.  These functions find and describe
# those packages.

# list_libraries PROGRAM…: prints the path of the loader, and of each library that the programs load.  The loader's cache
# could name libraries that are not Debian's.
list_libraries() {
    local listed listing
    listing=$(for listed; do
        env -u LD_LIBRARY_PATH -u LD_PRELOAD /usr/bin/ld.so --inhibit-cache --list "$listed" || exit 3
    done) || return
    # The loader names itself by the path with which it was started.
    sed -n 's| => /usr/bin/ld.so (| (|; s|^[^/]*\(/.*\) (0x.*|\1|p' <<<"$listing" | sort -u
}

# list_debian_libraries PROGRAM…: leaves out the libraries that a program brings along.
list_debian_libraries() {
    list_libraries "$@" | grep -E '^(/usr)?/lib(64)?/'
}

# list_owners FILE…: prints the package of each file, in their order.  Fails if one belongs to none.
list_owners() {
    local paths
    readarray -t paths < <(realpath -m "$@")
    # dpkg knows a file either with /usr or without it, so half of the searches fail.  awk requires a result.
    { dpkg-query --search "${paths[@]}" "${paths[@]#/usr}" 2>/dev/null || true; } | awk '
        /^(local )?diversion/ {next}
        !is_asked {file = $NF; sub(/[:,].*/, ""); owner[file] = owner["/usr" file] = $0; next}
        $0 in owner {print owner[$0]; next}
        {print $0 " belongs to no package." >"/dev/stderr"; exit 3}' - is_asked=1 <(printf '%s\n' "${paths[@]}")
}

# list_packages FILE…: prints each of the packages of the files once.
list_packages() {
    list_owners "$@" | sort -u
}

# query_package PACKAGE FIELD…: prints these fields of an installed package in one line.
query_package() {
    local format
    # shellcheck disable=SC2016  # dpkg-query replaces these fields
    format=$(printf '${%s} ' "${@:2}")
    dpkg-query --show --showformat "${format% }\n" "$1:$(dpkg --print-architecture)" 2>/dev/null ||
        dpkg-query --show --showformat "${format% }\n" "$1:all"
}

# copy_notice PACKAGE SHARE: copies the copyright notice and the licences of the package to a folder like /usr/share.
copy_notice() {
    install -D -m 644 "/usr/share/doc/$1/copyright" "$2/doc/$1/copyright"
}

# copy_time_zones SHARE: copies the files that src/platform/zones reads to a folder like /usr/share.
copy_time_zones() {
    local name
    for name in tzdata.zi $(awk '$1 == "Z" && $2 ~ "/" {print $2}' /usr/share/zoneinfo/tzdata.zi); do
        install -D -m 644 "/usr/share/zoneinfo/$name" "$1/zoneinfo/$name"
    done
}

# name_package DEB: prints a name such as jotchain_0.8.0_debian-12_amd64.deb.  A package needs the libraries of the
# system on which it was built.
name_package() {
    local system
    system=$(dpkg-deb --fsys-tarfile "$1" | tar -xO ./usr/share/doc/jotchain/BUILT_WITH.txt | sed -n 's/^system //p') &&
        echo "jotchain_$(dpkg-deb --field "$1" Version)_${system/ /_}.deb"
}

# find_licence SOURCE NOTICE: prints the main licence of a source package, or nothing if its notice does not name one.
find_licence() {
    awk -v source="$1" 'NR == FNR {if ($1 == source) {print substr($0, length($1) + 2); exit}; next}
        /^Files:/ {if (NF == 1) getline; else $1 = ""; is_main = /^ +[*]( |$)/}
        is_main && sub(/^License: */, "") {print; exit}' "$(dirname "${BASH_SOURCE[0]}")/licences.txt" "$2"
}

# print_entry PART NAME VERSION LICENCE PURL: begins an entry of a list such as BUNDLED.txt.  The caller may add fields.
# sbom/cyclonedx.mjs makes the SBOM from these entries.
print_entry() {
    printf '%s\n' "" "Name: $2" "Version: $3" "Part of: $1" "Licence: ${4:-see the notice}" "Purl: ${5//+/%2B}"
}

# describe_source PART SOURCE VERSION NOTICE [NAME QUALIFIERS]: prints the entry for a source package of Debian, or for
# the package NAME that was built from it.  The purl always names the source package, as Debian's advisories do.
describe_source() {
    print_entry "$1" "${5:-$2}" "$3" "$(find_licence "$2" "$4")" "pkg:deb/debian/$2@$3?arch=source${6:+&$6}"
    echo "Sources: https://snapshot.debian.org/package/$2/$3/"
}

# describe_package PART PACKAGE: prints the entry for a package of this machine.
describe_package() {
    local fields version architecture source source_version
    fields=$(query_package "$2" Version Architecture source:Package source:Version)
    read -r version architecture source source_version <<<"$fields"
    describe_source "$1" "$source" "$source_version" "/usr/share/doc/$2/copyright" "$2" \
        "binary=$2_${version}_$architecture&distro=$(name_system)"
}

# name_gcc LIBRARY: prints the build of GCC that has made this library, such as "(GCC) 16.2.0".
name_gcc() {
    readelf --string-dump=.comment "$1" | sed -n 's/.* GCC: //p' | sed -n 1p
}

# describe_standard_library PART LIBRARY: prints the entry for the libstdc++ of cmake/standard_library.cmake.
describe_standard_library() {
    local version
    version=$(name_gcc "$2" | awk '{print $NF}')
    print_entry "$1" libstdc++ "$version" "GPL-3+ with the GCC Runtime Library Exception" "pkg:generic/gcc@$version"
    echo "Sources: https://ftp.gnu.org/gnu/gcc/gcc-$version/"
}

# name_system: prints a name such as debian-12.
name_system() (
    # shellcheck source=/dev/null
    source /etc/os-release
    echo "$ID-${VERSION_ID:-unstable}"
)
