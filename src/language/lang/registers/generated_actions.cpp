// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/generated_actions.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "contract/decimal_range.hpp"
#include "lang/cursor.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/erasure.hpp"
#include "lang/registers/file_types.hpp"
#include "lang/registers/formulas.hpp"
#include "lang/registers/numbers.hpp"
#include "lang/registers/reasons.hpp"
#include "lang/registers/refusals.hpp"
#include "lang/registers/sign_offs.hpp"
#include "lang/registers/signed_certificates.hpp"
#include "lang/registers/signed_writes.hpp"
#include "lang/registers/storage_functions.hpp"
#include "lang/rights/moved_values.hpp"
#include "lang/rights/path_code.hpp"
#include "lang/rights/rights_code.hpp"

namespace lang {

namespace {

using base::quote_json;

/// The lowest `tx_gas_max`, so every network accepts it.
constexpr std::string_view kGeneratedGas = "650_000";
/// The allowed values of a string in a schema.
constexpr std::size_t kListedNamesMax = 64;
/// Of a function token.
constexpr std::size_t kListedRolesMax = 16;

std::string write_type(const TypeExpr& type);

std::string write_members(const std::vector<TypeExpr::Member>& members,
                          std::string_view separator) {
    std::string text;
    for (const auto& member : members)
        text += fmt::format("{}{}{}: {}", text.empty() ? "" : separator, member.name,
                            member.optional ? "?" : "", write_type(member.type_expr));
    return text;
}

std::string write_type(const TypeExpr& type) {
    if (type.name == "private") {
        std::string readers = kOwnerMember;
        for (const auto& reader : type.readers) readers += ", " + reader;
        return (type.is_for_owner ? "private(" + readers + ") " : "private ") +
               write_type(type.item.front());
    }
    if (type.name == "file" && type.max) return limits_of_file(type).to_source();
    if (type.decimals > 0 && type.min && type.max)
        return contract::DecimalRange{type.decimals, *type.min, *type.max}.to_source();
    std::string text = type.target.empty() ? type.name : "ref " + type.target;
    if (type.name == "{}") text = "{ " + write_members(type.members, "; ") + " }";
    if (type.name == "[]") text = '[' + write_type(type.item.front()) + ']';
    if (type.decimals > 0) text += fmt::format("({})", type.decimals);
    if (type.min && type.max) text += fmt::format("({}..{})", *type.min, *type.max);
    auto choices = type.choices;
    for (auto& choice : choices) choice = quote_json(choice);
    return choices.empty() ? text : fmt::format("{}({})", text, fmt::join(choices, ", "));
}

class ActionWriter {
  public:
    ActionWriter(const Collection& collection, const File& file, const TypeTable& types,
                 SourceWriter& out)
        : file_{file},
          collection_{collection},
          rules_{collection.declared->members},
          noun_{name_record(collection)},
          members_{types.members_of(collection.type_expr)},
          out_{out} {}

    void write(const Right& right) {
        out_.set_origin(right.position);
        if (right.verb == "create") write_create(right);
        if (right.verb == "update") write_update(right);
        if (right.verb == "delete") write_delete(right);
        if (right.verb == "erase") write_erase(right);
        if (right.verb == "recompute") write_recompute(right);
        if (!right.sign_off.empty()) write_signing(right);
        out_.close();
    }

  private:
    void open(const Right& right, std::string parameters, const std::string& key_prefix) {
        if (takes_reason(right, collection_, file_))
            parameters += ", " + write_reason_parameter(right, collection_);
        auto head = fmt::format("action {}({})", name_action(right, collection_), parameters);
        // A divided `update` tests the roles itself, so it can have more than a token can list.
        const bool omits_roles = right.verb == "update" && !collection_.declared->updates.empty() &&
                                 !right.for_any_owner && right.roles.size() > kListedRolesMax;
        if (!right.roles.empty() && !omits_roles)
            head += fmt::format(" by {}", fmt::join(right.roles, ", "));
        if (right.for_any_owner) head += " for any owner";
        if (right.needs_own_key) head += " with own key";
        // No `check` may prevent an erasure, and it changes nothing that is counted.
        out_.open_function(fmt::format("{} gas {}", head, kGeneratedGas), collection_.name,
                           right.verb == "erase");
        for (const auto& member : rules_)
            if (right.verb == "create" && gets_number(collection_, member))
                out_.add(fmt::format("if (!exists(record.{0})) {{ record.{0} = {1}(); }}",
                                     member.name, name_numberer(collection_, member, file_)));
        out_.add(fmt::format("let _key = {};", write_key(collection_, key_prefix)));
        if (right.needs_reason && has_private_reason(right, collection_))
            out_.add(R"(require(reason != none, "a reason is required");)");
        else if (right.needs_reason && file_.generation >= 4)
            write_blank_reason_check(out_);
    }

