// SPDX-License-Identifier: Apache-2.0
#include "sign_on/sessions.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/loose_json.hpp"
#include "jose/value_jwe.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"

namespace sign_on {

namespace loose = base::loose;
using base::Json;

Sessions::Sessions(std::filesystem::path folder, const jose::Secret& key)
    : folder_{std::move(folder)}, key_{key} {
    store::create_data_dir(folder_);
    for (const auto& entry : std::filesystem::directory_iterator{folder_}) load(entry.path());
}

void Sessions::load(const std::filesystem::path& file) {
    constexpr std::size_t kBytesMax = std::size_t{1} << 20U;
    const auto text = os::read_file(file, kBytesMax).value_or("");
    const auto saved =
        base::parse_json(jose::decrypt_directly(text, key_).value_or("")).value_or(Json{});
    const auto read_hash = [&](const char* name) {
        return base::hash_from_hex(loose::text_or_empty(saved, name)).value_or(base::Hash{});
    };
    Session session{read_hash("hash"),
                    {read_hash("subject")},
                    {read_hash("wallet")},
                    loose::text_or_empty(saved, "refresh_token"),
                    {loose::number_or(saved, "confirmed", 0)},
                    {loose::number_or(saved, "ends", 0)}};
    if (const auto id = session.id(); saved.members() != nullptr && file.filename() == id)
        sessions_.emplace(id, std::move(session));
    else
        std::filesystem::remove(file);
}

void Sessions::save(const Session& session) {
    {
        // If the write fails, the memory still has the only valid refresh token.
        const std::scoped_lock lock{mutex_};
        sessions_.insert_or_assign(session.id(), session);
    }
    const auto saved = Json::object({{"confirmed", session.confirmed.seconds},
                                     {"ends", session.ends.seconds},
                                     {"hash", base::hex(session.hash)},
                                     {"refresh_token", session.refresh_token},
                                     {"subject", session.subject.hex()},
                                     {"wallet", session.wallet.hex()}});
    os::write_file(folder_ / session.id(),
                   jose::encrypt_directly(base::write_json(saved), key_, os::random_bytes), 0600);
}

bool Sessions::add(const Session& session, base::Time now) {
    std::vector<std::pair<base::Time, base::Hash>> own;
    remove_if([&](const Session& other) {
        if (now < other.ends && other.wallet == session.wallet)
            own.emplace_back(other.confirmed, other.hash);
        return other.ends <= now;
    });
    if (own.size() >= kPerWalletMax) {
        const auto oldest = std::ranges::min(own).second;
        remove_if([&](const Session& other) { return other.hash == oldest; });
    }
    const std::scoped_lock lock{disk_mutex_};
    if (std::cmp_greater_equal(count(now), kTotalMax)) return false;
    save(session);
    return true;
}

void Sessions::update(const Session& session) {
    const std::scoped_lock lock{disk_mutex_};
    if (find_by_token(session.id())) save(session);
}

std::vector<std::string> Sessions::remove_if(const std::function<bool(const Session&)>& condition) {
    const std::scoped_lock disk_lock{disk_mutex_};
    std::vector<std::string> removed;
    {
        const std::scoped_lock lock{mutex_};
        for (const auto& [id, session] : sessions_)
            if (condition(session)) removed.push_back(id);
        for (const auto& id : removed) sessions_.erase(id);
    }
    for (const auto& id : removed) std::filesystem::remove(folder_ / id);
    if (!removed.empty()) os::sync_directory(folder_);
    return removed;
}

std::optional<Session> Sessions::find_by_secret(std::string_view secret) const {
    const auto hash = base::sha256(secret);
    auto session = find_by_token(base::hex(hash));
    return session && session->hash == hash ? session : std::nullopt;
}

std::optional<Session> Sessions::find_by_token(std::string_view token_id) const {
    const std::scoped_lock lock{mutex_};
    const auto found = sessions_.find(token_id.substr(0, Session::kIdLength));
    return found == sessions_.end() ? std::nullopt : std::optional{found->second};
}

std::int64_t Sessions::count(base::Time now) const {
    const std::scoped_lock lock{mutex_};
    return std::ranges::count_if(sessions_ | std::views::values,
                                 [&](const Session& session) { return now < session.ends; });
}

}  // namespace sign_on
