// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/record_hazards.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/loose_json.hpp"
#include "base/nearest.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "contract/formats.hpp"
#include "registers/differences/schema_members.hpp"
#include "registers/schema.hpp"
#include "registers/table.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

using MemberNames = std::vector<std::string>;

bool is_among(const std::string& name, const MemberNames& names) {
    return std::ranges::contains(names, name);
}

struct StoredMember {
    Json type;
    MemberNames names;  // the present one, then those after `was`
    bool is_required = false;
    bool is_unique = false;
    const Json* fallback = nullptr;  // what a record without the member reads as
};

/// Adds to a table how its records have each column.
struct RecordLayout : Table {
    explicit RecordLayout(const Table& table) : Table{table} {
        for (const auto& one : has_objects ? table.columns : std::vector<Column>{}) {
            auto names = lineage.stored_names(one.name);
            std::ranges::rotate(names, names.end() - 1);
            // Records from before the collection was owned have no owner.
            const bool is_required =
                one.presence == Presence::always_stored && !(is_owned && one.name == "owner");
            const auto fallback = table.lineage.defaults.find(one.name);
            stored[one.name] = {one.schema, std::move(names), is_required, one.is_unique,
                                fallback == table.lineage.defaults.end() ? nullptr
                                                                         : &fallback->second};
        }
    }

    [[nodiscard]] bool has_records() const {
        return loose::text_or_empty(schema, "type") == "object";
    }

    std::map<std::string, StoredMember> stored;
};

/// The value of the only key member is a valid key, whatever its earlier type has allowed.
Json narrow_to_key(Json type, const Json& key_type) {
    constexpr std::int64_t kKeyLengthMax = contract::kKeyBytesMax;
    if (loose::text_or_empty(type, "type") != "string" || type.find("format")) return type;
    if (loose::text_or_empty(key_type, "format") == "key") type.set("format", "key");
    if (type.find("enum")) return type;
    type.set("minLength", std::max<std::int64_t>(loose::number_or(type, "minLength", 0), 1));
    type.set("maxLength",
             std::min(loose::number_or(type, "maxLength", kKeyLengthMax), kKeyLengthMax));
    return type;
}

class HazardSearch {
  public:
    HazardSearch(const EarlierCollection& earlier, const LaterCollection& later)
        : earlier_{earlier}, later_{later}, old_{earlier.table}, new_{later.table} {
        if (!earlier.is_index_lost) return;
        for (auto& [name, member] : old_.stored) {
            member.type = without_references(member.type);
            member.is_unique = false;
        }
    }

    std::vector<std::string> run() && {
        if (old_.schema.is_null()) return {};  // nothing is known about the records
        if (old_.is_declared && !new_.is_declared && is_exact()) {
            report("", "declares its members in {origin}, and the form `collection NAME: TYPE` "
                       "cannot read such records. Keep the declaration.");
        } else if (!old_.has_records() || !new_.has_records()) {
            compare_types("", old_.schema, new_.schema);
        } else {
            for (const auto& [name, member] : new_.stored) compare_member(name, member);
            if (is_exact()) check_lost_names();
            check_key();
            check_numbers();
            check_ownership();
        }
        return std::move(hazards_);
    }

  private:
    [[nodiscard]] bool is_exact() const { return later_.expectation == Expectation::exact_type; }

    /// `text` is a literal, which continues a sentence about the member or the collection.
    template <class... Values>
    void report(const std::string& path, const char* text, const Values&... values) {
        hazards_.push_back(
            (path.empty() ? "The collection " : "The member " + path + " of ") + new_.name + ' ' +
            fmt::format(fmt::runtime(text), values..., fmt::arg("origin", earlier_.origin)));
    }

    /// Returns the earlier member whose values this one reads, or null.
    [[nodiscard]] const StoredMember* find_predecessor(const StoredMember& member) const {
        for (const auto& name : member.names)
            if (const auto found = old_.stored.find(name); found != old_.stored.end())
                return &found->second;
        return nullptr;
    }

