// SPDX-License-Identifier: Apache-2.0
#include "postgres/typed_views.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "api/functions/functions.hpp"
#include "lang/parser.hpp"
#include "lang/types.hpp"
#include "postgres/quoting.hpp"

namespace postgres {

namespace {

using TypeKind = lang::Type::Kind;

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
        types.emplace(collection.name, table.resolve(collection.type_expr));
    return diagnostics.empty() ? types : CollectionTypes{};
}

/// Returns an expression for `json`, which is of the type jsonb, as a value of this type.
std::string typed_sql(const std::string& json, const lang::Type& type) {
    const auto if_type = [&](const char* name, const std::string& value) {
        return fmt::format("CASE WHEN jsonb_typeof({}) = '{}' THEN {} END", json, name, value);
    };
    switch (type.kind) {
        case TypeKind::integer: return if_type("number", '(' + json + ")::bigint");
        case TypeKind::boolean: return if_type("boolean", '(' + json + ")::boolean");
        case TypeKind::text: return if_type("string", json + " #>> '{}'");
        case TypeKind::record: return if_type("object", json);
        case TypeKind::list: return if_type("array", json);
        case TypeKind::sealed:
            return fmt::format("(SELECT {} FROM jotchain_private.record_values AS p WHERE "
                               "p.collection = r.collection AND p.key = r.key AND "
                               "p.digest = {} -> 0 ->> '...')",
                               typed_sql("p.value::jsonb", *type.item), json);
        case TypeKind::none:
        case TypeKind::value:
        case TypeKind::unknown: break;
    }
    return json;
}

struct ViewColumn {
    std::string name;
    std::string sql;
};

std::vector<ViewColumn> view_columns(const lang::Type& type, ViewKind kind) {
    std::vector<ViewColumn> columns{{"key", "r.key"}};
    const auto add = [&](const std::string& name, const std::string& json, const lang::Type& of) {
        if (of.is(TypeKind::sealed) && kind == ViewKind::without_private) return;
        columns.push_back({shorten_name(name == "key" ? "key~" : name), typed_sql(json, of)});
    };
    if (!type.is(TypeKind::record)) {
        add("value", "parsed.document", type);
        return columns;
    }
    for (const auto& field : *type.fields)
        add(field.name, "parsed.document -> " + quote_literal(field.name), field.type);
    return columns;
}

/// OFFSET 0 makes the server parse a value once, not once for each column.  jsonb has no U+0000,
/// and one such value would make each query fail.
std::string select_sql(const std::string& collection, const std::vector<ViewColumn>& columns) {
    std::string list;
    for (const auto& [name, sql] : columns)
        list += (list.empty() ? "" : ", ") + sql + " AS " + quote_name(name);
    return fmt::format("SELECT {} FROM jotchain.records AS r, LATERAL (SELECT CASE WHEN "
                       "strpos(replace(r.value, {}, ''), {}) = 0 THEN r.value::jsonb END AS "
                       "document OFFSET 0) AS parsed WHERE r.collection = {}",
                       list, quote_literal("\\\\"), quote_literal("\\u0000"),
                       quote_literal(collection));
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
    CollectionTypes types;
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
            types.emplace(*name.string(), lang::basic_type(TypeKind::value));
    return types;
}

void update_view(Connection& database, const std::string& collection, const lang::Type& type,
                 ViewKind kind) {
    constexpr const char* kInvalidTableDefinition = "42P16";
    const bool is_private = kind == ViewKind::with_private;
    if (is_private && !type.has_private) return;
    const auto view =
        (is_private ? "jotchain_private_views." : "jotchain_views.") + quote_name(collection);
    auto columns = view_columns(type, kind);
    const auto comment = "Made by jotchain from the type with the hash " +
                         base::hex(base::sha256(select_sql(collection, columns)));
    if (comment == database.query_text("SELECT obj_description(to_regclass(" + quote_literal(view) +
                                       "), 'pg_class')"))
        return;
    keep_column_order(database, view, columns);
    const auto create = fmt::format("CREATE OR REPLACE VIEW {0} AS {1}; COMMENT ON VIEW {0} IS {2}",
                                    view, select_sql(collection, columns), quote_literal(comment));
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