    /// The members that `create` and `update` take.
    [[nodiscard]] std::string write_record_parameter(bool is_update) const {
        std::vector<TypeExpr::Member> taken;
        for (std::size_t i = 0; i < rules_.size(); ++i) {
            const auto& member = rules_[i];
            if (!is_taken_by(is_update ? "update" : "create", member)) continue;
            taken.push_back(members_[i]);
            if (member.value || (is_update ? is_kept(member) : gets_number(collection_, member)))
                taken.back().optional = true;
        }
        auto members = write_members(taken, "; ");
        if (const auto files = list_removable_files(); is_update && !files.empty())
            members += fmt::format(R"(; {}?: [string("{}")](0..{}))", contract::kRemoveFilesMember,
                                   fmt::join(files, R"(", ")"), files.size());
        return "record: { " + members + " }";
    }

    [[nodiscard]] std::vector<std::string> list_removable_files() const {
        std::vector<std::string> names;
        for (const auto& member : rules_)
            if (const Field& field = *find_field(collection_.type, member.name);
                field.optional && is_file(field.type) && !member.is_initial)
                names.push_back(member.name);
        return names;
    }

    [[nodiscard]] std::string write_key_parameters() const {
        std::vector<TypeExpr::Member> parts;
        for (std::size_t i = 0; i < rules_.size(); ++i)
            if (rules_[i].is_key) parts.push_back(members_[i]);
        return write_members(parts, ", ");
    }

    /// Whether the member stays if `update` is not given it.
    [[nodiscard]] bool is_kept(const MemberRules& member) const {
        const Type& type = find_field(collection_.type, member.name)->type;
        return type.has_private || is_file_or_files(type) || member.office_pattern;
    }

    void require_condition(const Right& right, const std::string& record) {
        if (!right.condition) return;
        out_.set_origin(right.condition->tokens.front().position);
        out_.add(fmt::format("require({}, {});",
                             write_right_condition(*right.condition, collection_, file_, record),
                             quote_json(name_unmet_condition(right, collection_))));
        out_.set_origin(right.position);
    }

    void require_record(const std::string& record) {
        out_.add(fmt::format("require(exists({}), {});", record,
                             write_refusal(kRecordMissing, {{noun_ + ' ', "_key"}})));
    }

    /// For an action that does not assign the record, because an assignment checks this itself.
    void require_owner(const Right& right, const std::string& record) {
        if (!collection_.is_owned || right.for_any_owner) return;
        out_.add(fmt::format(R"(require(__organisation != "", "{}");)", kOnlyStaffRefusal));
        out_.add(fmt::format("require(exists({0}.owner) && {0}.owner == __organisation, {1});",
                             record, write_refusal(kRecordForeign, {{noun_}})));
    }

    void require_revision() {
        out_.add(fmt::format(
            "require(_stored.revision == revision, {});",
            write_refusal(kRecordChanged, {{noun_ + ' ', "_key"}, {"", "text(revision)"}})));
    }

    void read_stored(const Right& right) {
        require_record(collection_.name + "[_key]");
        out_.add(fmt::format("let _stored = {}[_key];", collection_.name));
        require_condition(right, "_stored");
    }

    void emit(std::string_view past) {
        out_.add(fmt::format(R"(emit("{} {}", {{ key: _key }});)", past, noun_));
    }

    void write_create(const Right& right) {
        open(right, write_record_parameter(false), "record.");
        out_.add(fmt::format("require(!exists({}[_key]), {});", collection_.name,
                             write_refusal(kRecordExists, {{noun_ + ' ', "_key"}})));
        std::vector<std::string> added;
        for (const auto& member : rules_) {
            if (gets_number(collection_, member))
                added.push_back(member.name + ": record." + member.name);
            if (!member.value) continue;
            out_.set_origin(member.value->position);
            if (!member.is_initial)
                out_.add(fmt::format("if (!exists(record.{0})) {{ record.{0} = {1}; }}",
                                     member.name, member.value_source));
            added.push_back(member.name + ": " +
                            (member.is_initial ? member.value_source : "record." + member.name));
        }
        out_.set_origin(right.position);
        write_create_rights(collection_, file_, out_);
        out_.add(fmt::format(
            "{}[_key] = record{};", collection_.name,
            added.empty() ? "" : fmt::format(" with {{ {} }}", fmt::join(added, ", "))));
        if (right.condition) out_.add(fmt::format("let _stored = {}[_key];", collection_.name));
        require_condition(right, "_stored");
        emit("Created");
    }

