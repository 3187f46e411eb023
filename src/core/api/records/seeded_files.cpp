// SPDX-License-Identifier: Apache-2.0
#include "api/records/seeded_files.hpp"

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/problems.hpp"
#include "api/records/attached_files.hpp"
#include "base/bencode.hpp"
#include "base/torrent.hpp"
#include "chain/archive.hpp"

namespace api {

using base::Json;

Outcome list_torrents(const NodeRequest& request) {
    constexpr std::string_view kEnding = ".v1.torrent";
    Json::Array torrents;
    for (const auto& [name, text] : *request.info.torrent_files)
        if (name.ends_with(kEnding))
            torrents.push_back(Json::object(
                {{"v1", name}, {"v2", name.substr(0, name.size() - kEnding.size()) + ".torrent"}}));
    return json_response(Json::object({{"torrents", std::move(torrents)}}));
}

Outcome get_torrent(const NodeRequest& request) {
    const auto file = request.info.torrent_files->find(request.path.at("file"));
    if (file == request.info.torrent_files->end())
        return not_found("This node has no such torrent.");
    auto text = base::with_announce(*file->second, "http://" + request.http.host + "/announce");
    if (!text) return problem(500, "Internal Server Error");
    if (request.info.tls.web_seeds && request.http.tls) {
        auto members = *base::parse_bencode(*text)->dict();
        // Clients append the name.  With the URL of the file, libtorrent 2.0 would append it too.
        members.emplace("url-list", "https://" + request.http.host + "/v1/files/");
        *text = base::write_bencode(members);
    }
    return Response{200, "application/x-bittorrent", *text, {}};
}

Outcome get_seeded_file(const NodeRequest& request) {
    if (auto attached = get_attached_file(request)) return std::move(*attached);
    const auto& name = request.path.at("file");
    const auto stem = name.substr(0, name.find('.'));
    const bool is_encrypted = stem.size() == 32;
    if (name != stem + (is_encrypted ? ".bin" : ".txt") ||
        !request.info.torrent_files->contains(stem + ".torrent"))
        return not_found("This node seeds no such file.");
    return SeededFile{name};
}

Outcome export_blocks(const NodeRequest& request) {
    const auto json = base::parse_json(request.http.body);
    const bool complete = json && base::has_members(*json, {"from", "to"});
    const auto* from = complete ? json->find("from")->integer() : nullptr;
    const auto* to = complete ? json->find("to")->integer() : nullptr;
    if (from == nullptr || to == nullptr)
        return bad_request(R"(The body must be {"from":HEIGHT,"to":HEIGHT}.)");
    if (*from >= 0 && *from < request.view.tip->first_height().value)
        throw chain::BeforeSnapshot{base::Height{*from}};
    return Command{ExportBlocks{{*from}, {*to}}};
}

}  // namespace api
