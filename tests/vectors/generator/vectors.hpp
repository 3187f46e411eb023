// SPDX-License-Identifier: Apache-2.0
// What the parts of the generator share.  The generator uses neither a clock nor random numbers, so
// it always writes the same files.
#pragma once
#include <cstddef>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/fault.hpp"
#include "base/json.hpp"
#include "base/result.hpp"
#include "jose/jws.hpp"

namespace vectors {

using base::Json;

/// The number of the rule that a vector breaks, or null for a valid one.  It is written by hand
/// next to each vector, and the generator fails if the code finds another rule.
using Rule = const char*;
inline constexpr Rule kValid = nullptr;

/// Returns the number of the broken rule, or an empty string.
template <class RuleResult>
std::string rule_of(const RuleResult& result) {
    return result ? std::string{} : std::string{base::rule(result.fault()).number};
}

/// Collects the content of all files, and the errors of the generator.
class VectorFiles {
  public:
    /// Adds a vector to a file.  `members` does not contain `name` and `rule`.
    void add(const std::string& file, const std::string& name, Rule rule, Json members);
    /// Returns the name of the file in `chains/` that has this text.  If there is none, adds one
    /// that is named after `name`.
    std::string chain_file(const std::string& name, const std::string& text);
    /// Returns the name and the size of the longest file in `chains/` with which the text begins.
    /// If no file covers more than half of the text, adds one.
    std::pair<std::string, std::size_t> chain_prefix(const std::string& name,
                                                     const std::string& text);
    /// Reports an error unless the code has found the expected rule.
    void expect(const std::string& name, Rule rule, const std::string& found);
    void report_error(const std::string& what) { errors_.push_back(what); }
    void require(bool condition, const char* what) {
        if (!condition) report_error(std::string{"not true: "} + what);
    }

    /// The text of each file by its path.
    [[nodiscard]] std::map<std::string, std::string> files() const;
    [[nodiscard]] const std::set<std::string>& rules() const { return rules_; }
    [[nodiscard]] const std::vector<std::string>& errors() const { return errors_; }

  private:
    std::map<std::string, std::vector<std::string>> vectors_;  // lines, by file
    std::map<std::string, std::string> chain_files_;           // names, by text
    std::set<std::string> names_;                              // FILE: NAME
    std::set<std::string> rules_;
    std::vector<std::string> errors_;
};

/// Returns the signer with a key of tests/keys.  The key of heidi has 3,072 bits, all others 2,048.
/// `member 0` to `member 111` are names of further keys.
jose::Signer& signer(const std::string& name);
std::unique_ptr<jose::Signer> member_signer(std::size_t number);
inline const jose::PublicKey& key(std::string_view name) { return signer(std::string{name}).key(); }

/// Parses JSON.  Throws if it is invalid.
Json json(std::string_view text);

void add_encodings(VectorFiles& out);
void add_trees(VectorFiles& out);
void add_tokens(VectorFiles& out);
void add_block_tokens(VectorFiles& out);
void add_link_tokens(VectorFiles& out);
void add_login_tokens(VectorFiles& out);
void add_registrations(VectorFiles& out);
void add_schemas(VectorFiles& out);
void add_images(VectorFiles& out);
void add_calls(VectorFiles& out);
void add_chains(VectorFiles& out);
void add_miners(VectorFiles& out);
void add_witnesses(VectorFiles& out);
void add_changes(VectorFiles& out);
void add_full_roles(VectorFiles& out);
void add_refused_blocks(VectorFiles& out);
void add_refused_entries(VectorFiles& out);
void add_refused_actions(VectorFiles& out);
void add_refused_votes(VectorFiles& out);
void add_follow_ups(VectorFiles& out);
void add_stateless_headers(VectorFiles& out);
void add_second_limits(VectorFiles& out);
void add_plans(VectorFiles& out);
void add_approvals_by_version(VectorFiles& out);
void add_contracts(VectorFiles& out);
void add_contracts_in_parts(VectorFiles& out);
void add_collection_access(VectorFiles& out);
void add_organisations(VectorFiles& out);
void add_staff_actions(VectorFiles& out);
void add_version_differences(VectorFiles& out);
void add_trails(VectorFiles& out);
void add_safeguards(VectorFiles& out);
void add_held_keys(VectorFiles& out);
void add_forks(VectorFiles& out);
void add_proofs(VectorFiles& out);
void add_disclosures(VectorFiles& out);

}  // namespace vectors
