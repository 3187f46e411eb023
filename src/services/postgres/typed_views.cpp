// SPDX-License-Identifier: Apache-2.0
#include "postgres/typed_views.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "api/functions/functions.hpp"
#include "contract/file_schema.hpp"
#include "lang/parser.hpp"
#include "lang/types.hpp"
#include "postgres/quoting.hpp"
#include "registers/catalog.hpp"

namespace postgres {

namespace {

using registers::Table;
using TypeKind = lang::Type::Kind;

registers::ColumnType describe_source_type(const lang::Type& type) {
    const bool is_private = type.is(TypeKind::sealed);
    const std::map<TypeKind, const registers::ValueType*> kinds{
        {TypeKind::integer, &registers::kIntegerType},
        {TypeKind::boolean, &registers::kBooleanType},
        {TypeKind::text, &registers::kTextType},
        {TypeKind::record, &registers::kObjectType},
        {TypeKind::list, &registers::kListType}};
    const auto found = kinds.find(is_private ? type.item->kind : type.kind);
    return {.kind = found == kinds.end() ? &registers::kAnyType : found->second,
            .is_private = is_private};
}

registers::SharedTable describe_source_collection(const lang::Type& type) {
    Table table{.has_objects = type.is(TypeKind::record),
                .privacy =
                    type.has_private ? registers::Privacy::readers : registers::Privacy::none};
    for (const auto& field :
         table.has_objects ? *type.fields : std::vector<lang::Field>{{"value", type}})
        table.columns.push_back({.name = field.name, .type = describe_source_type(field.type)});
    return std::make_shared<const Table>(std::move(table));
}

/// Returns the records functions/NAME@VERSION, the newest first.
std::vector<base::Json> registered_functions(const ledger::State& state) {
    std::vector<base::Json> functions;
    state.for_each_from({"functions", ""}, [&](auto collection, auto key, auto text) {
        if (collection != "functions") return false;
        if (!key.contains('@')) return true;
        auto function = *base::parse_json(text);
        for (const char* large : {"image", "params"}) function.erase(large);
        functions.push_back(std::move(function));
        return true;
    });
    std::ranges::stable_sort(functions, std::greater{}, [](const base::Json& function) {
        return std::pair{*function.find("height")->integer(), *function.find("version")->integer()};
    });
    return functions;
}

/// The ledger does not check the source, so it may be any text.
CollectionTypes declared_types(const chain::ValidBlock& tip, const base::Json& function) {
    const auto document = api::function_document(tip, *function.find("name")->string(),
                                                 *function.find("version")->integer());
    const auto* source = document ? document->find("source") : nullptr;
    if (source == nullptr || source->string() == nullptr) return {};
    std::vector<lang::Diagnostic> diagnostics;
    const auto file = lang::parse(*source->string(), diagnostics);
    if (!diagnostics.empty()) return {};
    lang::TypeTable table{file, diagnostics};
    CollectionTypes types;
    for (const auto& collection : file.collections)
        types.emplace(collection.name,
                      describe_source_collection(table.resolve(collection.type_expr)));
    return diagnostics.empty() ? types : CollectionTypes{};
}

/// Returns an expression for `json`, which is of the type jsonb, as a value of this type.
std::string typed_sql(const std::string& json, registers::ColumnType type) {
    if (std::exchange(type.is_private, false))
        return typed_sql(fmt::format("revealed.by_digest -> ({} -> 0 ->> '...')", json), type);
    const auto& kind = *type.kind;
    if (kind.json_type.empty()) return json;
    const auto [name, pattern] =
        kind.make_sql_type != nullptr ? kind.make_sql_type(type) : registers::SqlType{};
    if (!pattern.empty())
        return fmt::format("(CASE WHEN {0} #>> '{{}}' ~ {1} THEN {0} #>> '{{}}' END)::{2}", json,
                           quote_literal(pattern), name);
    const auto value = name == "jsonb"  ? json
                       : name == "text" ? json + " #>> '{}'"
                                        : fmt::format("({})::{}", json, name);
    return fmt::format("CASE WHEN jsonb_typeof({}) = '{}' THEN {} END", json,
                       kind.json_type == "integer" ? "number" : kind.json_type, value);
}

/// Returns an expression for a column of the record in its current form.
std::string stored_sql(const Table& table, const std::string& column) {
    if (!table.has_objects) return "parsed.document";
    std::vector<std::string> sources;
    for (const auto& name : table.lineage.stored_names(column))
        sources.push_back("parsed.document -> " + quote_literal(name));
    if (const auto& defaults = table.lineage.defaults; defaults.contains(column))
        sources.push_back(quote_literal(base::write_json(defaults.at(column))) + "::jsonb");
    return sources.size() == 1 ? sources[0] : fmt::format("coalesce({})", fmt::join(sources, ", "));
}

/// In the view with private values, a private file has its secret in place of the digest.
std::string column_sql(const Table& table, const registers::Column& column, ViewKind kind) {
    const auto json = stored_sql(table, column.name);
    auto sql = typed_sql(json, column.type);
    const auto& secret = table.type_of(column.name + '.' + contract::kFileSecretMember);
    if (kind != ViewKind::with_private || !column.type.is(registers::kObjectType) ||
        table.find_path(column.name + '.' + contract::kFileRootMember) == nullptr ||
        !secret.is_private)
        return sql;
    return fmt::format("{} || jsonb_build_object('secret', {})", sql,
                       typed_sql(json + " -> 'secret'", secret));
}

struct ViewColumn {
    std::string name;
    std::string sql;
};

std::vector<ViewColumn> view_columns(const Table& table, ViewKind kind) {
    std::vector<ViewColumn> columns{{"key", "r.key"}};
    auto stored = table.columns;
    if (!table.is_declared) std::ranges::sort(stored, {}, &registers::Column::name);
    for (const auto& column : stored)
        if (!column.type.is_private || kind == ViewKind::with_private)
            columns.push_back({shorten_name(column.name == "key" ? "key~" : column.name),
                               column_sql(table, column, kind)});
    return columns;
}

/// jsonb has no U+0000, and one such value would make each query fail.
std::string parsed_sql(const char* text) {
    return fmt::format("CASE WHEN strpos(replace({0}, {1}, ''), {2}) = 0 THEN {0}::jsonb END", text,
                       quote_literal("\\\\"), quote_literal("\\u0000"));
}

/// OFFSET 0 makes the server parse a value once, not once for each column.  For the same reason,
/// one aggregate gets all private values of a record.
std::string select_sql(const std::string& collection, const std::vector<ViewColumn>& columns,
                       ViewKind kind) {
    std::string list;
    for (const auto& [name, sql] : columns)
        list += (list.empty() ? "" : ", ") + sql + " AS " + quote_name(name);
    const auto revealed =
        kind != ViewKind::with_private
            ? ""
            : fmt::format(" LEFT JOIN LATERAL (SELECT jsonb_object_agg(p.digest, {}) AS by_digest "
                          "FROM jotchain_private.record_values AS p WHERE p.collection = "
                          "r.collection AND p.key = r.key) AS revealed ON true",
                          parsed_sql("p.value"));
    return fmt::format("SELECT {} FROM jotchain.records AS r, LATERAL (SELECT {} AS document "
                       "OFFSET 0) AS parsed{} WHERE r.collection = {}",
                       list, parsed_sql("r.value"), revealed, quote_literal(collection));
}

/// PostgreSQL replaces a view, with its grants and the views that depend on it, only if new columns
/// come last.
void keep_column_order(Connection& database, const std::string& view,
                       std::vector<ViewColumn>& columns) {
    std::map<std::string, std::size_t> old;
    for (const auto& row :
         database.query("SELECT attname FROM pg_attribute WHERE attrelid = to_regclass(" +
                            quote_literal(view) + ") ORDER BY attnum",
                        1))
        old.emplace(row[0], old.size());
    std::ranges::stable_sort(columns, {}, [&](const ViewColumn& column) {
        return old.contains(column.name) ? old.at(column.name) : old.size();
    });
}

}  // namespace

CollectionTypes find_collection_types(const chain::ValidBlock& tip) {
    const auto functions = registered_functions(tip.state);
    auto types = registers::list_tables(tip.state);
    std::erase_if(types, [](const auto& one) {
        return !one.second->is_hidden && one.second->columns.empty();
    });
    for (const auto& function : functions) {
        const auto& names = *function.find("collections")->array();
        const auto is_known = [&](const base::Json& name) {
            return types.contains(*name.string());
        };
        if (std::ranges::all_of(names, is_known)) continue;
        const auto declared = declared_types(tip, function);
        for (const auto& name : names)
            if (const auto type = declared.find(*name.string()); type != declared.end())
                types.insert(*type);
    }
    for (const auto& function : functions)
        for (const auto& name : *function.find("collections")->array())
            types.emplace(*name.string(),
                          describe_source_collection(lang::basic_type(TypeKind::value)));
    std::erase_if(types, [](const auto& collection) { return collection.second->is_hidden; });
    return types;
}

void update_view(Connection& database, const std::string& collection, const Table& table,
                 ViewKind kind) {
    constexpr const char* kInvalidTableDefinition = "42P16";
    const bool is_private = kind == ViewKind::with_private;
    if (is_private && !table.has_private()) return;
    const auto view =
        (is_private ? "jotchain_private_views." : "jotchain_views.") + quote_name(collection);
    auto columns = view_columns(table, kind);
    const auto comment = "Made by jotchain from the type with the hash " +
                         base::hex(base::sha256(select_sql(collection, columns, kind)));
    if (comment == database.query_text("SELECT obj_description(to_regclass(" + quote_literal(view) +
                                       "), 'pg_class')"))
        return;
    keep_column_order(database, view, columns);
    const auto create =
        fmt::format("CREATE OR REPLACE VIEW {0} AS {1}; COMMENT ON VIEW {0} IS {2}", view,
                    select_sql(collection, columns, kind), quote_literal(comment));
    // A long query of a reader must not stop the replication.
    const std::string timeout = "SET LOCAL lock_timeout = '1s';";
    try {
        database.execute(timeout + create);
    } catch (const DatabaseError& error) {
        if (error.state() != kInvalidTableDefinition) throw;
        database.execute(timeout + "DROP VIEW " + view + ';' + create);
    }
}

}  // namespace postgres
