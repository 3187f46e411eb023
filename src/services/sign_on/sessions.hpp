// SPDX-License-Identifier: Apache-2.0
// The sessions of people who have signed in.  Each is an encrypted file in `sign_on.sessions/`.
#pragma once
#include <cstddef>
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
    base::Time asked = {};  // when the provider was last asked; it is not saved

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
    /// Does nothing if the session was removed meanwhile.
    void update(const Session& session);
    /// Returns the ids of the removed sessions.
    std::vector<std::string> remove_if(const std::function<bool(const Session&)>& condition);

    // These two also find a session that has expired.
    [[nodiscard]] std::optional<Session> find_by_secret(std::string_view secret) const;
    [[nodiscard]] std::optional<Session> find_by_token(std::string_view token_id) const;
    [[nodiscard]] std::int64_t count(base::Time now) const;

  private:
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
