// SPDX-License-Identifier: Apache-2.0
#include "attachments/uploads.hpp"

#include <algorithm>
#include <utility>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "attachments/file_keeper.hpp"
#include "attachments/file_problems.hpp"
#include "attachments/file_streams.hpp"
#include "contract/file_schema.hpp"
#include "os/random.hpp"

namespace attachments {

using base::Json;

namespace {

constexpr std::int64_t kUploadsMax = 32;
constexpr std::int64_t kUploadsPerWalletMax = 4;
constexpr std::int64_t kUnclaimedFilesMax = 10'000;  // of one wallet
constexpr std::int64_t kUnclaimedBytesMax = std::int64_t{4} << 30;

struct UploadRequest {
    std::string uploader;
    std::string name;
    std::string type;
    std::int64_t plain_bytes = 0;
    bool is_private = false;
    bool is_encrypted = false;

    [[nodiscard]] std::int64_t stored_bytes() const {
        return is_encrypted ? encrypted_size(plain_bytes) : plain_bytes;
    }
};

/// Returns an empty text, which no parameter may be, if it is repeated or has a bad escape.
std::string upload_parameter(const api::Request& request, const char* name, const char* preset) {
    const auto values = api::query_values(request.query, name);
    if (!values || values->size() > 1) return {};
    return values->empty() ? preset : values->front();
}

std::expected<UploadRequest, api::Response> read_upload_request(const api::Request& request,
                                                                std::uint64_t bytes,
                                                                bool is_closed) {
    const auto refuse = [](const char* why) { return std::unexpected{api::bad_request(why)}; };
    const auto privacy = upload_parameter(request, "private", "0");
    const auto& wallet = request.caller.wallet;
    UploadRequest upload{wallet ? base::text(*wallet) : "operator",
                         upload_parameter(request, "name", "file"),
                         upload_parameter(request, "type", "application/octet-stream"),
                         static_cast<std::int64_t>(bytes),
                         privacy == "1",
                         privacy == "1" || is_closed};
    if (privacy != "0" && privacy != "1") return refuse("`private` must be 1 or 0.");
    if (!is_file_name(upload.name))
        return refuse("`name` must be 1 to 255 bytes of UTF-8 without control characters.");
    if (!is_media_type(upload.type))
        return refuse("`type` must be a media type in lower case, such as application/pdf.");
    if (bytes == 0) return refuse("The file is empty. An attached file has at least one byte.");
    if (std::cmp_greater(bytes, kFileBytesMax))
        return std::unexpected{
            api::problem(413, "Payload Too Large", "The file is larger than 2 GiB. Split it.")};
    return upload;
}

std::optional<api::Response> refuse_upload(const FileKeeper::Parts& parts,
                                           const UploadRequest& upload) {
    auto unclaimed = parts.index.unclaimed_of(upload.uploader);
    std::int64_t all = 0;
    std::int64_t own = 0;
    for (const auto& room : parts.inventory.reservations()) {
        all += room->uploader.empty() ? 0 : 1;
        if (room->uploader != upload.uploader) continue;
        ++own;
        unclaimed.bytes += room->bytes;
    }
    if (own >= kUploadsPerWalletMax)
        return with_retry(api::problem(429, "Too Many Requests",
                                       "This wallet already uploads 4 files. Wait for one."));
    if (all >= kUploadsMax)
        return with_retry(api::problem(503, "Service Unavailable",
                                       "The node receives the files of other members. Try again."));
    if (unclaimed.files + own >= kUnclaimedFilesMax ||
        unclaimed.bytes + upload.stored_bytes() > kUnclaimedBytesMax)
        return api::problem(api::kFileUnclaimed,
                            "The uploads of this wallet that no block names would exceed 4 GiB or "
                            "10,000 files. Submit their transactions, or wait until they expire.");
    if (!parts.inventory.has_room(upload.stored_bytes())) return no_room_for(upload.plain_bytes);
    return std::nullopt;
}

/// Reserves the room only if `room` is not null.
std::expected<UploadRequest, api::Response> admit_upload(FileKeeper& keeper,
                                                         const api::Request& request,
                                                         std::uint64_t bytes, bool is_closed,
                                                         Inventory::Room* room) {
    if (!keeper.options().key)
        return std::unexpected{api::problem(
            403, "Forbidden",
            "This node runs without a wallet, so no member would copy the file. Use another node, "
            "or start this one with --member.")};
    auto upload = read_upload_request(request, bytes, is_closed);
    if (!upload) return upload;
    std::optional<api::Response> refusal;
    const bool has_worked = keeper.use_parts([&](const FileKeeper::Parts& parts) {
        refusal = refuse_upload(parts, *upload);
        if (refusal || room == nullptr) return;
        *room = parts.inventory.reserve(upload->stored_bytes(), upload->uploader);
        if (!*room) refusal = no_room_for(upload->plain_bytes);
    });
    if (!has_worked) refusal = files_unavailable();
    if (refusal) return std::unexpected{std::move(*refusal)};
    return upload;
}

/// One upload.  If it is destroyed before `finish`, nothing remains.
class RunningUpload {
  public:
    RunningUpload(FileKeeper& keeper, UploadRequest request, Inventory::Room room)
        : keeper_{keeper}, request_{std::move(request)}, room_{std::move(room)} {
        attempt([this] {
            writer_.emplace(keeper_.folder(), request_.plain_bytes,
                            request_.is_encrypted ? os::random_bytes(kFileKeyBytes) : "");
        });
    }

