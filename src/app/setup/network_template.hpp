// SPDX-License-Identifier: Apache-2.0
// The contracts with which a network begins (docs/TEMPLATES.md).
#pragma once
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "client/contract_source.hpp"
#include "contract/role_limit.hpp"
#include "jose/jws.hpp"
#include "ledger/protocol_version.hpp"
#include "templates/catalog.hpp"

namespace setup {

class NetworkTemplate {
  public:
    /// Has no contracts.
    NetworkTemplate() = default;
    /// `name` is that of a built-in template, or else a file, whose tests must pass.  Throws
    /// UsageError and RefusedError.
    explicit NetworkTemplate(const std::string& name,
                             std::int64_t protocol_version = ledger::highest_protocol_version());

    /// Returns null for a file.
    [[nodiscard]] const templates::BuiltIn* built_in() const { return built_in_; }
    [[nodiscard]] bool needs_version_2() const;
    /// Returns true if only the staff of an organisation can write some of its records.
    [[nodiscard]] bool needs_organisation() const;
    /// Throws UsageError if a network of this protocol version cannot have the template.
    void check_version(std::int64_t version) const;

    /// Returns the roles that open its private values.
    [[nodiscard]] const std::set<std::string>& reader_roles() const { return reader_roles_; }
    /// Returns these, and the roles that an admin needs to call all actions.
    [[nodiscard]] const std::set<std::string>& admin_roles() const { return admin_roles_; }
    /// Returns those of them that an admin gets who does not run the node.
    [[nodiscard]] std::set<std::string> list_personal_roles() const;
    /// Returns the roles that `admin_roles` lacks, because a wallet cannot have so many.
    [[nodiscard]] const std::set<std::string>& surplus_roles() const { return surplus_roles_; }
    /// Returns all roles that it uses, except those that only the admins give.
    [[nodiscard]] const std::set<std::string>& all_roles() const { return all_roles_; }

    /// Returns the actions that register it.  Each needs a transaction of its own.
    [[nodiscard]] std::vector<base::Json> sign_registration(jose::Signer& admin) const;

  private:
    void choose_roles(contract::RoleLimit limit);

    std::string name_;
    const templates::BuiltIn* built_in_ = nullptr;
    std::vector<client::Source> sources_;
    std::set<std::string> reader_roles_;
    std::set<std::string> admin_roles_;
    std::set<std::string> surplus_roles_;
    std::set<std::string> all_roles_;
};

/// Returns the names of the templates that a new network can get, for a sentence.
std::string list_template_names();
/// Throws UsageError, which lists the templates, if the name is empty or that of a retired one.
void require_offered(const std::string& template_name);

}  // namespace setup
