// SPDX-License-Identifier: Apache-2.0
#include "attachments/downloads.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "attachments/file_keeper.hpp"
#include "attachments/file_problems.hpp"
#include "attachments/file_streams.hpp"
#include "attachments/picture_cleaner.hpp"
#include "base/percent.hpp"

namespace attachments {

namespace {

using Parts = FileKeeper::Parts;
using Rows = std::expected<std::vector<FileRow>, api::Response>;

/// A smaller file is checked before its answer begins, so the client learns of damage.
constexpr std::int64_t kCheckedFirstBytes = 256 << 10;

api::Response still_fetching() {
    return with_retry(api::problem(
        api::kFileFetching, "This node lacks the file, and asks other nodes for it. Try again."));
}

/// The files that the request can mean, the most likely one first.
Rows find_candidates(const Parts& parts, const base::Hash& root, const api::Request& request) {
    std::vector<FileRow> rows;
    if (const auto text = api::query_value(request.query, "size")) {
        const auto size = api::parse_number(*text).value_or(0);
        if (size < 1 || size > kFileBytesMax)
            return std::unexpected{api::bad_request("`size` must be that of the file's value.")};
        for (const auto bytes : {encrypted_size(size), size})
            if (auto row = parts.index.find(FileId{root, bytes}.torrent())) rows.push_back(*row);
    } else {
        rows = parts.index.find_by_root(root);
    }
    // Otherwise a member could use the node to publish files without a record.
    if (!request.caller.wallet && !request.caller.has_api_key)
        std::erase_if(rows, [](const FileRow& row) { return !row.is_named; });
    if (rows.empty() && !parts.is_current) return std::unexpected{still_fetching()};
    if (rows.empty())
        return std::unexpected{api::problem(api::kFileUnknown, "No record names this file.")};
    std::erase_if(rows, [](const FileRow& row) { return row.is_erased; });
    if (rows.empty())
        return std::unexpected{api::problem(api::kFileErased, "This private file was erased.")};
    for (auto& row : rows) parts.inventory.compare_with_folder(row);
    std::ranges::sort(rows, std::greater{}, [](const FileRow& row) {
        return std::tuple{row.is_stored, !row.keeper.empty(), row.file.bytes};
    });
    return rows;
}

/// Begins to fetch the file unless it is stored.
std::expected<FileRow, api::Response> find_stored(const Parts& parts, const base::Hash& root,
                                                  const api::Request& request) {
    auto rows = find_candidates(parts, root, request);
    if (!rows) return std::unexpected{std::move(rows.error())};
    if (auto& row = rows->front(); row.is_stored) {
        const auto now = parts.inventory.now();
        if (row.kind == FileKind::cached && std::exchange(row.since, now) != now)
            parts.index.put(row, now);
        return row;
    }
    bool fits = false;
    for (const auto& row : *rows) {
        if (!parts.fetches.is_running(row.file) && !parts.inventory.has_room(row.file.bytes))
            continue;
        parts.fetches.demand(row.file);
        fits = true;
    }
    return std::unexpected{fits ? still_fetching() : no_room_for(rows->front().file.bytes)};
}

/// No browser may run the file as a page, or let another site embed it.
api::Response make_file_head(std::string type, const char* disposition) {
    return {200,
            std::move(type),
            {},
            {{"Content-Disposition", disposition},
             {"Content-Security-Policy", "sandbox; default-src 'none'"},
             {"Cross-Origin-Resource-Policy", "same-origin"},
             {"Cache-Control", "no-store"}}};
}

/// `reader` is a FileReader or a PictureCleaner.
template <class Reader>
http::Reply stream_file(FileKeeper& keeper, const FileId& file,
                        const std::shared_ptr<Reader>& reader, std::uint64_t bytes,
                        api::Response response) {
    if (file.bytes <= kCheckedFirstBytes) {
        response.body.resize(bytes);
        reader->read(response.body);
        return response;
    }
    const auto read_next = [&keeper, file, reader](std::string& part) {
        try {
            reader->read(part);
        } catch (const std::runtime_error&) {
            keeper.use_parts([&](const Parts& parts) { parts.inventory.check(file); });
            throw;
        }
    };
    return {std::move(response), http::StreamedBody{bytes, read_next}};
}

api::Response refuse_unreadable(FileKeeper& keeper, const FileId& file) {
    const bool is_small = file.bytes <= kCheckedFirstBytes;
    const bool is_damaged = is_small && !keeper.folder().hash(file, TorrentVersion::v2);
    keeper.use_parts([&](const Parts& parts) {
        if (!is_small) parts.inventory.check(file);
        if (is_damaged) parts.inventory.note_damage(file);
    });
    keeper.wake();
    if (is_damaged) return still_fetching();
    return api::problem(api::kFileKeyWrong, "The key in File-Key does not open this file.");
}

std::string announce_url(const api::Request& request) {
    return "http://" + request.host + "/announce";
}

/// `send` gets the stored file and its key.
http::Reply read_stored_file(FileKeeper& keeper, const base::Hash& root,
                             const api::Request& request,
                             const std::function<http::Reply(const FileId&, std::string)>& send) {
    auto key = base::base64url_decode(request.file_key);
    if (!key || (!key->empty() && key->size() != kFileKeyBytes))
        return api::bad_request("File-Key must be the member `key` of the file's value.");
    std::expected<FileRow, api::Response> row{std::unexpect, files_unavailable()};
    keeper.use_parts([&](const Parts& parts) { row = find_stored(parts, root, request); });
    if (!row) {
        keeper.wake();
        return std::move(row.error());
    }
    try {
        return send(row->file, std::move(*key));
    } catch (const UnreadableFile&) {
        return refuse_unreadable(keeper, row->file);
    } catch (const std::runtime_error&) {
        keeper.use_parts([&](const Parts& parts) { parts.inventory.check(row->file); });
        return files_unavailable();
    }
}

}  // namespace

http::Reply answer_download(FileKeeper& keeper, const base::Hash& root,
                            const api::Request& request) {
    return read_stored_file(keeper, root, request, [&](const FileId& file, std::string key) {
        const auto reader = std::make_shared<FileReader>(keeper.folder(), file, std::move(key));
        return stream_file(keeper, file, reader, static_cast<std::uint64_t>(reader->plain_bytes()),
                           make_file_head("application/octet-stream", "attachment"));
    });
}

http::Reply stream_picture(FileKeeper& keeper, const api::Picture& picture) {
    api::Request download;
    download.query = "size=" + std::to_string(picture.size);
    download.file_key = picture.key;
    const auto send = [&](const FileId& file, std::string key) -> http::Reply {
        const auto reader = std::make_shared<FileReader>(keeper.folder(), file, std::move(key));
        const auto bytes = static_cast<std::uint64_t>(reader->plain_bytes());
        const auto cleaner =
            std::make_shared<PictureCleaner>(std::bind_front(&FileReader::read, reader), bytes);
        if (cleaner->type().empty())
            return api::not_found("This file is no PNG, JPEG or WebP picture.");
        return stream_file(keeper, file, cleaner, bytes,
                           make_file_head(std::string{cleaner->type()}, "inline"));
    };
    return read_stored_file(keeper, picture.root, download, send);
}

api::Response answer_file_status(FileKeeper& keeper, const base::Hash& root,
                                 const api::Request& request, int swarm_port) {
    auto response = files_unavailable();
    keeper.use_parts([&](const Parts& parts) {
        auto rows = find_candidates(parts, root, request);
        if (!rows) {
            response = std::move(rows.error());
            return;
        }
        const auto& row = rows->front();
        const auto copies = row.is_named ? parts.copies.count(row) : 0;
        if (row.is_stored && row.is_named)
            parts.seeds.load_for_mirror(row.file, TorrentVersion::v2);
        const auto peer = request.host.substr(0, request.host.rfind(':')) + ':';
        const auto magnet = "magnet:?xt=urn:btmh:1220" + row.file.torrent().hex() +
                            "&dn=" + row.file.name() +
                            "&tr=" + base::percent_encode(announce_url(request)) + "&x.pe=" + peer +
                            std::to_string(swarm_port);
        response = api::json_response(
            base::Json::object({{"copies", copies},
                                {"magnet", magnet},
                                {"saved", copies + (row.is_stored && row.is_wanted ? 1 : 0) >= 2},
                                {"stored", row.is_stored}}));
    });
    keeper.wake();
    return response;
}

void answer_file_torrent(FileKeeper& keeper, const base::Hash& root, const api::Request& request,
                         const http::Respond& respond) {
    const auto version = api::query_value(request.query, "version").value_or("2");
    if (version != "1" && version != "2")
        return respond(api::bad_request("`version` must be 1 or 2."));
    const auto send = [respond, url = announce_url(request)](const auto& torrent) {
        if (!torrent) return respond(files_unavailable());
        respond(api::Response{
            200, "application/x-bittorrent", base::with_announce(*torrent, url).value(), {}});
    };
    const bool has_worked = keeper.use_parts([&](const Parts& parts) {
        const auto row = find_stored(parts, root, request);
        if (!row) return respond(row.error());
        if (!row->is_named)
            return respond(api::problem(api::kFileUnknown, "No record names this upload yet."));
        parts.seeds.load_for_mirror(row->file,
                                    version == "1" ? TorrentVersion::v1 : TorrentVersion::v2, send);
    });
    if (!has_worked) respond(files_unavailable());
    keeper.wake();
}

}  // namespace attachments
