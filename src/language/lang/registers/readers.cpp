// SPDX-License-Identifier: Apache-2.0
#include "lang/registers/readers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <string_view>
#include <utility>

#include "lang/ownership.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/file_types.hpp"
#include "lang/registers/generated_actions.hpp"
#include "lang/registers/refusals.hpp"
#include "lang/registers/storage_functions.hpp"
#include "lang/types.hpp"

namespace lang {

using base::Json;

namespace {

constexpr const char* kSameReadersHint =
    "a call names its readers once, for all its values; use the same readers, or two actions";

constexpr std::string_view kReaderSearchBody = R"(for (one in wanted) {
    let is_found = false;
    for (other in known) { is_found = is_found || one == other; }
    if (!is_found) { return one; }
}
return "";)";

bool names_readers(const Type& type) { return !type.readers.empty(); }

/// Returns true for a private value or file, and for a list of them.
bool is_private_or_privates(const Type& type) {
    const Type& item = type.is(Type::Kind::list) ? *type.item : type;
    return item.is(Type::Kind::sealed) || (is_file(item) && item.has_private);
}

/// Returns the readers of the members that a generated action takes, each list once.
std::set<std::vector<std::string>> list_taken_readers(const Collection& collection,
                                                      const std::string& verb) {
    std::set<std::vector<std::string>> lists;
    if (verb != "create" && verb != "update") return lists;
    for (const auto& member : collection.declared->members)
        if (const Type& type = find_field(collection.type, member.name)->type;
            type.has_private && is_taken_by(verb, member))
            lists.insert(list_readers(type));
    return lists;
}

/// `update` keeps such a member if it is not given.  It removes any other one.
bool can_be_kept(const MemberRules& member) { return member.is_initial || member.value; }

std::optional<Diagnostic> check_taken_readers(const Collection& collection, const Right& right) {
    const auto lists = list_taken_readers(collection, right.verb);
    if (lists.size() > 1)
        return Diagnostic{right.position,
                          "the private members that " + quoted(right.verb) +
                              " takes have different readers",
                          kSameReadersHint};
    if (lists.empty() || right.verb != "update" ||
        std::ranges::count_if(collection.declared->members, &MemberRules::is_key) == 1)
        return std::nullopt;
    for (const auto& name : *lists.begin())
        if (const auto& reader = *find_rules(collection, name); can_be_kept(reader))
            return Diagnostic{reader.position,
                              "with a key of several members, `update` must take each reader",
                              "remove its `default` or `initial`"};
    return std::nullopt;
}

Json::Array describe_generated_readers(const Collection& collection, const Right& right) {
    const auto& key = *std::ranges::find_if(collection.declared->members, &MemberRules::is_key);
    Json::Array sources;
    for (const auto& names : list_taken_readers(collection, right.verb))
        for (const auto& name : names) {
            const auto& reader = *find_rules(collection, name);
            auto source = Json::object();
            if (right.verb == "update" && can_be_kept(reader))
                source = Json::object({{"collection", collection.name},
                                       {"key", "record." + key.name},
                                       {"member", name}});
            if (is_taken_by(right.verb, reader)) source.set("argument", "record." + name);
            if (!source.members()->empty()) sources.push_back(std::move(source));
        }
    return sources;
}

/// Finds the readers in the parameters of a written action.  A reader is named from the record
/// that has the private value.  Its functions throw the first mistake as a Diagnostic.
class ParameterReaders {
  public:
    ParameterReaders(const Function& action, const File& file) : action_{action}, file_{file} {}

    Json::Array run() && {
        std::vector<Field> parameters;
        parameters.reserve(action_.parameters.size());
        for (std::size_t i = 0; i < action_.parameters.size(); ++i)
            parameters.push_back({action_.variables.at(i).name, action_.variables.at(i).type});
        visit(make_record_type(std::move(parameters), action_.name), "");
        return std::move(found_).value_or(Json::Array{});
    }

