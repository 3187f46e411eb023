// SPDX-License-Identifier: Apache-2.0
#include "plain_api/attempt_store.hpp"

#include <cstddef>
#include <filesystem>
#include <ranges>
#include <utility>

#include "api/handler_checks.hpp"
#include "api/problems.hpp"
#include "base/hash.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "os/whole_file.hpp"
#include "plain_api/refusal.hpp"
#include "store/data_dir.hpp"
#include "wallet/derived_key.hpp"

namespace plain_api {

using base::Json;

namespace {

constexpr std::int64_t kDaySeconds = 86'400;
constexpr std::size_t kAttemptsBytesMax = 1 << 20;

bool has_expired(std::int64_t day, base::Time now) {
    return day < now.seconds / kDaySeconds - AttemptStore::kKeptDays;
}

Attempts parse_attempts(const std::string& text, const std::string& content_hash) try {
    const auto json = base::parse_json(text).value_or(Json{});
    Attempts attempts;
    for (const Json& item : client::list_of(json, "attempts"))
        attempts.push_back({client::text_of(item, "id"), client::number_of(item, "seq"),
                            client::number_of(item, "exp")});
    if (client::text_of(json, "request") == content_hash) return attempts;
    throw Refusal{api::problem(api::kIdempotencyKeyReused,
                               "This Idempotency-Key was used for another request, which may have "
                               "applied. Use a new key for each new request.")};
} catch (const client::RefusedError&) {
    throw Refusal{api::problem(500, "Internal Server Error",
                               "The node's file for this Idempotency-Key is damaged. Check whether "
                               "the request has applied before you use a new key.")};
}

}  // namespace

AttemptStore::AttemptStore(std::string folder, std::shared_ptr<const jose::DataKeys> keys)
    : folder_{std::move(folder)}, keys_{std::move(keys)} {}

Attempts AttemptStore::read(const KeyedRequest& request, base::Time now) {
    if (keys_ == nullptr) return {};
    const auto name = '/' + hash(request, "");
    const auto folders = list_folders();
    for (const auto& [day, folder] : std::views::reverse(folders)) {
        if (has_expired(day, now)) break;
        if (const auto text = os::read_file(folder + name, kAttemptsBytesMax))
            return parse_attempts(*text, hash(request, request.content));
    }
    return {};
}

void AttemptStore::write(const KeyedRequest& request, const Attempts& attempts, base::Time now) {
    const auto name = '/' + hash(request, "");
    if (attempts.empty()) {
        for (const auto& [day, folder] : list_folders()) std::filesystem::remove(folder + name);
        return;
    }
    Json::Array items;
    items.reserve(attempts.size());
    for (const auto& one : attempts)
        items.push_back(Json::object({{"exp", one.exp}, {"id", one.id}, {"seq", one.seq}}));
    const auto json =
        Json::object({{"attempts", items}, {"request", hash(request, request.content)}});
    os::write_file(open_newest_folder(now) + name, base::write_json(json), 0600);
}

void AttemptStore::remove_expired(base::Time now) {
    for (const auto& [day, folder] : list_folders())
        if (has_expired(day, now)) std::filesystem::remove_all(folder);
}

std::string AttemptStore::hash(const KeyedRequest& request, const std::string& content) const {
    const jose::Secret secret{
        wallet::derive_secret(keys_->store, request.wallet, "jotchain idempotency keys")};
    return base::hex(wallet::hmac_sha256(secret.bytes, base::quote_json(request.key) + content));
}

std::string AttemptStore::open_newest_folder(base::Time now) {
    const std::scoped_lock lock{mutex_};
    const auto today = now.seconds / kDaySeconds;
    if (const auto folders = list_folders(); !folders.empty() && folders.rbegin()->first >= today)
        return folders.rbegin()->second;
    auto folder = folder_ + '/' + std::to_string(today);
    store::create_data_dir(folder_);
    store::create_data_dir(folder);
    os::sync_directory(folder_);
    os::sync_directory(folder_ + "/..");
    return folder;
}

std::map<std::int64_t, std::string> AttemptStore::list_folders() const {
    std::map<std::int64_t, std::string> folders;
    if (!std::filesystem::exists(folder_)) return folders;
    for (const auto& entry : std::filesystem::directory_iterator{folder_})
        if (const auto day = api::parse_number(entry.path().filename().string()))
            folders[*day] = entry.path().string();
    return folders;
}

}  // namespace plain_api
