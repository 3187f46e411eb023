// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/generated_actions.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lang/cursor.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/erasure.hpp"
#include "lang/registers/file_types.hpp"
#include "lang/registers/refusals.hpp"

namespace lang {

namespace {

using base::quote_json;

/// The lowest `tx_gas_max`, so every network accepts it.
constexpr std::string_view kGeneratedGas = "650_000";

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
    if (type.name == "private")
        return (type.is_for_owner ? "private(owner) " : "private ") + write_type(type.item.front());
    if (type.name == "file" && type.max) return limits_of_file(type).to_source();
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
        out_.close();
    }

  private:
    void open(const Right& right, const std::string& parameters, const std::string& key_prefix) {
        auto head =
            fmt::format("action {}_{}({})", right.verb, collection_.declared->singular, parameters);
        if (!right.roles.empty()) head += fmt::format(" by {}", fmt::join(right.roles, ", "));
        // No `check` may prevent an erasure, and it changes nothing that is counted.
        out_.open_function(fmt::format("{}{} gas {}", head,
                                       right.for_any_owner ? " for any owner" : "", kGeneratedGas),
                           collection_.name, right.verb == "erase");
        out_.add(fmt::format("let _key = {};", write_key(collection_, key_prefix)));
    }

    /// The members that `create` and `update` take.
    [[nodiscard]] std::string write_record_parameter(bool is_update) const {
        std::vector<TypeExpr::Member> taken;
        for (std::size_t i = 0; i < rules_.size(); ++i) {
            if (rules_[i].is_initial) continue;
            taken.push_back(members_[i]);
            if (rules_[i].value || (is_update && is_kept(rules_[i]))) taken.back().optional = true;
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
        return type.has_private || is_file_or_files(type);
    }

    void require_condition(const Right& right, const std::string& record) {
        if (!right.condition) return;
        const auto& [tokens, message] = *right.condition;
        const auto usual =
            fmt::format("this {} can only be {}d if {}", noun_, right.verb, quoted(spell(tokens)));
        out_.set_origin(tokens.front().position);
        out_.add(fmt::format("require({}, {});",
                             write_condition(*right.condition, collection_, record),
                             quote_json(message.empty() ? usual : message)));
        out_.set_origin(right.position);
    }

    void read_stored(const Right& right) {
        out_.add(fmt::format("require(exists({}[_key]), {});", collection_.name,
                             write_refusal(kRecordMissing, {{noun_ + ' ', "_key"}})));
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
            if (!member.value) continue;
            out_.set_origin(member.value->position);
            if (!member.is_initial)
                out_.add(fmt::format("if (!exists(record.{0})) {{ record.{0} = {1}; }}",
                                     member.name, member.value_source));
            added.push_back(member.name + ": " +
                            (member.is_initial ? member.value_source : "record." + member.name));
        }
        out_.set_origin(right.position);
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
        out_.add(fmt::format(
            "require(_stored.revision == revision, {});",
            write_refusal(kRecordChanged, {{noun_ + ' ', "_key"}, {"", "text(revision)"}})));
        remove_files();
        for (std::size_t i = 0; i < rules_.size(); ++i) {
            const auto& member = rules_[i];
            if (member.is_key || member.is_initial) continue;
            const auto copy = fmt::format("_stored.{0} = record.{0};", member.name);
            const auto if_given = fmt::format("if (exists(record.{})) {{ {} }}", member.name, copy);
            if (member.value || is_kept(member))
                out_.add(if_given);
            else if (members_[i].optional)
                out_.add(fmt::format("{} else {{ delete _stored.{}; }}", if_given, member.name));
            else
                out_.add(copy);
        }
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
        emit("Deleted");
    }

    void write_erase(const Right& right) {
        const auto names = list_erasable_members(collection_, file_);
        open(right,
             fmt::format(R"({}, erased: [string("{}")](1..{}))", write_key_parameters(),
                         fmt::join(names, R"(", ")"), names.size()),
             "");
        read_stored(right);
        out_.open("for (_name in erased)");
        for (const auto& name : names) {
            const Field& field = *find_field(collection_.type, name);
            out_.open(fmt::format(R"(if (_name == "{}"{}))", name,
                                  field.optional ? " && exists(_stored." + name + ')' : ""));
            write_clearing("_stored." + name, field.type, out_);
            out_.close();
        }
        out_.close();
        out_.add("_stored.revision = _stored.revision + 1;");
        out_.add(collection_.name + "[_key] = _stored;");
        emit("Erased private values of");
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

}  // namespace lang
