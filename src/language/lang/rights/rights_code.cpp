// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/rights_code.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "lang/cursor.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/parse_register.hpp"
#include "lang/registers/reasons.hpp"
#include "lang/registers/refusals.hpp"
#include "lang/registers/storage_functions.hpp"
#include "lang/rights/columns.hpp"
#include "lang/rights/path_code.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

using base::quote_json;
using RoleNames = std::vector<std::string>;
using RightNumbers = std::vector<std::size_t>;  // in Declaration::updates

/// Leaves room for the names of a column and two states in the 256 bytes of a refusal.
constexpr std::size_t kNamedRolesBytesMax = 100;

constexpr const char* kHasAnyRole = R"(
function __has_any_role(_roles: [string]): bool {
    for (_role in _roles) { if (has_role(_role)) { return true; } }
    return false;
})";

constexpr const char* kFindObstacle = R"(
function __find_obstacle(_obstacles: [string], _rights: [int]): string {
    let _found = "-";
    for (_right in _rights) {
        let _obstacle = _obstacles[_right];
        if (_obstacle == "" || _found == "-") { _found = _obstacle; }
    }
    return _found;
})";

constexpr const char* kMemberDiffers = R"(
function __differs_{0}(_old: __{0}, _new: __{0}, _name: string): bool {{
    if (__find_member(_old, _name) == 0) {{ return __find_member(_new, _name) != 0; }}
    return __find_member(_new, _name) == 0 || !__same(__member(_old, _name), __member(_new, _name));
}})";

constexpr const char* kColumnTests = R"(for (_group in [{groups}]) {{
    for (_name in _group.columns) {{
        if (!__differs_{id}(_old, _stored, _name)) {{ continue; }}
        _obstacle = __find_obstacle(_obstacles, _group.rights);
        require(_obstacle != "-", {refusal});
        require(_obstacle == "", _obstacle);
        break;
    }}
}})";

constexpr const char* kStepTests = R"(let _is_step = false;
for (_step in [{steps}]) {{
    if (_step.to != _to) {{ continue; }}
    for (_state in _step.from) {{
        if (_state != _from) {{ continue; }}
        _obstacle = __find_obstacle(_obstacles, _step.rights);
        require(_obstacle != "-", {refusal});
        require(_obstacle == "", _obstacle);
        _is_step = true;
    }}
}}
require(_is_step, {missing});)";

std::string write_text_list(const std::vector<std::string>& texts) {
    return base::write_json(base::Json(base::Json::Array(texts.begin(), texts.end())));
}

std::string write_role_test(const RoleNames& roles) {
    return roles.size() == 1 ? "has_role(" + quote_json(roles.front()) + ')'
                             : "__has_any_role(" + write_text_list(roles) + ')';
}

std::string name_some_roles(const RoleNames& roles) {
    std::string text;
    for (const auto& role : roles)
        if (text.size() + role.size() <= kNamedRolesBytesMax)
            text += (text.empty() ? "" : " or ") + role;
    return text;
}

/// Returns the test whether a record still has its value in a member that the column replaces.
std::string write_unconverted_test(const Collection& collection, const std::string& column,
                                   const std::string& record) {
    std::string test;
    for (const auto& member : collection.declared->members)
        if (member.successor == column)
            test += (test.empty() ? "" : " || ") +
                    write_presence_test(record, *find_field(collection.type, member.name));
    return test;
}

/// Declares `_from`.  It is empty for a record whose column is still to be converted.
void write_present_state(const Collection& collection, const StateColumn& column,
                         const std::string& record, SourceWriter& out) {
    const auto& name = column.member->name;
    out.add(fmt::format("let _from = {};", quote_json(column.first)));
    if (const auto test = write_unconverted_test(collection, name, record); !test.empty())
        out.add(fmt::format(R"(if ({}) {{ _from = ""; }})", test));
    out.add(fmt::format("if ({}) {{ _from = {}.{}; }}",
                        write_presence_test(record, *find_field(collection.type, name)), record,
                        name));
}

class UpdateGuard {
  public:
    UpdateGuard(const Collection& collection, const File& file, SourceWriter& out)
        : collection_{collection},
          rights_{collection.declared->updates},
          file_{file},
          id_{name_generated("", collection, file)},
          out_{out} {}

    void run() {
        read_reason();
        out_.add(R"(let _obstacle = "";)");
        out_.add("let _obstacles = [_obstacle];");  // gives the list its type
        out_.add("_obstacles = [];");
        for (const auto& right : rights_) add_obstacle(right);
        out_.set_origin(rights_.front().position);
        test_columns();
        for (const auto& column : list_state_columns(collection_, file_)) test_state(column);
        // A call that changes nothing still raises the revision.
        require_one_of(select([](const Right&) { return true; }), kRevisionMember);
    }

