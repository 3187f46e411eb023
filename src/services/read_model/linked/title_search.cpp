// SPDX-License-Identifier: Apache-2.0
#include "read_model/linked/title_search.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <ranges>
#include <set>
#include <utility>
#include <vector>

#include "contract/contract.hpp"

namespace read_model {

namespace {

/// A search follows any references this far: from a fee to its licence, and on to the holder.
constexpr int kSearchedReferencesMax = 2;
/// A title can contain the title of another record, and records can refer to each other.
constexpr int kInnerTitlesMax = 2;
constexpr std::size_t kFollowedTitlesMax = 1'000;  // of those that the caller cannot read

std::vector<std::string> list_title_members(const Collection& collection) {
    if (!collection.description->is_declared) return {"name", "title"};
    const auto& pattern = collection.description->title;
    if (pattern.empty()) return collection.description->key;
    auto members = collection.description->list_names();
    std::erase_if(members, [&](const auto& name) { return !pattern.contains('{' + name + '}'); });
    return members;
}

/// Without a declaration, `book`, `book_id` and `best_book` refer to `books`.  The web application
/// shows titles by the same guess, in `findCollection`.
std::string guess_target(Database& database, std::string noun) {
    if (noun.ends_with("_id") || noun.ends_with("_ids")) noun.erase(noun.rfind('_'));
    std::vector plurals{noun, noun + 's', noun + "es"};
    if (noun.ends_with('y')) plurals.push_back(noun.substr(0, noun.size() - 1) + "ies");
    if (noun.ends_with("person"))
        plurals.push_back(noun.substr(0, noun.rfind("person")) + "people");
    for (const auto& name : plurals)
        if (!contract::is_protocol_collection(name) &&
            database.find_integer("SELECT id FROM collections WHERE name = ?", {name}))
            return name;
    return noun.contains('_') ? guess_target(database, noun.substr(noun.find('_') + 1)) : "";
}

/// Returns an empty text unless the path is that of a public reference.
std::string find_target(const Collection& collection, const std::string& path) {
    const auto& type = collection.description->type_of(path);
    if (type.is_private || collection.is_private(path) || is_items(path)) return "";
    const bool is_certain = collection.description->is_declared || !type.target.empty() ||
                            !collection.members.contains(path);
    return is_certain ? type.target : guess_target(collection.database, path);
}

std::vector<std::string> list_member_paths(const Collection& collection) {
    std::set<std::string> paths;
    for (const auto* column : collection.description->list_with_parts()) paths.insert(column->path);
    for (const auto& name : collection.members | std::views::keys) paths.insert(name);
    return {paths.begin(), paths.end()};
}

/// Goes backwards from the matching titles.  References are public, so only the titles need rights.
struct TitleSearch {
    LinkedTables& tables;
    /// Returns the records of a table that match by these members of their title.
    std::function<RecordIds(CellReader&, const std::vector<std::string>& members)> select;
    std::map<std::pair<std::string, int>, RecordIds> titled = {};  // by collection and depth

    /// Adds the records that refer to a matching title at one of these paths.
    RecordIds add_referring(RecordIds ids, CellReader& table, const std::vector<std::string>& paths,
                            int depth) {
        for (const auto& path : paths) {
            const auto name = find_target(table.collection(), path);
            if (name.empty() || depth > kInnerTitlesMax) continue;
            auto& target = tables.open(name);
            for (const auto record : find_titled(name, depth))
                for (const auto referring : table.list_referring(path, target.key_of(record)))
                    ids.push_back(referring);
        }
        std::ranges::sort(ids);
        ids.erase(std::ranges::unique(ids).begin(), ids.end());
        return ids;
    }

    const RecordIds& find_titled(const std::string& name, int depth) {
        if (const auto known = titled.find({name, depth}); known != titled.end())
            return known->second;
        auto& table = tables.open(name);
        const auto members = list_title_members(table.collection());
        auto ids = select(table, members);
        const bool follows_all =
            depth + 1 < kSearchedReferencesMax && table.collection().description->is_declared;
        const auto paths = follows_all ? list_member_paths(table.collection()) : members;
        return titled[{name, depth}] = add_referring(std::move(ids), table, paths, depth + 1);
    }
};

}  // namespace

RecordIds find_by_titles(LinkedTables& tables, const std::string& collection,
                         const text::SearchTerm& term, bool is_whole) {
    const auto select = [&](CellReader& table, const std::vector<std::string>& members) {
        // The index does not know which member has a word.
        auto ids = find_term(table.collection(), std::nullopt, term, is_whole);
        std::erase_if(ids, [&](std::int64_t record) {
            std::string words;
            for (const auto& member : members)
                if (const auto value = table.read(record, member)) append_words(*value, words);
            return !has_term(words + ' ', term, is_whole);
        });
        return ids;
    };
    auto& table = tables.open(collection);
    return TitleSearch{tables, select}.add_referring({}, table,
                                                     list_member_paths(table.collection()), 0);
}

RecordIds list_with_unsearched_titles(LinkedTables& tables, const std::string& collection) {
    bool are_too_many = false;
    const auto select = [&](CellReader& table, const std::vector<std::string>& members) {
        auto ids = members.empty() ? RecordIds{}
                                   : list_unsearched(table.collection(), std::nullopt, members);
        if (ids.size() <= kFollowedTitlesMax) return ids;
        are_too_many = true;
        return RecordIds{};
    };
    auto& table = tables.open(collection);
    const auto ids = TitleSearch{tables, select}.add_referring(
        {}, table, list_member_paths(table.collection()), 0);
    return are_too_many ? table.collection().list_records() : ids;
}

}  // namespace read_model
