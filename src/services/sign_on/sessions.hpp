// SPDX-License-Identifier: Apache-2.0
// The sessions of people who have signed in.  Each is an encrypted file in `sign_on.sessions/`.
#pragma once
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "sign_on/keys.hpp"

namespace sign_on {

struct Session {
    base::Hash hash;  // of the secret that the browser has
    Subject subject;
    base::WalletId wallet;
    std::string refresh_token;  // empty if the provider cannot be asked again
    base::Time confirmed;       // when the provider last vouched for the account
    base::Time ends;
    base::Time began = {};
    /// The refresh token of the person's last login, if that was in another session.  It is for
    /// Dex, which keeps only one token for each person.
    std::string later_token = {};
    base::Time asked = {};  // when the provider was last asked; it is not saved

    /// The provider has vouched for the account.  With a refresh token, the session then lasts for
    /// kIdleSeconds, but not beyond an age of kAgeSecondsMax.
    void extend(base::Time now);
    static constexpr std::int64_t kIdleSeconds = std::int64_t{12} * 60 * 60;
    static constexpr std::int64_t kAgeSecondsMax = std::int64_t{7} * 24 * 60 * 60;

    /// The `jti` of each access token of the session begins with it.  It is no secret.
    [[nodiscard]] std::string id() const { return base::hex(hash).substr(0, kIdLength); }
    static constexpr std::size_t kIdLength = 16;
};

/// Any thread may call it.  Each change is on the disk when its function returns; otherwise it
/// throws std::system_error.
class Sessions {
  public:
    static constexpr std::size_t kPerWalletMax = 8;
    static constexpr std::size_t kTotalMax = 16'384;

    /// Deletes the files that it cannot decrypt.  The key must outlive this object.
    Sessions(std::filesystem::path folder, const jose::Secret& key);

    /// Returns false if there are too many.  Removes those that have expired, and the wallet's
    /// oldest one if it has kPerWalletMax.
    bool add(const Session& session, base::Time now);
    /// Leaves `later_token` as it is.  Does nothing if the session was removed meanwhile.
    void update(Session session);
    /// Sets `later_token` in all sessions of the person.
    void note_login(const Subject& subject, const std::string& refresh_token);
    /// Replaces a refresh token in all sessions of the person that have it.
    void replace_token(const Subject& subject, const std::string& used, const std::string& next);
    /// Returns the ids of the removed sessions.
    std::vector<std::string> remove_if(const std::function<bool(const Session&)>& condition);

    // These two also find a session that has expired.
    [[nodiscard]] std::optional<Session> find_by_secret(std::string_view secret) const;
    [[nodiscard]] std::optional<Session> find_by_token(std::string_view token_id) const;
    [[nodiscard]] std::int64_t count(base::Time now) const;
    /// Returns those that have not expired.
    [[nodiscard]] std::vector<Session> list(base::Time now) const;

  private:
    /// `edit` returns true if it has changed the session.
    void edit_all_of(const Subject& subject, const std::function<bool(Session&)>& edit);
    void load(const std::filesystem::path& file);
    /// Requires: `disk_mutex_` is locked.
    void save(const Session& session);

    const std::filesystem::path folder_;
    const jose::Secret& key_;
    std::mutex disk_mutex_;     // orders all changes; readers do not wait for the disk
    mutable std::mutex mutex_;  // guards `sessions_`
    std::map<std::string, Session, std::less<>> sessions_;  // by id
};

}  // namespace sign_on
