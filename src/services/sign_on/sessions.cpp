// SPDX-License-Identifier: Apache-2.0
#include "sign_on/sessions.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/loose_json.hpp"
#include "base/no_space.hpp"
#include "jose/value_jwe.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"
#include "store/data_dir.hpp"

namespace sign_on {

namespace loose = base::loose;
using base::Json;

void Session::extend(base::Time now) {
    confirmed = now;
    if (!refresh_token.empty())
        ends = {std::min(now.seconds + kIdleSeconds, began.seconds + kAgeSecondsMax)};
}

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
    // Version 0.4.0 saved no beginning.
    session.began = {loose::number_or(saved, "began", session.confirmed.seconds)};
    session.later_token = loose::text_or_empty(saved, "later_token");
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
    const auto saved = Json::object({{"began", session.began.seconds},
                                     {"confirmed", session.confirmed.seconds},
                                     {"ends", session.ends.seconds},
                                     {"hash", base::hex(session.hash)},
                                     {"later_token", session.later_token},
                                     {"refresh_token", session.refresh_token},
                                     {"subject", session.subject.hex()},
                                     {"wallet", session.wallet.hex()}});
    const auto text = jose::encrypt_directly(base::write_json(saved), key_, os::random_bytes);
    base::write_if_space([&] { os::write_file(folder_ / session.id(), text, 0600); });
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

void Sessions::update(Session session) {
    const std::scoped_lock lock{disk_mutex_};
    const auto stored = find_by_token(session.id());
    if (!stored) return;
    session.later_token = stored->later_token;
    save(session);
}

void Sessions::edit_all_of(const Subject& subject, const std::function<bool(Session&)>& edit) {
    const std::scoped_lock disk_lock{disk_mutex_};
    std::vector<Session> changed;
    {
        const std::scoped_lock lock{mutex_};
        for (auto& [id, session] : sessions_)
            if (session.subject == subject && edit(session)) changed.push_back(session);
    }
    for (const auto& session : changed) save(session);
}

void Sessions::note_login(const Subject& subject, const std::string& refresh_token) {
    if (refresh_token.empty()) return;
    edit_all_of(subject, [&](Session& session) {
        session.later_token = refresh_token;
        return true;
    });
}

void Sessions::replace_token(const Subject& subject, const std::string& used,
                             const std::string& next) {
    if (used == next) return;
    edit_all_of(subject, [&](Session& session) {
        const bool has_it = session.refresh_token == used || session.later_token == used;
        if (session.refresh_token == used) session.refresh_token = next;
        if (session.later_token == used) session.later_token = next;
        return has_it;
    });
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

std::vector<Session> Sessions::list(base::Time now) const {
    const std::scoped_lock lock{mutex_};
    std::vector<Session> open;
    for (const auto& [id, session] : sessions_)
        if (now < session.ends) open.push_back(session);
    return open;
}

std::int64_t Sessions::count(base::Time now) const {
    const std::scoped_lock lock{mutex_};
    return std::ranges::count_if(sessions_ | std::views::values,
                                 [&](const Session& session) { return now < session.ends; });
}

}  // namespace sign_on
