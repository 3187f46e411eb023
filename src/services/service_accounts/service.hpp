// SPDX-License-Identifier: Apache-2.0
// A service account is a wallet whose key the node holds.  A program proves with an API key that it
// acts for this wallet.  Roles and revocations are in the chain, and API keys only on this node.
#pragma once
#include <cstdint>
#include <expected>
#include <memory>
#include <mutex>
#include <optional>
#include <string_view>

#include "api/request.hpp"
#include "api/services/account_endpoints.hpp"
#include "base/bucket.hpp"
#include "http/http_server.hpp"
#include "os/job_queue.hpp"
#include "service_accounts/node_access.hpp"
#include "service_accounts/signers.hpp"
#include "service_accounts/store.hpp"

namespace service_accounts {

/// Any thread may use it.  Only its own thread writes to the disk.
class Service {
  public:
    explicit Service(NodeAccess node);

    /// Returns true if a credential is meant to be an API key.  It need not be valid.
    static bool has_prefix(std::string_view credential);
    /// Returns what the key proves, or why it does not work.
    std::expected<api::Caller, api::Response> identify(std::string_view secret,
                                                       const chain::ValidBlock& tip);
    /// Returns false if a key that `identify` has accepted has ended since.
    [[nodiscard]] bool is_active(const api::Caller& caller, const chain::ValidBlock& tip) const;
    /// Charges the caller's key.  Returns 429 if its budget is used up.
    std::optional<api::Response> charge(const api::Caller& caller, std::int64_t cost,
                                        std::int64_t steady_ms);
    /// Checks the caller's key again, and returns the signer of its wallet.  Sign only what
    /// `refuse_actions` allows.  The first call for an account takes about 0.1 s.
    std::expected<std::shared_ptr<jose::Signer>, api::Response> open_signer(
        const api::Caller& caller);

    void answer(api::AccountRequest what, const api::Request& request,
                const http::Respond& respond);
    [[nodiscard]] bool has_unconfirmed_keys() const;
    [[nodiscard]] std::vector<base::WalletId> list_wallets() const;
    void stop() { jobs_.stop(); }

  private:
    [[nodiscard]] std::expected<Account, api::Response> find_usable(
        const api::Caller& caller, const ledger::State& state) const;
    void note_use(const Key& key);
    api::Response answer_now(api::AccountRequest what, const api::Request& request);
    void warn(std::string_view problem) const;

    const NodeAccess node_;
    Store store_{node_.home};
    Signers signers_{node_};
    std::mutex mutex_;  // guards `budgets_`
    base::Buckets budgets_;
    os::JobQueue jobs_;
};

}  // namespace service_accounts