    void compare_member(const std::string& name, const StoredMember& member) {
        const auto* old = find_predecessor(member);
        if (is_exact() && !check_names(name, member, old)) return;
        const bool is_key = is_among(name, new_.key);
        if (old != nullptr)
            compare_types(name,
                          is_key && !old_.is_declared && new_.key.size() == 1
                              ? narrow_to_key(old->type, member.type)
                              : old->type,
                          member.type);
        if (old != nullptr && old_.is_for_owner() && !new_.is_for_owner() &&
            has_private_part(old->type) && has_private_part(member.type))
            report(name, "is `private(owner)` in {origin}, so its writers expect that other "
                         "organisations cannot read it. Keep that, or use a new collection.");
        if (old != nullptr && member.is_unique && !old->is_unique)
            report_missing_index(name, "unique");
        else if (old != nullptr && new_.column(name).number_pattern &&
                 !old_.column(old->names.front()).number_pattern)
            report_missing_index(name, "number");
        if (member.fallback && new_.column(name).default_value != *member.fallback &&
            (old == nullptr || !old->fallback || *old->fallback != *member.fallback))
            report(
                name,
                "inherits a default that it does not have in {origin}. Propose the version again.");
        const bool is_always_stored = old != nullptr && old->is_required && !old->fallback;
        if (is_always_stored || (is_key && old_.is_declared)) return;  // see check_key
        if (is_key)
            return report(name, "is a key, but records of {origin} can lack it. Choose a required "
                                "member that holds their key, or use a new collection.");
        check_absence(name, member, old);
    }

    /// Returns false if the member has a name that belongs to other values.
    bool check_names(const std::string& name, const StoredMember& member, const StoredMember* old) {
        for (const auto& used : member.names) {
            const auto is_other = [&](const auto& item) {
                return &item.second != old && is_among(used, item.second.names);
            };
            if (!is_among(used, old_.lineage.removed) &&
                std::ranges::none_of(old_.stored, is_other))
                continue;
            report(name,
                   "uses the name {0}, under which records of {origin} or earlier can have "
                   "another value. A name is never used again, so choose a new one.",
                   used);
            return false;
        }
        if (old == nullptr) return true;
        MemberNames chain{member.names.begin(),
                          std::ranges::find(member.names, old->names.front())};
        // A version of the older form could not say which names its predecessors had.
        if (!old_.is_declared && !has_reference(member.type)) return true;
        std::erase_if(chain, [&](const auto& one) { return is_among(one, old->names); });
        if (chain.empty() && name != old->names.front()) {
            report(name, "had this name before {origin}. A name is never used again, so choose a "
                         "new one.");
            return false;
        }
        chain.insert(chain.end(), old->names.begin(), old->names.end());
        if (chain.size() == 1 && chain != member.names)
            report(name, "has no former name in {origin}, and cannot get an older one. Delete its "
                         "`was`.");
        else if (chain != member.names)
            report(name,
                   "must keep the names that it has in {origin}, with the oldest one last. "
                   "Write `was {0}`.",
                   fmt::format("{}", fmt::join(chain.begin() + 1, chain.end(), ", ")));
        return true;
    }

    /// Some records may not have the member.
    void check_absence(const std::string& name, const StoredMember& member,
                       const StoredMember* old) {
        const bool is_indexed = member.is_unique || has_reference(member.type);
        const auto has_value = [](const StoredMember* one) {
            return one != nullptr && one->fallback && *one->fallback != Json{Json::Array{}};
        };
        // An indexed member that has a default already has passed this check, so all records have
        // it.
        if (is_indexed && has_value(&member) && !has_value(old))
            return report(name,
                          "is `unique` or a `ref`, so records of {origin} cannot get a "
                          "default for it. Make it optional, without a default: `{0}?`.",
                          name);
        if (!member.is_required || member.fallback) return;
        if (old != nullptr && old->fallback)
            return report(name,
                          "has a default in {origin}, so records can lack it. Keep a literal "
                          "`default` or `initial`, such as {0}.",
                          base::write_json(*old->fallback));
        const bool can_have_default = new_.is_declared && !is_indexed &&
                                      !contract::plain_schema(member.type) &&
                                      !contract::read_file_limits(member.type);
        report(name, "is required, but records of {origin} can lack it. {0} optional: `{1}?`.",
               can_have_default ? "Give it a literal `default` or `initial`, or make it"
                                : "Make it",
               name);
    }

    void check_lost_names() {
        MemberNames kept = new_.lineage.removed;
        for (const auto& [name, member] : new_.stored)
            kept.insert(kept.end(), member.names.begin(), member.names.end());
        const auto report_forgotten = [&](const MemberNames& names) {
            for (const auto& name : names)
                if (!is_among(name, kept))
                    report(name, "can be in records from before {origin}. Add `removed {0};`.",
                           name);
        };
        report_forgotten(old_.lineage.removed);
        for (const auto& [name, member] : old_.stored) {
            if (is_among(name, new_.lineage.removed))
                report_forgotten(member.names);
            else if (!is_among(name, kept))
                report_lost_member(name, member);
        }
    }

