// SPDX-License-Identifier: Apache-2.0
#include "client/join_link.hpp"

#include "base/bencode.hpp"
#include "base/torrent.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "http/http_client.hpp"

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

}  // namespace

wire::Magnet read_join_link(const std::string& link, std::vector<std::string>& trackers) {
    if (link.empty())
        throw UsageError{"The link is empty. If another command should have printed it, check that "
                         "its node is running."};
    if (link.starts_with("magnet:")) {
        const auto magnet = wire::parse_magnet(link);
        if (!magnet)
            throw RefusedError{
                std::string{RefusedError{base::Refusal{magnet.fault()}}.what()} +
                ". The link may be incomplete. Copy the whole link, and put it in quotes."};
        trackers.insert(trackers.end(), magnet->trackers.begin(), magnet->trackers.end());
        return *magnet;
    }
    const bool remote = link.starts_with("http://") || link.starts_with("https://");
    const std::string text = remote ? download_torrent(link) : read_text(link);
    const auto torrent = base::read_torrent(text);
    if (!torrent || !torrent->v2)
        throw RefusedError{
            base::Refusal{base::Fault::bad_torrent, link + " is not a BitTorrent v2 file"}};
    const auto fields = base::parse_bencode(text);
    if (const auto* announce = fields->find("announce"); announce && announce->bytes())
        trackers.push_back(*announce->bytes());
    return {*torrent->v2, {}, {}, {}};
}

}  // namespace client
