// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/self_grants.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "base/loose_json.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/erasure.hpp"
#include "lang/registers/parse_register.hpp"
#include "lang/registers/sign_offs.hpp"
#include "lang/rights/columns.hpp"
#include "lang/rights/paths.hpp"
#include "lang/rights/right_searches.hpp"
#include "lang/rights/rights_description.hpp"
#include "lang/types.hpp"

namespace lang {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns true if the comparison is known to hold for this value of its member.
bool holds_for_value(const Json& comparison, const Json& value) {
    const auto op = loose::text_or_empty(comparison, "op");
    const Json* other = comparison.find("value");
    if (other == nullptr) return false;
    if (op == "in") return std::ranges::contains(loose::items_or_none(*other), value);
    if (op == "empty") return *other == Json{false};
    return (op == "eq" && *other == value) || (op == "ne" && *other != value);
}

bool holds_without_value(const Json& comparison) {
    const auto op = loose::text_or_empty(comparison, "op");
    return op == "ne" || (op == "empty" && *comparison.find("value") == Json{true});
}

/// What one writing right can do to the comparisons of conditions.
class WritingReach {
  public:
    WritingReach(const Right& right, const Collection& collection, const File& file)
        : right_{right},
          collection_{collection},
          where_(describe_where(right, collection, file)),
          changed_{kRevisionMember} {
        const auto& members = collection.declared->members;
        for (const auto& member : members)
            if (writes(member)) changed_.insert(member.name);
        const auto is_changed_input = [&](const Token& token) {
            return token.kind == Token::Kind::name && changed_.contains(token.text);
        };
        for (std::size_t known = 0; std::exchange(known, changed_.size()) < changed_.size();)
            for (const auto& member : members)
                if (member.formula && std::ranges::any_of(member.formula->tokens, is_changed_input))
                    changed_.insert(member.name);
    }

    /// Returns true if the right is only for rows in which the comparison holds.
    [[nodiscard]] bool implies(const Json& comparison) const {
        const auto holds_in = [&](const Token& state) {
            return holds_for_value(comparison, Json{state.text});
        };
        if (right_.step && is_about_step(comparison) &&
            std::ranges::all_of(right_.step->from, holds_in))
            return true;
        return std::ranges::any_of(where_, [&](const Json& own) {
            const Json* value = own.find("value");
            return own == comparison || (*own.find("member") == *comparison.find("member") &&
                                         *own.find("op") == Json{"eq"} && value != nullptr &&
                                         holds_for_value(comparison, *value));
        });
    }

    [[nodiscard]] bool can_make_true(const Json& comparison) const {
        const auto member = split_path(loose::text_or_empty(comparison, "member")).front();
        if (implies(comparison)) return false;
        if (find_sign_off(collection_, member) != nullptr) {
            if (right_.sign_off.empty()) return holds_without_value(comparison);
            return right_.sign_off == member;
        }
        if (!changed_.contains(member)) return false;
        if (right_.step && is_about_step(comparison))
            return holds_for_value(comparison, Json{right_.step->to.text});
        const bool only_clears =
            right_.verb == "erase" && find_field(collection_.type, member)->type.has_private;
        return !only_clears || holds_without_value(comparison);
    }

  private:
    [[nodiscard]] bool is_about_step(const Json& comparison) const {
        return covers_member(collection_, right_.columns,
                             loose::text_or_empty(comparison, "member"));
    }

    [[nodiscard]] bool writes(const MemberRules& member) const {
        if (right_.verb == "erase")
            return find_field(collection_.type, member.name)->type.has_private;
        return right_.verb == "update" && !member.is_key && is_taken_by("update", member) &&
               covers_member(collection_, right_.columns, member.name) &&
               (right_.step || !has_steps(collection_, member.name));
    }

