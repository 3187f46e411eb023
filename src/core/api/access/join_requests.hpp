// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/access/join_code.hpp"
#include "api/request.hpp"
#include "api/service_requests.hpp"
#include "ledger/apply.hpp"

namespace api {

inline constexpr const char* kJoinRequestsFile = "join_requests.txt";
inline constexpr const char* kOrganisationRequestsPath = "/v1/organisation-requests";

/// The wallet tokens that wait for an admin or a manager.  Not thread-safe.
///
/// Anyone can send one, so the list has limits.  When it is full, a new request replaces the newest
/// one of the address that has the most.  The only request of an address is never replaced.  A
/// repeated request changes nothing, so the limits also bound the writes to the disk.
class JoinRequests {
  public:
    static constexpr std::size_t kRequestsMax = 256;
    static constexpr std::size_t kRequestsPerAddressMax = 16;
    static constexpr std::size_t kTokenBytesMax = 4'096;
    static constexpr std::size_t kSavedBytesMax = kRequestsMax * 2 * (kTokenBytesMax + 512);
    static constexpr std::int64_t kKeepSeconds = 30 * 24 * 60 * 60;

    /// Stores the list.  If it throws, the list does not change.
    using Save = std::function<void(const std::string&)>;
    /// `saved` is the last text that `save` received.  Damaged lines are ignored.
    JoinRequests(std::string_view saved, Save save);

    /// Returns the text of a list with only this request.
    static std::string write_list(const std::string& token, base::Time now);

    /// Answers POST /v1/join-requests and /v1/organisation-requests.  `context` is that of the next
    /// block.
    Response add(WorkerRequest what, const Request& request, const ledger::TxContext& context,
                 ledger::ValidationCache& cache);
    /// Answers GET /v1/organisation-requests/CODE.  Outsiders may ask, so it says only whether the
    /// request still waits.  `state` is that of the tip: a block that makes the new node a miner
    /// may become final only after that node has started.
    [[nodiscard]] Response find(const Request& request, const ledger::State& state,
                                base::Time now) const;
    /// Answers POST /v1/join-requests/decline.
    Response decline(const Request& request, const ledger::State& state);
    /// Removes expired requests, and those that the last final block has granted.  Until
    /// then, a reorganisation could undo the registration.
    void remove_finished(const ledger::State& final_state, base::Time now);
    /// The requests that this state has not granted, oldest first.
    [[nodiscard]] base::Json::Array list(const ledger::State& state, base::Time now) const;

  private:
    struct Entry {
        Applicant applicant;
        std::string token;
        std::string address;
        base::Time received;
        std::optional<OrganisationRequest> organisation = {};  // `applicant` is its manager

        [[nodiscard]] base::Time expires() const;
        [[nodiscard]] bool is_open(const ledger::State& state, base::Time now) const;
        [[nodiscard]] base::Json describe() const;
        [[nodiscard]] std::string write_line() const;
    };

    void load_line(std::string_view line);
    Response insert(const Entry& entry);
    /// Returns the number of removed requests.
    std::size_t remove_if(const std::function<bool(const Entry&)>& condition);
    void replace(std::vector<Entry> entries);

    Save save_;
    std::vector<Entry> entries_;  // oldest first
};

}  // namespace api
