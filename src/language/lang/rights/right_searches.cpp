// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/right_searches.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "lang/registers/presentation.hpp"
#include "lang/rights/paths.hpp"
#include "lang/rights/view_conditions.hpp"
#include "lang/types.hpp"

namespace lang {

using base::Json;

namespace {

std::optional<Diagnostic> find_search_form_error(const RowSearch& search) {
    const auto at = search.collection.position;
    if (search.is_negated || !search.negated_filters.empty())
        return Diagnostic{at, "the search of a right cannot be negated",
                          "anyone who deletes a row would open a record"};
    if (!search.reference)
        return Diagnostic{at, "the search of a right needs `by REFERENCE`",
                          "write `exists(results by student where course.teacher == caller)`"};
    if (search.filters.size() > kSearchComparisonsMax)
        return Diagnostic{at, "a search has at most 8 comparisons", ""};
    return std::nullopt;
}

std::optional<Diagnostic> find_searched_path_error(const Token& path, const Collection& searched,
                                                   const File& file) {
    const auto steps = resolve_path(path, searched, file);
    if (!steps) return steps.error();
    if (!steps->back().field->type.has_private) return std::nullopt;
    return Diagnostic{path.position, "a search cannot use " + quoted(path.text),
                      "it compares only public members"};
}

}  // namespace

const Collection* find_searched(const RowSearch& search, const File& file) {
    const auto found =
        std::ranges::find(file.collections, search.collection.text, &Collection::name);
    return found == file.collections.end() ? nullptr : &*found;
}

std::vector<Token> list_searched_paths(const RowSearch& search) {
    std::vector<Token> paths;
    if (search.reference) paths.push_back(*search.reference);
    for (const auto& filter : search.filters) paths.push_back(filter.member);
    return paths;
}

std::expected<Json, Diagnostic> describe_right_search(const RowSearch& search,
                                                      const Collection& collection,
                                                      const File& file) {
    const Token& name = search.collection;
    const Collection* searched = find_searched(search, file);
    if (searched == nullptr)
        return std::unexpected{
            Diagnostic{name.position, "this contract has no collection " + quoted(name.text), ""}};
    if (auto error = find_search_form_error(search)) return std::unexpected{std::move(*error)};
    for (const Token& path : list_searched_paths(search))
        if (auto error = find_searched_path_error(path, *searched, file))
            return std::unexpected{std::move(*error)};
    const Token& reference = search.reference.value();
    if (auto error = find_reference_error(reference, *searched, collection))
        return std::unexpected{std::move(*error)};
    auto where = describe_filters(
        search.filters, add_path_fields(searched->type, search.filters, *searched, file).value(),
        file, "a right");
    if (!where) return std::unexpected{where.error()};
    return Json::object({{"by", reference.text},
                         {"collection", name.text},
                         {"op", "some"},
                         {"where", std::move(*where)}});
}

}  // namespace lang
