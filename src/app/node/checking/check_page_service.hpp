// SPDX-License-Identifier: Apache-2.0
// Answers the endpoints of the check page for certificates.  A stranger causes one read of a file.
//
// Printed codes can have the address of an earlier site, which would go on to give old verdicts. So
// the page counts as on only after a manager's browser has reached the node through that address.
// The node does not fetch it itself: it may have no way out, and any issuer can choose the address.
#pragma once
#include <string>
#include <variant>

#include "api/endpoints.hpp"
#include "api/services/check_endpoints.hpp"
#include "node/checking/site_keeper.hpp"

namespace node {

/// Any thread may call it.
class CheckPageService {
  public:
    /// `origin` is the node's public one with HTTPS, or empty.
    CheckPageService(const std::string& origin, const SiteKeeper::Parts& parts);

    /// A query waits for the disk, and must run on a thread of the read model.
    std::variant<api::Response, api::Query> answer(api::CheckRequest what,
                                                   const api::Request& request);
    [[nodiscard]] bool has_problem() const { return keeper_.find_problem().has_value(); }
    void start() { keeper_.start(); }
    void stop() { keeper_.stop(); }

  private:
    [[nodiscard]] std::string name_test_file(const std::string& address) const;
    std::variant<api::Response, api::Query> answer_visitor(api::CheckRequest what,
                                                           const api::Request& request);
    api::Response accept_test(const engine::View& node, published::CheckSwitch setting);
    api::Response describe(const api::Caller& caller, const engine::View& node);
    api::Response change(const api::Request& request, const engine::View& node);

    const std::string own_address_;
    const std::string test_secret_;
    const base::Latest<engine::View>& view_;
    const logging::Logger& log_;
    SiteKeeper keeper_;
};

}  // namespace node
