// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cstddef>
#include <ranges>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "lang/ownership.hpp"
#include "lang/registers/parse_register.hpp"
#include "lang/rights/forms.hpp"
#include "registers/parser/parser.hpp"
#include "registers/parser/parts.hpp"
#include "registers/schema.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

void sort_as_listed(std::vector<Column>& columns, const std::vector<std::string>& paths) {
    std::ranges::stable_sort(
        columns, {}, [&](const Column& column) { return std::ranges::find(paths, column.path); });
}

/// Gives the column its type and its parts.  A list comes before its items, and keeps its own type.
Column parse_stored_column(const std::string& name, const Json& schema) {
    std::vector<Column> whole;
    walk_schema({schema, {name}}, [&](const SchemaPart& part) {
        // Each part repeats the path of its object, so one with a very long path has no parts.
        constexpr std::size_t kPathBytesMax = 512;
        const bool has_parts = part.path().size() <= kPathBytesMax;
        auto* siblings = &whole;
        for (const auto& step : part.steps) {
            auto found = std::ranges::find(*siblings, step, &Column::name);
            if (found == siblings->end()) {
                found = siblings->insert(found, {step, part.path(), read_column_type(part.schema)});
                found->type.is_private =
                    part.is_private || (!has_parts && has_private_part(part.schema));
            }
            siblings = &found->parts;
        }
        return has_parts;
    });
    whole.front().schema = schema;
    return std::move(whole.front());
}

Column parse_derived_column(const Json& entry) {
    Column column{.name = loose::text_or_empty(entry, "name"),
                  .type = read_column_type(loose::member_or_null(entry, "schema")),
                  .schema = loose::member_or_null(entry, "schema"),
                  .origin = Origin::derived,
                  .formula = loose::text_or_empty(entry, "formula"),
                  .after = loose::text_or_empty(entry, "after"),
                  .linked_tables = loose::list_texts(entry, "reads"),
                  .comment = loose::text_or_empty(entry, "hint")};
    column.type.is_private = entry.find("private") != nullptr;
    return column;
}

void add_predecessors(const Json& entry, Lineage& lineage) {
    const auto append = [&](const std::string& column, const char* part,
                            const std::string& member) {
        auto& names = lineage.predecessors[column];
        for (auto& name : loose::list_texts(loose::part_or_null(entry, {part, member})))
            names.push_back(std::move(name));
    };
    // Before generation 4 of the compiler, only `replaced` links two members.
    for (const auto& [member, successor] : loose::members_or_none(entry, "replaced")) {
        if (successor.string() == nullptr) continue;
        lineage.replaced[*successor.string()] = member;
        lineage.predecessors[*successor.string()].push_back(member);
        append(*successor.string(), "was", member);
    }
    for (const auto& member : loose::members_or_none(entry, "predecessors"))
        append(member.name, "predecessors", member.name);
    std::set<std::string> superseded;
    for (const auto& names : lineage.predecessors | std::views::values)
        superseded.insert(names.begin(), names.end());
    for (const auto& member : superseded) lineage.predecessors.erase(member);
}

Lineage parse_lineage(const Json& entry) {
    Lineage lineage{.removed = loose::list_texts(entry, "removed")};
    for (const auto& [name, former] : loose::members_or_none(entry, "was"))
        lineage.former_names[name] = loose::list_texts(former);
    for (const auto& [name, value] : loose::members_or_none(entry, "defaults"))
        lineage.defaults[name] = value;
    add_predecessors(entry, lineage);
    return lineage;
}

/// The designer requires a column with a check.  During a change of type, the check makes an
/// exception for the records that are not converted.
bool has_word(std::string_view text, std::string_view word) {
    constexpr std::string_view kLetters =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_";
    for (auto start = text.find_first_of(kLetters); start != std::string_view::npos;) {
        const auto end = text.find_first_not_of(kLetters, start);
        if (text.substr(start, end - start) == word) return true;
        start = text.find_first_of(kLetters, end);
    }
    return false;
}

