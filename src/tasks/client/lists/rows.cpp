// SPDX-License-Identifier: Apache-2.0
#include "client/lists/rows.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "api/request.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"

namespace client {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::int64_t kRecordsPerRequest = 1'000;
constexpr std::size_t kKeysPerRequest = 200;
constexpr std::size_t kKeyBytesPerRequest = 3'000;  // the node limits the size of a request

/// Reads the states of a record from an item of the API.  A node without a read model does not
/// say them all.  Each private gap then counts as erased.
registers::CellStates read_cell_states(const registers::Table& collection, const Json& item,
                                       const Json& record) {
    auto states = registers::CellStates::read(item);
    for (const auto& [name, value] : loose::members_or_none(record)) {
        if (states.emptied.contains(name) || !registers::has_gap(&value)) continue;
        const bool is_private = collection.type_of(name).is_private;
        if (!states.has_gaps && (is_private || !registers::is_cleared(value)))
            states.missing[name] = registers::Cause::erased;
        else if (is_private && registers::is_cleared(value) && !states.missing.contains(name))
            states.emptied.insert(name);
    }
    return states;
}

}  // namespace

RowsAnswer::RowsAnswer(Json answer)
    : document{std::move(answer)},
      values{document.find("private") != nullptr ? PrivateValues::from_answer(document)
                                                 : PrivateValues{}} {
    if (document.find("disclosures") != nullptr) document.erase("disclosures");
}

registers::Row RowsAnswer::read_cells(const registers::Table& collection, const Json& item,
                                      const Json& stored) const {
    return registers::Row{stored, read_cell_states(collection, item, stored),
                          [this](const std::string& digest) { return values.open(digest); }};
}

Json RowsAnswer::read_version(const registers::Table& collection, Json version) const {
    if (const Json* stored = version.find("value"))
        version.set("value", read_cells(collection, version, *stored).to_record());
    if (const Json* actions = version.find("actions"))
        version.set("actions", values.reveal(*actions));
    return version;
}

Rows::Rows(registers::SharedTable collection, Request request, Visit visit, RowsOptions options)
    : collection_{std::move(collection)},
      request_{std::move(request)},
      visit_{std::move(visit)},
      options_{std::move(options)} {}

ListedRecord Rows::read_record(const RowsAnswer& page, Json& item) const {
    const Json& stored = member_of(item, "value");
    ListedRecord record{text_of(item, "key"),
                        {},
                        page.read_cells(*collection_, item, stored),
                        number_of(item, "height")};
    record.cells.add_derived(loose::member_or_null(item, "derived"));
    for (const auto& [name, member] : loose::members_or_none(stored))
        if (auto readers = page.values.find_readers(member))
            record.readers[name] = std::move(*readers);
    record.sign_offs = loose::member_or_null(item, "sign_offs");
    record.earlier = loose::member_or_null(item, "earlier");
    if (auto* versions = record.earlier.array())
        for (Json& version : *versions)
            version = page.read_version(*collection_, std::move(version));
    record.stored = std::move(*item.find_mutable("value"));
    return record;
}

void Rows::use_page(Json& answer) {
    RowsAnswer page{std::move(answer)};
    if (options_.note_values) options_.note_values(page.values);
    for (Json& item : mutable_list_of(page.document, "records"))
        if (!is_full() && visited_.insert(text_of(item, "key")).second)
            visit_(read_record(page, item));
    answer = std::move(page.document);
}

Json Rows::read_page(const std::string& query) {
    auto page = request_(query);
    use_page(page);
    return page;
}

void Rows::read_all(const std::string& query, bool is_sorted) {
    if (is_full()) return;
    auto pass = read_pages(query);
    if (is_sorted && !pass.is_consistent && !is_full())
        pass = read_pages(api::omit_query_parameter(query, "sort") + "&sort=");  // keys never move
    undecided_ += pass.undecided;
}

Rows::Pass Rows::read_pages(const std::string& query) {
    std::set<std::int64_t> heights;
    std::int64_t total = 0;
    std::int64_t undecided = 0;
    const auto size = std::min(visited_.empty() ? options_.limit : INT64_MAX, kRecordsPerRequest);
    const auto sized_query = "&limit=" + std::to_string(size) + query;
    std::vector<std::string> following;
    const auto request = [&](const std::string& after) {
        auto page = request_(sized_query + after);
        if (!api::query_value(query, "key")) following = loose::list_texts(page, "following");
        if (!following.empty()) page.erase("next");
        return page;
    };
    const auto use = [&](Json& page) {
        use_page(page);
        // The pages of an earlier height have no total, and each counts only its own records.
        if (page.find("total") != nullptr) {
            heights.insert(number_of(page, "height"));
            total = number_of(page, "total");
            undecided = 0;
        }
        undecided += loose::number_or(page, "undecided", 0);
        return !is_full();
    };
    for_each_page(request, use, options_.reads_ahead);
    for (const auto& keys : write_key_queries(following))
        if (!keys.empty() && !is_full())
            for_each_page([&](const std::string& after) {
                auto page = read_page(std::string{sized_query}.append(keys).append(after));
                heights.insert(number_of(page, "height"));
                return page;
            });
    return {heights.size() <= 1 && std::ssize(visited_) >= total, undecided};
}

std::vector<std::string> write_key_queries(const std::vector<std::string>& keys) {
    std::vector<std::string> queries(1);
    std::size_t count = 0;
    for (const auto& key : keys) {
        if (count == kKeysPerRequest || queries.back().size() > kKeyBytesPerRequest) {
            queries.emplace_back();
            count = 0;
        }
        queries.back() += "&key=" + base::percent_encode(key);
        ++count;
    }
    return queries;
}

}  // namespace client