    void write_update(const Right& right) {
        open(right, write_record_parameter(true) + ", revision: int", "record.");
        read_stored(right);
        require_revision();
        const auto kept =
            right.condition ? write_kept_references_test(*right.condition, collection_, file_) : "";
        if (has_partial_rights(collection_) || !kept.empty()) out_.add("let _old = _stored;");
        remove_files();
        for (std::size_t i = 0; i < rules_.size(); ++i) {
            const auto& member = rules_[i];
            if (member.is_key || !is_taken_by("update", member)) continue;
            const auto copy = fmt::format("_stored.{0} = record.{0};", member.name);
            const auto if_given = fmt::format("if (exists(record.{})) {{ {} }}", member.name, copy);
            if (member.value || is_kept(member))
                out_.add(if_given);
            else if (members_[i].optional)
                out_.add(fmt::format("{} else {{ delete _stored.{}; }}", if_given, member.name));
            else
                out_.add(copy);
        }
        if (!kept.empty()) {
            out_.open("if (!(" + kept + "))");
            require_condition(right, "_stored");
            out_.close();
        }
        write_update_rights(collection_, file_, out_);
        if (has_partial_rights(collection_)) write_moved_values_check(collection_, file_, out_);
        out_.add(collection_.name + "[_key] = _stored;");
        emit("Updated");
    }

    void remove_files() {
        const auto names = list_removable_files();
        if (names.empty()) return;
        out_.open(fmt::format("if (exists(record.{}))", contract::kRemoveFilesMember));
        out_.open(fmt::format("for (_name in record.{})", contract::kRemoveFilesMember));
        for (const auto& name : names)
            out_.add(fmt::format(R"(if (_name == "{0}") {{ delete _stored.{0}; }})", name));
        out_.close();
        out_.close();
    }

    void write_delete(const Right& right) {
        open(right, write_key_parameters(), "");
        read_stored(right);
        out_.add(fmt::format("delete {}[_key];", collection_.name));
        write_deleted_states(collection_, file_, out_);
        emit("Deleted");
    }

    /// It writes even if no value changes, because a record is outdated until its next write.
    void write_recompute(const Right& right) {
        open(right, write_key_parameters(), "");
        read_stored(right);
        out_.add(collection_.name + "[_key] = _stored;");
        emit("Recomputed");
    }

    void write_erase(const Right& right) {
        const auto names = list_erasable_names(collection_, file_);
        const bool is_listed = names.size() <= kListedNamesMax;
        open(right,
             fmt::format("{}, erased: [string({})](1..{})", write_key_parameters(),
                         is_listed ? fmt::format(R"("{}")", fmt::join(names, R"(", ")")) : "1..64",
                         std::min(names.size(), kListedNamesMax)),
             "");
        if (!is_listed)
            out_.add(fmt::format(R"(for (_name in erased) {{ require(_name == "{}", {}); }})",
                                 fmt::join(names, R"(" || _name == ")"),
                                 R"("only private and removed members can be erased")"));
        if (file_.generation >= 3)
            erase_all_values(right);
        else
            clear_members(right);
        emit("Erased private values of");
    }

    void erase_all_values(const Right& right) {
        out_.add(R"(let _owner = "";)");
        // A deleted record has no members that a condition could test.
        const bool needs_record =
            right.condition && !find_member_uses(*right.condition, collection_).empty();
        if (!needs_record) out_.open(fmt::format("if (exists({}[_key]))", collection_.name));
        clear_members(right);
        read_owner("_stored");
        if (!needs_record) {
            out_.add_else();
            const auto note =
                fmt::format("{}[{}]", name_index(file_), write_note_key(collection_, "_key"));
            require_record(note);
            out_.add("let _note = " + note + ';');
            require_condition(right, "_note");
            require_owner(right, "_note");
            read_owner("_note");
            out_.close();
        }
        out_.add("let _members = erased;");
        std::vector<std::string> renames;
        for (const auto& [name, earlier] : list_names_erased_along(collection_, file_))
            // Without `string`, the literal would have to be one of the allowed values.
            renames.push_back(
                fmt::format(R"(if (_name == "{}") {{ _members = push(_members, string({})); }})",
                            name, quote_json(earlier)));
        if (!renames.empty()) {
            out_.open("for (_name in erased)");
            for (const auto& line : renames) out_.add(line);
            out_.close();
        }
        out_.add(fmt::format(R"(__erase("{}", _key, {{ members: _members, owner: _owner }});)",
                             collection_.name));
    }