  private:
    template <class Test>
    [[nodiscard]] RightNumbers select(const Test& is_wanted) const {
        RightNumbers numbers;
        for (std::size_t i = 0; i < rights_.size(); ++i)
            if (is_wanted(rights_[i])) numbers.push_back(i);
        return numbers;
    }

    [[nodiscard]] std::string name_roles(const RightNumbers& numbers) const {
        RoleNames roles;
        for (const auto number : numbers) add_new_names(roles, rights_[number].roles);
        return name_some_roles(roles);
    }

    [[nodiscard]] std::string write_holders(const RightNumbers& numbers) const {
        return fmt::format("rights: [{}], roles: {}", fmt::join(numbers, ", "),
                           quote_json(name_roles(numbers)));
    }

    [[nodiscard]] std::string write_differs(const std::string& name) const {
        return fmt::format("__differs_{}(_old, _stored, {})", id_, name);
    }

    /// The action itself demands what all of its rights do.
    [[nodiscard]] bool demands_alone(const Right& right, bool Right::* need) const {
        return right.*need && !std::ranges::all_of(rights_, need);
    }

    void read_reason() {
        if (select([&](auto& right) { return demands_alone(right, &Right::needs_reason); }).empty())
            return;
        out_.add(R"(let _has_reason = exists(__reason) && __json(__reason) != "[]";)");
        if (has_private_reason(rights_.front(), collection_)) return;
        out_.open("if (_has_reason)");
        out_.add("let reason = __reason;");
        write_blank_reason_check(out_);
        out_.close();
    }

    /// A missing member must not stop the call, because another right may allow it.
    [[nodiscard]] std::string write_condition_test(const Condition& condition,
                                                   const std::string& record) const {
        std::string test;
        for (const auto& name : list_needed_optionals(condition, collection_))
            test += fmt::format("exists({}.{}) && ", record, name);
        return test + '(' + write_right_condition(condition, collection_, file_, record) + ')';
    }

    void add_obstacle(const Right& right) {
        std::string tests;
        const auto unless = [&](const std::string& test, std::string_view obstacle) {
            tests += fmt::format("{}if (!({})) {{ _obstacle = {}; }}",
                                 tests.empty() ? "" : " else ", test, quote_json(obstacle));
        };
        if (!right.roles.empty()) unless(write_role_test(right.roles), "-");
        if (const auto& condition = right.condition) {
            auto test = write_condition_test(*condition, "_old");
            if (const auto kept = write_kept_references_test(*condition, collection_, file_);
                !kept.empty())
                test += fmt::format(" && ({} || {})", kept,
                                    write_condition_test(*condition, "_stored"));
            unless(test, name_unmet_condition(right, collection_));
        }
        if (demands_alone(right, &Right::needs_own_key))
            unless("__held == 0", kOwnKeyNeeded.pattern);
        if (demands_alone(right, &Right::needs_reason))
            unless("_has_reason", "a reason is required");
        out_.set_origin(right.condition ? right.condition->tokens.front().position
                                        : right.position);
        out_.add(R"(_obstacle = "";)");
        out_.add(tests);
        out_.add("_obstacles = push(_obstacles, _obstacle);");
    }

    void require_one_of(const RightNumbers& numbers, const std::string& column) {
        out_.add(fmt::format("_obstacle = __find_obstacle(_obstacles, [{}]);",
                             fmt::join(numbers, ", ")));
        out_.add(fmt::format(R"(require(_obstacle != "-", {});)",
                             numbers.empty()
                                 ? write_refusal(kColumnFixed, {{column}})
                                 : write_refusal(kColumnRight, {{column}, {name_roles(numbers)}})));
        out_.add(R"(require(_obstacle == "", _obstacle);)");
    }

