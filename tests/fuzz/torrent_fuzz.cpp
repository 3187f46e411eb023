// SPDX-License-Identifier: Apache-2.0
// base/torrent and base/bencode: the id of a torrent is the hash of the original bytes, and
// torrents that are made for a name and a content can be read.
#include <algorithm>
#include <string>

#include "base/bencode.hpp"
#include "base/json.hpp"
#include "base/torrent.hpp"
#include "fuzz.hpp"
#include "naive_bencode.hpp"

namespace {

bool leaves_its_folder(std::string_view name) {
    return name.empty() || name.size() > 255 || name == "." || name == ".." || name.contains('/') ||
           name.contains('\\') || name.contains('\0');
}

void check_read(std::string_view text) {
    const auto metadata = base::read_torrent(text);
    if (!metadata) return;
    CHECK(naive::Bencode{text}.is_canonical());
    const auto info = naive::Bencode::member(text, "info");
    CHECK(info.has_value());
    CHECK(metadata->v1.has_value() != metadata->v2.has_value());
    CHECK(metadata->v1 == (metadata->v1 ? std::optional{base::sha1(*info)} : std::nullopt));
    CHECK(metadata->v2 ==
          (metadata->v2 ? std::optional{base::TorrentId{base::sha256(*info)}} : std::nullopt));
    CHECK(metadata->length >= 1 && !leaves_its_folder(metadata->name) &&
          base::is_utf8(metadata->name));
    const auto announced = base::with_announce(text, "http://127.0.0.1:1/announce");
    CHECK(announced && naive::Bencode::member(*announced, "info") == info);
    const auto again = base::read_torrent(*announced);
    CHECK(again && again->name == metadata->name && again->length == metadata->length);
    CHECK(again->v1 == metadata->v1 && again->v2 == metadata->v2);
}

void check_write(std::string_view name, std::string_view content) {
    const auto v1 = base::torrent_v1(name, content);
    const auto v2 = base::torrent_v2(name, content);
    const auto read_v1 = base::read_torrent(v1.text);
    const auto read_v2 = base::read_torrent(v2.text);
    const bool good = !leaves_its_folder(name) && base::is_utf8(name);
    CHECK(read_v1.has_value() == good && read_v2.has_value() == good);
    if (!good) return;
    CHECK(read_v1->name == name && read_v2->name == name);
    CHECK(read_v1->length == static_cast<std::int64_t>(content.size()));
    CHECK(read_v2->length == read_v1->length);
    CHECK(read_v1->v1 == v1.id && read_v2->v2 == v2.id);
}

}  // namespace

FUZZ(input) {
    const auto value = base::parse_bencode(input);
    CHECK(value.has_value() == naive::Bencode{input}.is_canonical());
    if (value) CHECK(base::write_bencode(*value) == input);
    check_read(input);
    // Uses the first line as the name and the rest as the content.
    const auto end = std::min(input.find('\n'), input.size());
    if (end + 1 < input.size()) check_write(input.substr(0, end), input.substr(end + 1));
}