    const Right& right_;
    const Collection& collection_;
    Json::Array where_;
    std::set<std::string> changed_;
};

/// The rest of a comparison, from one step of its path on.
struct PathRest {
    const Collection* collection;
    Json comparison;
    bool is_own;               // it is about the row that the right opens
    bool is_searched = false;  // a new row of the collection can meet it
};

struct ReadingReach {
    const ReadRight* right;
    Json::Array where;
    std::set<std::string> members;  // the private ones that it opens
    std::vector<PathRest> rests = {};
};

/// Adds a rest for each step of the path.  `first` describes the first one.
void add_path_rests(const Token& path, const PathRest& first, const File& file,
                    std::vector<PathRest>& rests) {
    const auto steps = resolve_path(path, *first.collection, file).value();
    for (std::size_t start = 0; const auto& step : steps) {
        rests.push_back(start == 0 ? first : PathRest{step.collection, first.comparison, false});
        rests.back().comparison.set("member", path.text.substr(start));
        start += step.field->name.size() + 1;
    }
}

std::vector<PathRest> list_path_rests(const ReadingReach& read, const Collection& collection,
                                      const File& file) {
    std::vector<PathRest> rests;
    auto described = read.where.begin();
    for (const auto& filter : read.right->filters)
        add_path_rests(filter.member, {&collection, *described++, true}, file, rests);
    for (const auto& search : read.right->searches) {
        // Any value of the reference opens some record.
        auto comparisons = loose::items_or_none(*described++->find("where"));
        comparisons.insert(comparisons.begin(), Json::object({{"op", "refers"}}));
        for (auto comparison = comparisons.begin(); const Token& path : list_searched_paths(search))
            add_path_rests(path, {find_searched(search, file), *comparison++, false, true}, file,
                           rests);
    }
    return rests;
}

/// Returns names for all that a right opens.  No member has a space in its name.
std::set<std::string> name_opened_values(const ReadRight& right, const Collection& collection,
                                         const File& file) {
    if (right.is_for_certificate) return {"the certificate"};
    std::set<std::string> names;
    for (const auto& member : right.columns.empty()
                                  ? list_erasable_members(collection, file)
                                  : list_column_members(collection, right.columns)) {
        names.insert(member);
        if (!right.is_without_history) names.insert("earlier " + member);
    }
    return names;
}

std::vector<ReadingReach> list_reading_reaches(const Collection& collection, const File& file) {
    std::vector<ReadingReach> reads;
    for (const auto* right : list_read_rights(collection, file)) {
        reads.push_back({right, describe_where(*right, collection, file).value(),
                         name_opened_values(*right, collection, file)});
        reads.back().rests = list_path_rests(reads.back(), collection, file);
    }
    return reads;
}

/// Returns the roles of a `read` that gain nothing from it in the rows that they can write.
std::set<std::string> list_present_readers(const ReadingReach& read,
                                           const std::vector<const ReadingReach*>& implied) {
    std::set<std::string> roles;
    for (const auto* other : implied)
        if (std::ranges::includes(other->members, read.members))
            roles.insert(other->right->roles.begin(), other->right->roles.end());
    return roles;
}

/// Returns the reading rights that open each row which the write can affect.  Without `write`,
/// that can be any row.
std::vector<const ReadingReach*> list_implied_reads(const std::vector<ReadingReach>& reads,
                                                    const WritingReach* write) {
    const auto is_implied = [&](const Json& one) {
        return write != nullptr && one.find("member") != nullptr && write->implies(one);
    };
    std::vector<const ReadingReach*> implied;
    for (const auto& read : reads)
        if (std::ranges::all_of(read.where, is_implied)) implied.push_back(&read);
    return implied;
}

Diagnostic describe_self_grant(const std::string& role, const ReadRight& read, const Right& right,
                               const PathRest& rest) {
    if (right.verb == "create")
        return {read.position,
                fmt::format("the role {} could give itself rows, because it may add records to {}",
                            quoted(role), quoted(rest.collection->name)),
                fmt::format("give the right in line {} to another role", right.position.line)};
    const auto member = split_path(loose::text_or_empty(rest.comparison, "member")).front();
    return {
        read.position,
        fmt::format("the role {} could give itself rows, because it may change {}{}", quoted(role),
                    quoted(member), rest.is_own ? "" : " of " + quoted(rest.collection->name)),
        fmt::format("limit the right in line {} to other columns, or give it the same condition",
                    right.position.line)};
}

/// `right` is one of the collection `written`.
std::optional<Diagnostic> find_self_grant(const Right& right, const Collection& written,
                                          const File& file,
                                          const std::vector<ReadingReach>& reads) {
    const WritingReach write{right, written, file};
    const auto by_own_row = list_implied_reads(reads, &write);
    const auto by_other_row = list_implied_reads(reads, nullptr);
    for (const auto& read : reads)
        for (const bool is_own : {true, false}) {
            const auto gained = std::ranges::find_if(read.rests, [&](const PathRest& rest) {
                return rest.is_own == is_own && rest.collection == &written &&
                       (right.verb == "create" ? rest.is_searched
                                               : write.can_make_true(rest.comparison));
            });
            if (gained == read.rests.end()) continue;
            const auto readers = list_present_readers(read, is_own ? by_own_row : by_other_row);
            for (const auto& role : read.right->roles)
                if (!readers.contains(role) &&
                    (right.roles.empty() || std::ranges::contains(right.roles, role)))
                    return describe_self_grant(role, *read.right, right, *gained);
        }
    return std::nullopt;
}

}  // namespace

std::vector<Diagnostic> find_self_grants(const Collection& collection, const File& file) {
    const auto reads = list_reading_reaches(collection, file);
    std::set<const Collection*> tested;
    for (const auto& read : reads)
        for (const auto& rest : read.rests) tested.insert(rest.collection);
    for (const auto& written : file.collections) {
        if (!tested.contains(&written)) continue;
        auto rights = list_single_rights(*written.declared);
        if (auto erase = derive_erase_right(written, file)) rights.push_back(std::move(*erase));
        for (const auto& right : rights) {
            // Only a search finds a new record, because none refers to it.
            if (right.verb == "delete") continue;
            if (auto error = find_self_grant(right, written, file, reads))
                return {std::move(*error)};
        }
    }
    return {};
}

}  // namespace lang