    void test_columns() {
        std::map<std::string, RightNumbers> by_member;
        for (const auto number : select([](const Right& right) { return !right.step; })) {
            const auto& columns = rights_[number].columns;
            for (const auto& name : columns.empty() ? list_field_names(collection_.type)
                                                    : list_column_members(collection_, columns))
                by_member[name].push_back(number);
        }
        std::map<RightNumbers, std::vector<std::string>> by_rights;
        for (const auto& member : collection_.declared->members)
            if (!member.is_key && is_taken_by("update", member) &&
                !(member.successor.empty() && has_steps(collection_, member.name)))
                by_rights[by_member[member.name]].push_back(member.name);
        std::vector<std::string> groups;
        for (const auto& [numbers, names] : by_rights) {
            if (numbers.empty())
                out_.add(fmt::format("for (_name in {}) {{ require(!{}, {}); }}",
                                     write_text_list(names), write_differs("_name"),
                                     write_refusal(kColumnFixed, {{"", "_name"}})));
            else
                groups.push_back(fmt::format("{{ columns: {}, {} }}", write_text_list(names),
                                             write_holders(numbers)));
        }
        if (groups.empty()) return;
        out_.add_lines(fmt::format(
            kColumnTests, fmt::arg("groups", fmt::format("{}", fmt::join(groups, ", "))),
            fmt::arg("id", id_),
            fmt::arg("refusal",
                     write_refusal(kColumnRight, {{"", "_name"}, {"", "_group.roles"}}))));
    }

    /// Each pair of states is in at most one item.
    [[nodiscard]] std::string write_steps(const std::string& column) const {
        std::map<std::pair<std::string, std::string>, RightNumbers> by_states;
        for (std::size_t i = 0; i < rights_.size(); ++i)
            if (const auto& step = rights_[i].step;
                step && covers_member(collection_, rights_[i].columns, column))
                for (const Token& from : step->from)
                    by_states[{from.text, step->to.text}].push_back(i);
        std::map<std::pair<std::string, RightNumbers>, std::vector<std::string>> sources;
        for (const auto& [states, numbers] : by_states)
            sources[{states.second, numbers}].push_back(states.first);
        std::string items;
        for (const auto& [target, from] : sources)
            items += fmt::format("{}{{ from: {}, to: {}, {} }}", items.empty() ? "" : ", ",
                                 write_text_list(from), quote_json(target.first),
                                 write_holders(target.second));
        return items;
    }

    /// Returns the test whether the column gets its first value, which is no step: the first state,
    /// or the result of a conversion.  The contract can check that only if the earlier member had
    /// public choices too.
    [[nodiscard]] std::string write_filling_test(const StateColumn& column) const {
        const Field& field = *find_field(collection_.type, column.member->name);
        std::string converts = R"(_from == "" && _to != "")";
        for (const auto& member : collection_.declared->members) {
            const Field& old = *find_field(collection_.type, member.name);
            if (member.successor == field.name && old.type.is(Type::Kind::text) &&
                old.type.limits && !old.type.limits->choices.empty())
                converts += fmt::format(" && (!({}) || _old.{} == _to || {})",
                                        write_presence_test("_old", old), old.name,
                                        write_role_test(column.creators));
        }
        return fmt::format(R"(!exists(_old.{}) && (_from == _to && _to != "" || {}))", field.name,
                           converts);
    }

    void test_state(const StateColumn& column) {
        const auto& name = column.member->name;
        const Field& field = *find_field(collection_.type, name);
        auto changes = write_differs(quote_json(name));
        // Clearing the replaced member alone would lead back to the first state.
        if (const auto test = write_unconverted_test(collection_, name, "_old");
            field.optional && !test.empty())
            changes += fmt::format(" || !exists(_old.{}) && ({}) && !({})", name, test,
                                   write_unconverted_test(collection_, name, "_stored"));
        out_.open("if (" + changes + ')');
        write_present_state(collection_, column, "_old", out_);
        out_.add(R"(let _to = "";)");
        out_.add(fmt::format("if ({}) {{ _to = _stored.{}; }}",
                             write_presence_test("_stored", field), name));
        if (field.optional) {
            out_.open("if (" + write_filling_test(column) + ')');
            require_one_of(select([](const Right& right) { return right.columns.empty(); }), name);
            out_.add_else();
        }
        out_.add_lines(fmt::format(
            kStepTests, fmt::arg("steps", write_steps(name)),
            fmt::arg("refusal",
                     write_refusal(kStepRight,
                                   {{name}, {"", "_from"}, {"", "_to"}, {"", "_step.roles"}})),
            fmt::arg("missing",
                     write_refusal(kStepMissing, {{name}, {"", "_from"}, {"", "_to"}}))));
        if (field.optional) out_.close();
        out_.close();
    }

    const Collection& collection_;
    const std::vector<Right>& rights_;
    const File& file_;
    std::string id_;  // the end of generated names
    SourceWriter& out_;
};

std::string write_deletion_note(const Collection& collection, const File& file) {
    return fmt::format("{}[{}]", name_index(file), write_note_key(collection, "_key"));
}

