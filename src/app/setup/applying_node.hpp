// SPDX-License-Identifier: Apache-2.0
// `jotchain setup --join`: a new organisation asks to join, with its first manager and its node.
//
// The admins create the organisation and register the node in one change.  They cannot add anyone
// to its staff.  So the node leaves a request in its own list, and the manager's page grants it.
//
// A further server of an existing organisation asks as its staff, so only a manager can admit it.
#pragma once
#include <optional>
#include <string>

#include "api/access/join_code.hpp"
#include "base/json.hpp"
#include "jose/jws.hpp"
#include "setup/invitation.hpp"
#include "store/data_dir.hpp"
#include "wire/magnet.hpp"

namespace setup {

/// Has the request while it waits, so that a restart continues with it.
inline constexpr const char* kJoiningFile = "joining.json";

/// A node that is not a member yet.  Not thread-safe.
class ApplyingNode {
  public:
    /// Continues with the request in `dir` if it is for this network.  An empty `name` lets the
    /// node take its name from the organisation.
    ApplyingNode(Invitation invitation, jose::Signer& signer, std::string name,
                 const store::DataDir& dir);

    [[nodiscard]] bool is_declined() const { return is_declined_; }
    /// Returns the member `join` of GET /setup.
    [[nodiscard]] base::Json describe() const;
    /// Says what the node waits for, or returns an empty text before the first request.
    [[nodiscard]] std::string describe_wait() const;

    /// Sends what the page has sent: {"token": TOKEN OF THE MANAGER, "name": NAME OF THE
    /// ORGANISATION}, or only the name of a further server.  Throws UsageError, RefusedError and
    /// http::ConnectionError.
    void send(const std::string& body);

    /// Asks the inviting node.  Returns the link to the network once a block has admitted
    /// this node.  If that node fails, `describe` has the problem.
    std::optional<wire::Magnet> check();

  private:
    [[nodiscard]] bool is_further_server() const { return !invitation_.organisation.empty(); }
    void send_as_organisation(const std::string& name, const std::string& manager_token);
    void send_as_server(const std::string& name);
    /// Call it before sending.  After a crash in between, the request counts as declined.
    void save_request(const char* member, base::Json request) const;
    void leave_request_for_manager(const std::string& access_token) const;
    std::optional<wire::Magnet> ask_inviter();
    std::optional<wire::Magnet> enter();
    [[nodiscard]] wire::Magnet check_magnet(const std::string& text) const;

    const Invitation invitation_;
    jose::Signer& signer_;
    const std::string name_;
    const store::DataDir& dir_;
    std::string code_;  // of the last request; empty before the first
    std::optional<api::OrganisationRequest> request_;  // unless it is a further server
    /// Until the inviter answers, the node's own key has the best guess of the size.
    Welcome welcome_{{}, signer_.key().bits()};
    std::string problem_;
    bool is_declined_ = false;
    bool is_admitted_ = false;
};

}  // namespace setup