Check recognise_check(const std::string& source, const Table& table) {
    using enum Check::Purpose;
    constexpr std::string_view kStart = "exists(";
    if (source == kClosingCheck) return {source, closes_table};
    const auto end = source.find(')');
    if (!source.starts_with(kStart) || end == std::string::npos) return {source};
    const auto column = source.substr(kStart.size(), end - kStart.size());
    const auto exception = source.substr(end + 1);
    if (table.find_path(column) == nullptr) return {source};
    if (exception.empty()) return {source, requires_column, column};
    const auto old = table.lineage.find_replaced(column);
    if (exception == " || revision > 1")
        return {source, old.empty() ? requires_in_new_records : requires_converted, column};
    if (!old.empty() && exception == " || exists(" + old + ')')
        return {source, requires_converted, column};
    return {source};
}

Check parse_check(const std::string& source, const Table& table) {
    auto check = recognise_check(source, table);
    for (const auto& column : table.columns)
        if (has_word(source, column.name)) check.named_columns.push_back(column.name);
    return check;
}

SignOff parse_sign_off(const Json& entry) {
    return {loose::text_or_empty(entry, "name"), loose::text_or_empty(entry, "meaning"),
            loose::list_texts(entry, "roles"), entry.find("not_author") != nullptr,
            loose::member_or_null(entry, "locks") == Json{true}};
}

Certificate parse_certificate(const Json& entry) {
    Certificate certificate{loose::text_or_empty(entry, "title"), loose::list_texts(entry, "show"),
                            parse_conditions(loose::member_or_null(entry, "where")),
                            loose::text_or_empty(entry, "until"),
                            loose::list_texts(entry, "roles")};
    certificate.is_until_stated = loose::member_or_null(entry, "stated") == Json{true};
    if (const Json* rows = entry.find("rows"))
        certificate.rows = {loose::text_or_empty(*rows, "collection"),
                            loose::text_or_empty(*rows, "by"),
                            loose::list_texts(*rows, "show"),
                            parse_conditions(loose::member_or_null(*rows, "where")),
                            loose::text_or_empty(*rows, "formulas"),
                            loose::list_texts(*rows, "fallbacks")};
    return certificate;
}

History parse_history(const Json& entry) {
    const auto years = loose::number_or(entry, "years", 0);
    return years >= 1 && years <= lang::kHistoryYearsMax ? History{years} : History{};
}

/// Gives the stored columns of a table what the other parts of its description say about them.
class ColumnRules {
  public:
    ColumnRules(const Json& entry, const Table& table) : entry_{entry}, table_{table} {}

    /// It also takes a part of a column.
    void apply(Column& column) const {
        const auto& path = column.path;
        column.presence = find_presence(path);
        column.is_key = std::ranges::contains(table_.key, path);
        column.is_unique = lists("unique", path);
        column.is_askable = !lang::find_asking_obstacle(entry_, path);
        column.formula = loose::text_or_empty(loose::member_or_null(entry_, "computed"), path);
        if (const auto* pattern = loose::part_or_null(entry_, {"numbers", path}).string())
            column.number_pattern = *pattern;
        column.origin = find_origin(column);
        column.comment = loose::text_or_empty(loose::member_or_null(entry_, "hints"), path);
        column.default_value = loose::part_or_null(entry_, {"create_defaults", path});
        if (column.default_value.is_null())
            column.default_value = loose::part_or_null(entry_, {"defaults", path});
        if (lists("today", path)) column.clock_default = ClockDefault::today;
        if (lists("now", path)) column.clock_default = ClockDefault::now;
        const auto retired = loose::list_texts(loose::part_or_null(entry_, {"retired", path}));
        for (const auto& value : column.type.choices)
            column.choices.push_back(
                {.value = value, .is_retired = std::ranges::contains(retired, value)});
        sort_as_listed(column.parts, table_.order);
        for (auto& part : column.parts) apply(part);
    }

  private:
    [[nodiscard]] bool lists(const char* part, const std::string& path) const {
        return std::ranges::contains(loose::items_or_none(loose::member_or_null(entry_, part)),
                                     Json{path});
    }