  private:
    void visit(const Type& record, const std::string& prefix) {
        for (const Field& field : *record.fields) {
            const Type& type = field.type;
            if (!type.has_private) continue;
            if (type.is(Type::Kind::record) && !is_file(type)) {
                visit(type, prefix + field.name + '.');
                continue;
            }
            if (!is_private_or_privates(type) && has_part(type, names_readers))
                throw Diagnostic{action_.position,
                                 "the items of " + quoted(field.name) + " cannot name readers",
                                 kSameReadersHint};
            Json::Array sources;
            for (const auto& name : list_readers(type))
                sources.push_back(locate(name, record, prefix));
            if (found_ && *found_ != sources)
                throw Diagnostic{action_.position,
                                 "the private values of " + quoted(action_.name) +
                                     " have different readers",
                                 kSameReadersHint};
            found_ = std::move(sources);
        }
    }

    [[nodiscard]] Json locate(const std::string& name, const Type& record,
                              const std::string& prefix) const {
        if (has_organisation_member(record, name))
            return Json::object({{"argument", prefix + name}});
        const auto dot = name.find('.');
        if (const Field* outer =
                dot == std::string::npos ? nullptr : find_field(record, name.substr(0, dot))) {
            const auto member = name.substr(dot + 1);
            if (has_organisation_member(outer->type, member))
                return Json::object({{"argument", prefix + name}});
            for (const auto& target : file_.collections)
                if (is_ref(outer->type) && target.name == outer->type.limits->target &&
                    (has_organisation_member(target.type, member) ||
                     (target.is_owned && member == kOwnerMember)))
                    return Json::object({{"collection", target.name},
                                         {"key", prefix + outer->name},
                                         {"member", member}});
        }
        throw Diagnostic{action_.position,
                         "the reader " + quoted(name) + " is no public organisation in this call",
                         "name a parameter, as in `buyer`, or a member of a `ref`, as in "
                         "`lot.buyer` or `lot.owner`"};
    }

    const Function& action_;
    const File& file_;
    std::optional<Json::Array> found_;
};

/// Declares the variable `_RECORD_readers`.
void write_reader_list(const std::string& record, const Collection& collection,
                       std::vector<std::string> names, SourceWriter& out) {
    out.add(fmt::format(R"(let _{0}_readers = [""]; _{0}_readers = [];)", record));
    names.emplace_back(kOwnerMember);
    for (const auto& name : names)
        out.add(fmt::format("if ({2}) {{ _{0}_readers = push(_{0}_readers, {0}.{1}); }}", record,
                            name, write_presence_test(record, *find_field(collection.type, name))));
}

constexpr const char* kReadersDiffer = R"(__find_missing(_record_readers, _old_readers) != "" || )"
                                       R"(__find_missing(_old_readers, _record_readers) != "")";

void write_missing_reader(SourceWriter& out) {
    out.add("let _named = [organisation];");
    out.add("if (exists(__readers)) { _named = push(__readers, organisation); }");
    out.add("let _missing = __find_missing(_record_readers, _named);");
}

/// Builds the lists once for all members with these readers, and has each refusal once.  Otherwise
/// an action with a dozen such members does not fit into a transaction.
void write_shared_readers_check(const Collection& collection,
                                const std::vector<const Field*>& members, SourceWriter& out) {
    const auto& readers = list_readers(members.front()->type);
    out.open("if (true)");  // gives the variables a scope
    out.add(R"(let _new_path = ""; let _kept_path = "";)");
    for (const Field* member : members | std::views::reverse) {
        out.open("if (" + write_presence_test("record", *member) + ')');
        out.add(fmt::format(
            R"(if (!existed || {1}) {{ _new_path = ".{0}"; }} else {{ _kept_path = ".{0}"; }})",
            member->name, write_difference_test(*member)));
        out.close();
    }
    write_reader_list("record", collection, readers, out);
    out.open(R"(if (_new_path != ""))");
    write_missing_reader(out);
    out.add(fmt::format(
        R"(require(_missing == "", {});)",
        write_refusal(kReaderMissing,
                      {{collection.name}, {"", "key"}, {"", "_new_path"}, {"", "_missing"}})));
    out.close();
    out.open(R"(if (_kept_path != ""))");
    write_reader_list("old", collection, readers, out);
    out.add(fmt::format(
        "require(!({}), {});", kReadersDiffer,
        write_refusal(kReadersChanged, {{collection.name}, {"", "key"}, {"", "_kept_path"}})));
    out.close();
    out.close();
}

}  // namespace

