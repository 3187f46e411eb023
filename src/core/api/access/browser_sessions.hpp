// SPDX-License-Identifier: Apache-2.0
// A browser session connects a web page with a running `jotchain login --browser`.  The command has
// the key.  The page only asks for signatures, and the node passes questions and answers on.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"

namespace api {

/// The user must be able to read all actions of a request in a terminal.
inline constexpr std::size_t kSigningRequestBytesMax = 8 * 1024;

/// The last request of a page to sign something, and its answer.  A request cannot change while
/// the user reads it.
class SigningRequest {
  public:
    /// `subject` is a list of actions, or an object that requests a certificate.
    /// Returns false if the previous request has no answer yet.
    bool ask(base::Json subject);
    /// Deletes the subject, which may contain private values.  Ignores an answer to another
    /// request.
    void answer(std::int64_t number, base::Json result);
    /// Returns `number`, and `actions`, `certificate` or `result` unless the number is 0.
    [[nodiscard]] base::Json to_json() const;

  private:
    std::int64_t number_ = 0;
    std::optional<base::Json> subject_;
    std::optional<base::Json> result_;
};

struct BrowserSession {
    std::string id;
    std::string code;  // with which a page can enter, while `page_token` is empty
    base::WalletId wallet;
    base::Time opened;
    base::Time polled;            // when the command last asked for a request
    std::string command_token;    // `jti`
    std::string page_token = {};  // `jti`
    SigningRequest request = {};
};

/// The browser sessions of a node.  Pointers are valid until the next change.  Not thread-safe.
class BrowserSessions {
  public:
    static constexpr std::int64_t kCodeSeconds = 300;
    static constexpr std::int64_t kSilenceSeconds = 60;
    static constexpr std::ptrdiff_t kPerWalletMax = 4;
    static constexpr std::size_t kTotalMax = 256;

    /// Returns false if there are too many sessions.
    bool add(BrowserSession session);
    BrowserSession* find(const std::string& id, const base::WalletId& wallet);
    BrowserSession* find_by_code(const std::string& code);
    BrowserSession* find_by_page(const std::string& token_id);

    /// Removes each session whose code has expired unused, whose command is silent, or of which a
    /// token is not valid.  Returns the ids of their tokens, which the caller must revoke.
    std::set<std::string> remove_ended(base::Time now,
                                       const std::function<bool(const std::string&)>& is_valid);

  private:
    std::vector<BrowserSession> sessions_;
};

}  // namespace api