std::string write_restorer_test(const Collection& collection, const RoleNames& roles) {
    const auto noun = name_record(collection);
    if (roles.empty())
        return fmt::format("require(false, {});", write_refusal(kKeyClosed, {{noun}}));
    return fmt::format("require({}, {});", write_role_test(roles),
                       write_refusal(kRestoreRight, {{noun}, {name_some_roles(roles)}}));
}

/// With steps alone, deleting and creating again is the only way to correct a record.
void require_right_to_all_columns(const Collection& collection, SourceWriter& out) {
    auto rights = collection.declared->updates;
    std::erase_if(rights, [](const Right& right) { return right.step.has_value(); });
    if (rights.empty()) return;
    RoleNames roles;
    for (const auto& right : rights) {
        if (!is_unrestricted(right)) continue;
        if (right.roles.empty()) return;
        add_new_names(roles, right.roles);
    }
    for (const auto& right : collection.declared->state_creators) add_new_names(roles, right.roles);
    out.add(write_restorer_test(collection, roles));
}

void require_right_to_reset(const Collection& collection, const StateColumn& column,
                            SourceWriter& out) {
    auto names = base::loose::list_texts(collection.declared->lineage.describe_predecessors(),
                                         column.member->name);
    add_new_names(names, column.member->former_names);
    names.push_back(column.member->name);
    out.open(fmt::format("for (_name in {})", write_text_list(names)));
    out.add(
        fmt::format("if (exists(_note.steps) && __find_member(_note.steps, _name) != 0) {{ {} }}",
                    write_restorer_test(collection, column.creators)));
    out.close();
}

void require_first_state(const Collection& collection, const StateColumn& column,
                         SourceWriter& out) {
    const auto& [member, first, creators] = column;
    const auto noun = name_record(collection);
    if (find_field(collection.type, member->name)->optional)
        out.add(fmt::format("if (!exists(record.{0})) {{ record.{0} = {1}; }}", member->name,
                            quote_json(first)));
    out.add(fmt::format(
        "require(record.{} == {}{}, {});", member->name, quote_json(first),
        creators.empty() ? "" : " || " + write_role_test(creators),
        creators.empty()
            ? write_refusal(kFirstState, {{noun}, {member->name}, {first}})
            : write_refusal(kStateRight,
                            {{noun}, {member->name}, {first}, {name_some_roles(creators)}})));
}

}  // namespace

std::string name_unmet_condition(const Right& right, const Collection& collection) {
    const auto& [tokens, message] = right.condition.value();
    if (!message.empty()) return message;
    return fmt::format("this {} can only be {}{} if {}", name_record(collection), right.verb,
                       right.verb.ends_with('e') ? "d" : "ed", quoted(spell(tokens)));
}

void write_update_rights(const Collection& collection, const File& file, SourceWriter& out) {
    if (!collection.declared->updates.empty()) UpdateGuard{collection, file, out}.run();
}

void write_create_rights(const Collection& collection, const File& file, SourceWriter& out) {
    if (collection.declared->updates.empty()) return;
    const auto columns = list_state_columns(collection, file);
    for (const auto& column : columns) require_first_state(collection, column, out);
    const auto note = write_deletion_note(collection, file);
    out.open("if (exists(" + note + "))");
    out.add("let _note = " + note + ';');
    for (const auto& column : columns) require_right_to_reset(collection, column, out);
    require_right_to_all_columns(collection, out);
    out.close();
}

void write_deleted_states(const Collection& collection, const File& file, SourceWriter& out) {
    for (const auto& column : list_state_columns(collection, file)) {
        const auto note = write_deletion_note(collection, file);
        out.open("if (true)");  // gives the variables a scope
        write_present_state(collection, column, "_stored", out);
        out.open(fmt::format("if (_from != {})", quote_json(column.first)));
        out.add("let _note = " + note + ';');
        out.add("if (!exists(_note.steps)) { _note.steps = {}; }");
        out.add(fmt::format("_note.steps.{} = true;", column.member->name));
        out.add(note + " = _note;");
        out.close();
        out.close();
    }
}

bool has_partial_rights(const Collection& collection) {
    return collection.declared &&
           (!collection.declared->updates.empty() || !collection.declared->reads.empty());
}

void write_rights_functions(const File& file, SourceWriter& out) {
    bool is_first = true;
    for (const auto& collection : file.collections) {
        if (!has_partial_rights(collection)) continue;
        out.set_origin(collection.position);
        out.add_function(fmt::format(kMemberDiffers, name_generated("", collection, file)),
                         collection.name);
        if (!std::exchange(is_first, false)) continue;
        out.add_function(kHasAnyRole, collection.name);
        out.add_function(kFindObstacle, collection.name);
    }
}

}  // namespace lang