    [[nodiscard]] Presence find_presence(const std::string& path) const {
        if (requires_member(table_.schema, path)) return Presence::always_stored;
        auto presence = Presence::optional;
        for (const auto& check : table_.checks) {
            if (check.column.empty() || check.column != path) continue;
            if (check.purpose != Check::Purpose::requires_in_new_records) return Presence::required;
            presence = Presence::required_in_new_records;
        }
        return presence;
    }

    [[nodiscard]] Origin find_origin(const Column& column) const {
        const auto& path = column.path;
        if (!column.formula.empty()) return Origin::computed;
        if (column.is_key ? table_.number_pattern.has_value()
                          : column.number_pattern && table_.lineage.find_replaced(path).empty())
            return Origin::numbered;
        if (std::ranges::contains(table_.sign_offs, path, &SignOff::name)) return Origin::sign_off;
        if ((table_.is_declared && path == lang::kRevisionMember) ||
            (table_.is_owned && path == lang::kOwnerMember))
            return Origin::automatic;
        return std::ranges::contains(table_.initial, path) ? Origin::initial : Origin::entered;
    }

    const Json& entry_;
    const Table& table_;
};

void add_columns(const Json& entry, Table& table) {
    constexpr std::size_t kDerivedMax = 256;  // more than the compiler allows
    if (const Json* schema = entry.find("schema")) {
        table.schema = *schema;
        table.has_objects = schema->find("properties") != nullptr;
        if (!table.has_objects) table.columns.push_back(parse_stored_column("value", *schema));
    }
    for (const auto& [name, schema] : list_member_schemas(table.schema))
        table.columns.push_back(parse_stored_column(name, schema));
    sort_as_listed(table.columns, loose::list_texts(entry, "members"));
    table.order = loose::list_texts(entry, entry.find("order") != nullptr ? "order" : "members");
    table.is_declared = entry.find("singular") != nullptr && !table.columns.empty();
    for (const Json& one : loose::items_or_none(loose::member_or_null(entry, "derived")) |
                               std::views::take(kDerivedMax))
        table.derived.push_back(parse_derived_column(one));
}

Json spell_table(Json entry) {
    for (const char* part : {"certificate", "history", "rights", "signs"})
        if (entry.find(part) != nullptr) entry.erase(part);
    return entry;
}

}  // namespace

Table parse_table(std::string name, const Json& entry) {
    Table table{.name = std::move(name),
                .is_hidden = loose::member_or_null(entry, "hidden") == Json{true},
                .is_owned = entry.find("owned") != nullptr,
                .is_shared = entry.find("shared") != nullptr,
                .key = loose::list_texts(entry, "key"),
                .readers = loose::list_texts(entry, "readers"),
                .initial = loose::list_texts(entry, "initial"),
                .title = loose::text_or_empty(entry, "title"),
                .lineage = parse_lineage(entry),
                .rights = parse_rights(entry),
                .singular = loose::text_or_empty(entry, "singular"),
                .comment = loose::text_or_empty(entry, "description"),
                .spelling = spell_table(entry)};
    if (const Json* privacy = entry.find("private"))
        table.privacy = *privacy == Json{"owner"} ? Privacy::owner : Privacy::readers;
    if (const Json* number = entry.find("number"))
        table.number_pattern = loose::text_or_empty(*number, "pattern");
    if (const Json* history = entry.find("history"); history && history->members())
        table.history = parse_history(*history);
    if (const Json* certificate = entry.find("certificate"); certificate && certificate->members())
        table.certificate = parse_certificate(*certificate);
    for (const Json& one : loose::items_or_none(loose::member_or_null(entry, "signs")))
        if (loose::member_or_null(one, "name").string() != nullptr)
            table.sign_offs.push_back(parse_sign_off(one));
    add_columns(entry, table);
    for (const auto& source : loose::list_texts(entry, "checks"))
        table.checks.push_back(parse_check(source, table));
    const ColumnRules rules{entry, table};
    for (auto& column : table.columns) rules.apply(column);
    return table;
}

}  // namespace registers