    void report_lost_member(const std::string& name, const StoredMember& old) {
        if (!new_.is_declared)
            return report(name,
                          "is missing, but records of {origin} can have it. Keep it, or "
                          "declare the members in the collection, with `removed {0};`.",
                          name);
        MemberNames heirs;
        for (const auto& [other, member] : new_.stored)
            if (!find_predecessor(member) && other != "revision" && other != "owner" &&
                find_type_changes(old.type, member.type, other, later_.expectation).empty())
                heirs.push_back(other);
        const auto names = fmt::format("{}", fmt::join(old.names, ", "));
        if (heirs.empty())
            return report(name,
                          "is missing, but records of {origin} can have it. Add `removed "
                          "{0};`.",
                          names);
        const auto closest = base::closest_match(name, heirs);
        report(name,
               "is missing, but records of {origin} can have it. If {1} is its new name, write "
               "`was {0}` after the type of {1}. Otherwise add `removed {0};`.",
               names, closest.empty() ? heirs.front() : closest);
    }

    void check_key() {
        if (!old_.is_declared || !new_.is_declared) return;
        MemberNames key;
        for (const auto& name : new_.key) {
            const auto member = new_.stored.find(name);
            const auto* old =
                member == new_.stored.end() ? nullptr : find_predecessor(member->second);
            key.push_back(old == nullptr ? "" : old->names.front());
        }
        if (key != old_.key)
            report("",
                   "has the key ({0}) in {origin}, under which its records are stored. Keep "
                   "these key members in this order, or use a new collection.",
                   fmt::format("{}", fmt::join(old_.key, ", ")));
    }

    /// Only the index says which numbers are in use.
    void check_numbers() {
        if (new_.is_numbered() && (!old_.is_numbered() || earlier_.is_index_lost))
            report("", "cannot get running numbers, because this contract has not counted the "
                       "records of {origin}. Keep the type of its key, or use a new collection.");
    }

    void check_ownership() {
        if (old_.is_owned == new_.is_owned) return;
        for (const auto& [name, member] : new_.stored)
            if (old_.is_owned && member.is_unique && find_predecessor(member))
                report(name, "is `unique` only within each organisation in {origin}. Keep `owned`, "
                             "or drop `unique`.");
        if (new_.is_owned && !later_.has_action_for_any_owner)
            report("", "becomes `owned`, but records of {origin} have no owner, so nobody could "
                       "change them. Add an action `for any owner` that assigns one.");
    }

    void report_missing_index(const std::string& path, const char* word) {
        if (earlier_.is_index_lost)
            return report(path,
                          "cannot have `{0}`, because no index of this contract has the "
                          "records of {origin}. Drop it, or keep the name of that contract.",
                          word);
        report(path,
               "cannot get `{0}`, because no index has the records of {origin}. Drop it, or "
               "add a new optional member that has it.",
               word);
    }

    void compare_types(const std::string& name, const Json& before, const Json& after) {
        for (const auto& change : find_type_changes(before, after, name, later_.expectation)) {
            const auto& path = change.path;
            switch (change.kind) {
                using enum TypeChange::Kind;
                case narrowed:
                    report(path,
                           "has the type {0} in {origin}, and not all such values fit {1}. "
                           "Keep that type or widen it{3}, or use a new {2}.",
                           change.before, change.after, name.empty() ? "collection" : "member",
                           change.before.starts_with("ref ") ? " to `key`" : "");
                    break;
                case gets_reference: report_missing_index(path, "ref"); break;
                case becomes_public:
                    report(path, "is private in {origin}, so records have only its digest. Keep it "
                                 "private, or add a public member with a new name.");
                    break;
                case becomes_private:
                    report(path, "is public in {origin}, so records have its plain value. Keep it "
                                 "public, or add a private member with a new name.");
                    break;
                case required:
                    report(path, "is required, but records of {origin} can lack it. A nested "
                                 "member has no default, so make it optional with `?`.");
                    break;
                case removed:
                    report(path, "is missing, but records of {origin} can have it. A nested member "
                                 "cannot be renamed or removed, so keep it, if only as optional.");
                    break;
            }
        }
    }

    const EarlierCollection& earlier_;
    const LaterCollection& later_;
    RecordLayout old_;
    RecordLayout new_;
    std::vector<std::string> hazards_;
};

}  // namespace

std::vector<std::string> find_record_hazards(const EarlierCollection& earlier,
                                             const LaterCollection& later) {
    return HazardSearch{earlier, later}.run();
}

}  // namespace registers