    /// After a failure, it ignores the rest, because most clients read no answer while they send.
    void write(std::string_view part) {
        if (writer_) attempt([&] { writer_->write(part); });
    }

    /// Blocks until the file is on the disk.
    void finish() {
        if (writer_) attempt([this] { file_ = writer_->finish(); });
    }

    api::Response answer(Inventory& inventory) {
        room_.reset();
        if (!writer_) return no_room_for(request_.plain_bytes);
        if (!inventory.add_upload(file_, request_.uploader)) return files_unavailable();
        auto value = Json::object({{"name", request_.name},
                                   {"sha256", base::hex(writer_->plain_hash())},
                                   {"type", request_.type}});
        if (request_.is_encrypted) value.set("key", base::base64url(writer_->key()));
        if (request_.is_private) value = Json::object({{contract::kFileSecretMember, value}});
        value.set(contract::kFileRootMember, file_.name());
        value.set("size", request_.plain_bytes);
        auto response = api::json_response(value, 201);
        response.headers.emplace_back("Cache-Control", "no-store");
        return response;
    }

  private:
    void attempt(const std::function<void()>& work) {
        try {
            work();
        } catch (const std::runtime_error&) {
            writer_.reset();
        }
    }

    FileKeeper& keeper_;
    UploadRequest request_;
    Inventory::Room room_;
    std::optional<FileWriter> writer_;  // empty after a failure of the disk
    FileId file_;
};

}  // namespace

http::UploadDecision accept_upload(FileKeeper& keeper, const api::Request& request,
                                   std::uint64_t bytes, bool is_closed) {
    Inventory::Room room;
    auto admitted = admit_upload(keeper, request, bytes, is_closed, &room);
    if (!admitted) return std::unexpected{std::move(admitted.error())};
    const auto upload =
        std::make_shared<RunningUpload>(keeper, std::move(*admitted), std::move(room));
    const auto receive = [&keeper, upload](const std::string& rest, const http::Respond& respond) {
        upload->write(rest);
        keeper.run_job([upload, respond] {
            upload->finish();
            return [upload, respond](Inventory& inventory) { respond(upload->answer(inventory)); };
        });
    };
    return http::Upload{receive, std::bind_front(&RunningUpload::write, upload)};
}

api::Response answer_room_check(FileKeeper& keeper, const api::Request& request, bool is_closed) {
    const auto size = api::parse_number(upload_parameter(request, "size", ""));
    if (!size) return api::bad_request("`size` must be the number of bytes of the file.");
    auto admitted =
        admit_upload(keeper, request, static_cast<std::uint64_t>(*size), is_closed, nullptr);
    return admitted ? api::json_response(Json::object()) : std::move(admitted.error());
}

}  // namespace attachments
