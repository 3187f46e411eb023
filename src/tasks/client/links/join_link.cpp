// SPDX-License-Identifier: Apache-2.0
#include "client/links/join_link.hpp"

#include "base/bencode.hpp"
#include "base/torrent.hpp"
#include "client/errors.hpp"
#include "client/links/pasted_link.hpp"
#include "client/user_files.hpp"
#include "http/http_client.hpp"
#include "text/saved_text.hpp"

namespace client {

namespace {

std::string download_torrent(const std::string& url) {
    // The file decides which network is joined, so an unknown certificate is not enough.
    auto reply =
        http::http_request("GET", url, {}, http::kHttpTimeoutSeconds, http::FirstUse::refuse);
    if (reply.status != 200)
        throw RefusedError{url + " answered with HTTP status " + std::to_string(reply.status) +
                           " instead of a .torrent file. Check the address."};
    return std::move(reply.body);
}

wire::Magnet read_magnet(std::string_view bytes, std::vector<std::string>& trackers) {
    const auto magnet = parse_pasted_magnet(bytes);
    if (!magnet) throw RefusedError{magnet.error()};
    trackers.insert(trackers.end(), magnet->trackers.begin(), magnet->trackers.end());
    return *magnet;
}

}  // namespace

wire::Magnet read_join_link(const std::string& link, std::vector<std::string>& trackers) {
    if (text::trim_blanks(link).empty())
        throw UsageError{"The link is empty. If another command should have printed it, check that "
                         "its node is running."};
    const auto url = text::unwrap_link(link);
    const bool remote = url.starts_with("http://") || url.starts_with("https://");
    if (link.starts_with("magnet:") || (contains_magnet(link) && !names_input(link)))
        return read_magnet(link, trackers);
    const std::string text = remote ? download_torrent(url) : read_bytes(link, text::kTorrentLimit);
    const auto torrent = base::read_torrent(text);
    if (!torrent && !remote && contains_magnet(text)) return read_magnet(text, trackers);
    if (!torrent || !torrent->v2)
        throw RefusedError{
            base::Refusal{base::Fault::bad_torrent, link + " is not a BitTorrent v2 file"}};
    const auto fields = base::parse_bencode(text);
    if (const auto* announce = fields->find("announce"); announce && announce->bytes())
        trackers.push_back(*announce->bytes());
    return {*torrent->v2, {}, {}, {}};
}

}  // namespace client
