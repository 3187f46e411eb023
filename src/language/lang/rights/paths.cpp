// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/paths.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "lang/cursor.hpp"
#include "lang/derived/derived_columns.hpp"
#include "lang/registers/declarations.hpp"
#include "lang/registers/presentation.hpp"
#include "lang/rights/columns.hpp"
#include "lang/rights/right_searches.hpp"
#include "lang/types.hpp"

namespace lang {

namespace {

std::unexpected<Diagnostic> refuse_path(const Token& path, const std::string& why,
                                        std::string hint) {
    return std::unexpected{Diagnostic{
        path.position, "a view or a right cannot use " + quoted(path.text) + ", because " + why,
        std::move(hint)}};
}

std::expected<PathStep, Diagnostic> find_path_step(const Token& path, const std::string& name,
                                                   const Collection& collection) {
    if (!collection.declared || collection.is_foreign)
        return refuse_path(
            path, "this contract does not declare the members of " + quoted(collection.name),
            "a path stays in the declared collections of one contract");
    if (find_derived(collection, name) != nullptr)
        return refuse_path(path, quoted(name) + " is derived", "use a stored column");
    if (const auto type = find_member_type(collection.type, {path.kind, path.position, name});
        !type)
        return std::unexpected{type.error()};
    if (const auto* rules = find_rules(collection, name); rules && !rules->successor.empty())
        return refuse_path(path, quoted(name) + " is being replaced",
                           "let the path name " + quoted(rules->successor));
    return PathStep{&collection, find_field(collection.type, name)};
}

std::expected<const Collection*, Diagnostic> follow_path_step(const Token& path, PathStep step,
                                                              const File& file) {
    const auto& [name, type, optional] = *step.field;
    if (!is_ref(type))
        return refuse_path(path, quoted(name) + " is not a reference",
                           "a path leads only through public members of the type `ref`, and not "
                           "through lists");
    // A write computes it only after the rights are tested.
    if (find_rules(*step.collection, name)->formula)
        return refuse_path(path, quoted(name) + " is computed", "use the input of its formula");
    return &*std::ranges::find(file.collections, type.limits->target, &Collection::name);
}

}  // namespace

std::vector<std::string> split_path(std::string_view path) {
    std::vector<std::string> names;
    for (const auto name : std::views::split(path, '.'))
        names.emplace_back(name.begin(), name.end());
    return names;
}

std::expected<MemberPath, Diagnostic> resolve_path(const Token& path, const Collection& collection,
                                                   const File& file) {
    if (file.generation < 4)
        return std::unexpected{describe_missing_protocol(path.position, path.text)};
    MemberPath steps;
    for (const auto& name : split_path(path.text)) {
        const auto next = steps.empty() ? &collection : follow_path_step(path, steps.back(), file);
        if (!next) return std::unexpected{next.error()};
        if (steps.size() > kPathReferencesMax)
            return refuse_path(path, "a path follows at most two references",
                               "give one of these collections a direct reference");
        const auto step = find_path_step(path, name, **next);
        if (!step) return std::unexpected{step.error()};
        steps.push_back(*step);
    }
    return steps;
}

std::expected<Type, Diagnostic> add_path_fields(const Type& record,
                                                const std::vector<MemberFilter>& filters,
                                                const Collection& collection, const File& file) {
    std::vector<Token> paths(filters.size());
    std::ranges::transform(filters, paths.begin(), &MemberFilter::member);
    return add_path_fields(record, paths, collection, file);
}

std::expected<Type, Diagnostic> add_path_fields(const Type& record, const std::vector<Token>& paths,
                                                const Collection& collection, const File& file) {
    std::vector<Field> fields;
    for (const Token& path : paths) {
        if (!path.text.contains('.')) continue;
        const auto steps = resolve_path(path, collection, file);
        if (!steps) return std::unexpected{steps.error()};
        fields.push_back({path.text, steps->back().field->type, true});
    }
    if (fields.empty()) return record;
    fields.insert(fields.end(), record.fields->begin(), record.fields->end());
    return make_record_type(std::move(fields), record.name);
}

std::set<std::string> list_reached_members(const Collection& collection, const File& file) {
    std::set<std::string> names;
    const auto add = [&](const Token& path, const Collection& start, bool is_own_record) {
        const auto steps = resolve_path(path, start, file).value_or(MemberPath{});
        for (const auto& step : steps | std::views::drop(is_own_record ? 1 : 0))
            if (step.collection->name == collection.name) names.insert(step.field->name);
    };
    for (const auto& other : file.collections)
        for (const auto* right : list_read_rights(other, file)) {
            for (const auto& filter : right->filters)
                add(filter.member, other, !right->is_for_certificate);
            for (const auto& search : right->searches)
                if (const auto* searched = find_searched(search, file))
                    for (const Token& path : list_searched_paths(search))
                        add(path, *searched, false);
        }
    return names;
}

}  // namespace lang
