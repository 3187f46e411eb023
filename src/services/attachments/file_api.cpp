// SPDX-License-Identifier: Apache-2.0
#include "attachments/file_api.hpp"

#include <algorithm>
#include <utility>

#include "api/records/documents.hpp"
#include "attachments/downloads.hpp"
#include "attachments/file_keeper.hpp"
#include "attachments/file_problems.hpp"
#include "attachments/uploads.hpp"

namespace attachments {

namespace {

/// As long as a submission waits for the copy of a private value.
constexpr std::int64_t kCopyWaitSeconds = 8;

/// Returns nullopt if this node keeps none of the files.
std::optional<bool> are_saved(FileIndex& index, const std::vector<FileValue>& values) {
    std::optional<bool> result;
    for (const auto& value : values)
        if (const auto row = index.find(value.file.torrent());
            row && row->is_stored && row->is_wanted)
            result = result.value_or(true) && row->kind == FileKind::saved;
    return result;
}

}  // namespace

void FileApi::answer(const api::AttachmentRequest& what, const api::Request& request,
                     const http::Respond& respond) {
    if (keeper_ == nullptr) return respond(files_unavailable());
    using enum api::AttachmentRequest::Kind;
    switch (what.kind) {
        case room: return respond(answer_room_check(*keeper_, request, is_closed_));
        case content: return respond(answer_download(*keeper_, what.root, request));
        case status: return respond(answer_file_status(*keeper_, what.root, request, swarm_port_));
        case torrent: return answer_file_torrent(*keeper_, what.root, request, respond);
        case upload: break;
    }
    auto accepted = accept(request, request.body.size());
    if (!accepted) return respond(std::move(accepted.error()));
    accepted->receive(request.body, respond);
}

http::UploadDecision FileApi::accept(const api::Request& request, std::uint64_t bytes) {
    if (keeper_ == nullptr) return std::unexpected{files_unavailable()};
    return accept_upload(*keeper_, request, bytes, is_closed_);
}

http::Reply FileApi::answer_picture(const api::Picture& picture) {
    return keeper_ == nullptr ? files_unavailable() : stream_picture(*keeper_, picture);
}

http::Respond FileApi::with_copies(const api::Request& request, http::Respond respond) {
    const auto subject = request.route.policy().subject;
    if (keeper_ == nullptr ||
        (subject != api::Subject::transaction_id && subject != api::Subject::transaction) ||
        keeper_->info().stored == 0)
        return respond;
    return [this, respond = std::move(respond)](http::Reply reply) {
        respond(http::Reply{std::function<api::Response()>{[this, reply]() mutable {
            reply.finish();
            return add_copies(*reply);
        }}});
    };
}

api::Response FileApi::add_copies(api::Response response) {
    if (response.status != 200) return response;
    auto document = base::parse_json(response.body).value_or(base::Json{});
    const auto* token = document.find("token");
    if (token == nullptr || token->string() == nullptr || document.find("failure") != nullptr)
        return response;
    const auto values = find_file_values(
        base::write_json(api::payload_of(*token->string()).value_or(base::Json{})));
    if (values.empty()) return response;
    std::optional<bool> is_saved = false;
    keeper_->use_parts([&](const auto& parts) { is_saved = are_saved(parts.index, values); });
    if (!is_saved) return response;
    const char* copies = *is_saved ? "saved" : "only_here";
    document.set("files", copies);
    // Clients that know only private values then wait for the files too.
    if (!*is_saved) document.set("private", copies);
    response.body = base::write_json(document) + '\n';
    return response;
}

bool FileApi::is_copying(const engine::View& view, const base::EntryId& transaction) {
    if (keeper_ == nullptr) return false;
    if (const auto info = keeper_->info(); info.stored == 0 || !info.has_members) return false;
    const auto* position = view.tip->find_entry(transaction);
    const auto* block = position == nullptr ? nullptr : view.tip->ancestor(position->height);
    if (block == nullptr || view.now.seconds - block->header().iat.seconds > kCopyWaitSeconds)
        return false;
    std::vector<FileValue> values;
    for (const auto& [record, text] :
         block->receipts.at(static_cast<std::size_t>(position->index)).changes)
        if (text) std::ranges::move(find_file_values(*text), std::back_inserter(values));
    if (values.empty()) return false;
    bool is_saved = false;
    keeper_->use_parts(
        [&](const auto& parts) { is_saved = are_saved(parts.index, values).value_or(true); },
        false);
    return !is_saved;
}

void FileApi::set_listener(std::function<void()> listener) {
    if (keeper_ != nullptr) keeper_->set_listener(std::move(listener));
}

std::set<std::string> FileApi::tracked_hashes(const std::string& asked) {
    std::set<std::string> hashes;
    if (keeper_ == nullptr) return hashes;
    keeper_->use_parts([&](const FileKeeper::Parts& parts) {
        if (const auto row =
                asked.size() == 20 ? parts.index.find_by_short_hash(asked) : std::nullopt;
            row && row->is_stored && row->is_named) {
            parts.seeds.load_for_mirror(row->file, TorrentVersion::v2);
            hashes.insert(asked);
        }
        hashes.merge(parts.seeds.hashes());
    });
    return hashes;
}

}  // namespace attachments