const std::vector<std::string>& list_readers(const Type& type) {
    return type.is(Type::Kind::list) ? type.item->readers : type.readers;
}

std::optional<Diagnostic> check_readers(const Collection& collection) {
    if (!has_part(collection.type, names_readers)) return std::nullopt;
    if (!collection.declared || !collection.is_owned)
        return Diagnostic{collection.position,
                          "only an `owned` collection that declares its members can name readers",
                          "write " + quoted("collection " + collection.name + " owned { … }")};
    for (const auto& member : collection.declared->members) {
        const Type& type = find_field(collection.type, member.name)->type;
        if (!is_private_or_privates(type) && has_part(type, names_readers))
            return Diagnostic{member.position, "a nested member cannot name readers",
                              "make the whole member private"};
        for (const auto& name : list_readers(type))
            if (!has_organisation_member(collection.type, name))
                return Diagnostic{member.position,
                                  "the reader " + quoted(name) +
                                      " is no public organisation in this collection",
                                  "declare " + quoted(name + ": organisation;")};
    }
    for (const auto& right : collection.declared->rights)
        if (auto error = check_taken_readers(collection, right)) return error;
    return std::nullopt;
}

std::expected<Json::Array, Diagnostic> describe_readers(const Function& action,
                                                        const File& file) try {
    if (!action.is_action) return Json::Array{};
    if (action.generated_for.empty()) return ParameterReaders{action, file}.run();
    const auto& collection =
        *std::ranges::find(file.collections, action.generated_for, &Collection::name);
    for (const auto& right : collection.declared->rights)
        if (name_action(right, collection) == action.name)
            return describe_generated_readers(collection, right);
    return Json::Array{};
} catch (const Diagnostic& mistake) {
    return std::unexpected{mistake};
}

void write_readers_check(const Collection& collection, const Field& member, const File& file,
                         SourceWriter& out) {
    const auto& readers = list_readers(member.type);
    if (readers.empty()) return;
    if (file.generation >= 4 && !member.type.is(Type::Kind::list)) {
        std::vector<const Field*> alike;
        for (const Field& other : *collection.type.fields)
            if (!other.type.is(Type::Kind::list) && list_readers(other.type) == readers)
                alike.push_back(&other);
        if (alike.front()->name == member.name) write_shared_readers_check(collection, alike, out);
        return;
    }
    const auto path = '.' + member.name;
    out.open("if (" + write_presence_test("record", member) + ')');
    write_reader_list("record", collection, readers, out);
    out.open("if (!existed || " + write_difference_test(member) + ')');
    write_missing_reader(out);
    out.add(fmt::format(
        R"(require(_missing == "", {});)",
        write_refusal(kReaderMissing, {{collection.name}, {"", "key"}, {path}, {"", "_missing"}})));
    out.close();
    out.open("if (existed && " + write_presence_test("old", member) + ')');
    write_reader_list("old", collection, readers, out);
    out.open(fmt::format("if ({})", kReadersDiffer));
    const auto refusal = write_refusal(kReadersChanged, {{collection.name}, {"", "key"}, {path}});
    out.add(member.type.is(Type::Kind::list)
                ? fmt::format("for (_a in old{0}) {{ for (_b in record{0}) {{ "
                              "require(!__same(_a, _b), {1}); }} }}",
                              path, refusal)
                : fmt::format("require(!__same(old{0}, record{0}), {1});", path, refusal));
    out.close();
    out.close();
    out.close();
}

void write_reader_search(const File& file, SourceWriter& out) {
    if (std::ranges::none_of(file.collections,
                             [](const auto& one) { return has_part(one.type, names_readers); }))
        return;
    out.open_function("function __find_missing(wanted: [string], known: [string]): string",
                      name_index(file), true);
    out.add_lines(kReaderSearchBody);
    out.close();
}

}  // namespace lang