    void read_owner(const std::string& record) {
        if (collection_.is_owned)
            out_.add(
                fmt::format("if (exists({0}.owner)) {{ _owner = string({0}.owner); }}", record));
    }

    void clear_members(const Right& right) {
        read_stored(right);
        const auto erased_along = list_names_erased_along(collection_, file_);
        out_.open("for (_name in erased)");
        for (const auto& name : list_erasable_members(collection_, file_)) {
            auto is_named = "_name == " + quote_json(name);
            for (const auto& [successor, earlier] : erased_along)
                if (earlier == name)
                    is_named = fmt::format(R"(({} || _name == "{}"))", is_named, successor);
            const Field& field = *find_field(collection_.type, name);
            out_.open(fmt::format("if ({}{})", is_named,
                                  field.optional ? " && exists(_stored." + name + ')' : ""));
            write_clearing("_stored." + name, field.type, out_);
            out_.close();
        }
        out_.close();
        for (const auto& sign_off : collection_.declared->sign_offs)
            out_.add(fmt::format("if (exists(_stored.{0}) && {1}({2}[_key], _stored)) {{ {3}; }}",
                                 sign_off.name, name_generated("__changes_", collection_, file_),
                                 collection_.name,
                                 file_.generation >= 4 && right.is_inherited && sign_off.locks
                                     ? "fail(" + write_lock_refusal(collection_, sign_off) + ')'
                                     : "delete _stored." + sign_off.name));
        out_.add("_stored.revision = _stored.revision + 1;");
        out_.add(fmt::format("{}[_key] = {};", collection_.name,
                             write_stored_form(collection_, file_, "_key", "_stored")));
    }

    /// Writes `sign` or `unsign`.
    void write_signing(const Right& right) {
        const auto& name = right.sign_off;
        const bool signs = right.verb == "sign";
        open(right, write_key_parameters() + ", revision: int", "");
        read_stored(right);
        require_owner(right, "_stored");
        require_revision();
        if (file_.generation >= 4) out_.add("let _old = _stored;");
        if (signs) {
            add_sign_off(*find_sign_off(collection_, name));
        } else {
            out_.add(fmt::format(R"(require(exists(_stored.{0}), "this {1} has no sign-off {0}");)",
                                 name, noun_));
            out_.add(fmt::format("delete _stored.{};", name));
        }
        out_.add(name_generated("__store_", collection_, file_) +
                 (file_.generation >= 4 ? fmt::format("(_key, _stored, true, _old, {});", !signs)
                                        : "(_key, _stored);"));
        emit(signs ? "Signed" : "Withdrew a sign-off of");
    }

    void add_sign_off(const SignOff& sign_off) {
        if (has_formulas(collection_))
            out_.add(fmt::format("require(!{}(_stored, {}(_key, _stored)), "
                                 R"("this {} must be recomputed before it is signed");)",
                                 name_generated("__changes_", collection_, file_),
                                 name_computer(collection_, file_), noun_));
        out_.add(fmt::format(
            R"(require(!exists(_stored.{0}), "this {1} has the sign-off {0} already");)",
            sign_off.name, noun_));
        if (sign_off.excludes_authors)
            out_.add(fmt::format(
                "require({}, {});",
                file_.generation >= 4
                    ? '!' + name_generated("__wrote_", collection_, file_) + "(_key)"
                    : "__accept_signer(" + write_authors_key(collection_, sign_off, "_key") + ')',
                write_refusal(kSignerIsAuthor, {{noun_}})));
        write_signed_values_note(collection_, sign_off, file_, out_);
        out_.add(fmt::format("_stored.{} = {{ at: __instant(__time), by: __caller, meaning: {} }};",
                             sign_off.name, quote_json(sign_off.meaning)));
    }

    const File& file_;
    const Collection& collection_;
    const std::vector<MemberRules>& rules_;
    std::string noun_;
    std::vector<TypeExpr::Member> members_;  // in the order of the rules
    SourceWriter& out_;
};

}  // namespace

void write_actions(const Collection& collection, const File& file, const TypeTable& types,
                   SourceWriter& out) {
    ActionWriter writer{collection, file, types, out};
    for (const auto& right : collection.declared->rights) writer.write(right);
}

std::string name_action(const Right& right, const Collection& collection) {
    return right.verb + '_' + collection.declared->singular +
           (right.sign_off.empty() ? "" : '_' + right.sign_off);
}

}  // namespace lang
