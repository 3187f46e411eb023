// SPDX-License-Identifier: Apache-2.0
#include "inbox/inbox_api.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <utility>

#include "api/handler_checks.hpp"
#include "api/json_response.hpp"
#include "api/records/private_values.hpp"
#include "api/records/read_notes.hpp"
#include "base/loose_json.hpp"
#include "inbox/entry_rights.hpp"
#include "inbox/inbox.hpp"
#include "inbox/mark.hpp"
#include "text/search.hpp"

namespace inbox {

namespace loose = base::loose;
using base::Json;

namespace {

constexpr std::size_t kEntriesPerPage = 50;
constexpr std::size_t kInboxSearchBytesMax = 1'000;

api::Response report_failed_files() {
    return api::problem(500, "Internal Server Error",
                        "The node cannot use the files of its inbox. Its log says why.");
}

api::Response report_unseen_entry() {
    return api::problem(404, "Not Found", "The inbox has no such entry that you may see.");
}

bool has_term(const Entry& entry, const text::SearchTerm& term) {
    return std::ranges::any_of(term, [&](const auto& spelling) {
        return std::ranges::all_of(spelling,
                                   [&](const auto& word) { return entry.words.contains(word); });
    });
}

bool is_search_request(const Json& body) {
    return base::has_members(body, {}, {"collection", "offset", "search"}) &&
           std::ranges::all_of(*body.members(), [](const base::JsonMember& member) {
               const auto& value = member.value;
               if (member.name == "offset") return value.integer() && *value.integer() >= 0;
               return value.string() && value.string()->size() <= kInboxSearchBytesMax;
           });
}

bool fits_column(const registers::Table& table, const std::string& column, const Json& value) {
    const auto& choices = table.type_of(column).choices;
    return table.find(column) != nullptr &&
           (choices.empty() || (value.string() && std::ranges::contains(choices, *value.string())));
}

/// The search then finds the entry only by its number.
EntryPtr remove_values(Entry entry) {
    entry.sent.values = Json::object();
    return complete_entry(std::move(entry));
}

/// The inbox as one caller sees it.
class VisibleInbox {
  public:
    VisibleInbox(Contents all, const api::Request& request, api::Queries& queries,
                 const engine::View& node)
        : all_{std::move(all)}, request_{request}, rights_{node, request.caller, queries} {
        for (const auto& entry : all_.entries) {
            const auto sight = rights_.find_sight(*entry);
            if (sight == Sight::values) visible_.push_back(entry);
            if (sight != Sight::number) continue;
            visible_.push_back(remove_values(*entry));
            withheld_.insert(entry->number);
        }
    }

    [[nodiscard]] api::Response count() const {
        std::map<std::pair<std::string_view, std::string_view>, Entries> by_form;
        for (const auto& entry : visible_)
            by_form[{entry->sent.collection, entry->sent.form}].push_back(entry);
        Json::Array forms;
        for (const auto& [name, entries] : by_form)
            forms.push_back(Json::object({{"collection", name.first},
                                          {"count", std::ssize(entries)},
                                          {"form", name.second},
                                          {"full", is_full(all_.entries, entries.front()->sent)}}));
        return api::json_response(Json::object({{"days", kDaysKept}, {"forms", forms}}));
    }

    api::Response search(const Json& body, Inbox& entries) {
        if (!is_search_request(body))
            return api::bad_request(
                "The body must be an object with the optional texts `collection` "
                "and `search` of at most 1,000 bytes, and the number `offset`.");
        const auto collection = loose::text_or_empty(body, "collection");
        const auto searched = loose::text_or_empty(body, "search");
        const auto terms = text::parse_search(searched);
        const auto number = read_number(searched);
        const auto offset = loose::number_or(body, "offset", 0);
        Json::Array numbers;
        Json::Array page;
        for (const auto& entry : visible_) {
            const bool has_terms =
                (!terms.empty() || searched.empty()) &&
                std::ranges::all_of(terms, [&](const auto& one) { return has_term(*entry, one); });
            if ((!collection.empty() && entry->sent.collection != collection) ||
                (!has_terms && number != entry->number))
                continue;
            if (std::ssize(numbers) >= offset && page.size() < kEntriesPerPage)
                page.push_back(show(*entry));
            numbers.emplace_back(entry->number);
        }
        auto answer = Json::object({{"entries", page}, {"numbers", numbers}});
        if (const auto& wallet = rights_.wallet(); number && wallet && !wallet->revoked)
            if (auto closed = entries.find_outcome(*number)) answer.set("closed", *closed);
        return api::json_response(answer);
    }

    api::Response open(const std::string& number) {
        const auto entry = find(number);
        if (!entry) return report_unseen_entry();
        auto item = show(*entry);
        item.set("mark", make_mark(entry->secret, rights_.wallet().value().id));
        return api::json_response(item);
    }

    /// No browser shows the answer as a page.
    api::Response download(const api::PathValues& path, Inbox& entries) {
        const auto entry = find(path.at("entry"));
        if (!entry) return report_unseen_entry();
        for (const auto& file : list_files(entry->sent)) {
            if (std::to_string(file.index) != path.at("index")) continue;
            auto content = entries.read_file(*entry, file.index);
            if (!content) break;
            show(*entry);  // for the log of reads
            return {200,
                    "application/octet-stream",
                    std::move(*content),
                    {{"Content-Disposition", "attachment"}}};
        }
        return api::not_found("The entry has no such file, or the node has lost it.");
    }

    api::Response reject(const Json& body, Inbox& entries) const {
        const auto listed = loose::list_texts(body, "numbers");
        if (body != Json::object({{"numbers", Json::Array(listed.begin(), listed.end())}}))
            return api::bad_request(R"(The body must be {"numbers":["…",…]}.)");
        const std::set<std::string> wanted{listed.begin(), listed.end()};
        std::set<std::string> numbers;
        for (const auto& entry : visible_)
            if (wanted.contains(entry->number)) numbers.insert(entry->number);
        const auto& wallet = rights_.wallet();
        const auto rejected = entries.reject(numbers, wallet ? base::text(wallet->id) : "");
        if (!rejected) return report_failed_files();
        return api::json_response(
            Json::object({{"rejected", static_cast<std::int64_t>(*rejected)}}));
    }

  private:
    [[nodiscard]] EntryPtr find(const std::string& number) const {
        const auto found = std::ranges::find(visible_, number, &Entry::number);
        return found == visible_.end() ? nullptr : *found;
    }

    /// Gives the values their present columns and types, and notes the read.  `prefix` begins the
    /// paths of its files.
    Json show_part(const EntryPart& part, const std::string& number, const std::string& prefix,
                   Json::Array& files) {
        const auto& table = rights_.table_of(part);
        auto values = Json::object();
        auto unplaced = Json::object();
        std::vector<std::string> columns;
        for (const auto& [name, sent] : loose::members_or_none(part.values)) {
            const auto& column = columns.emplace_back(table.lineage.find_column(name));
            if (sent.members() != nullptr) {
                files.emplace_back(sent).set("column", prefix + column);
                continue;
            }
            const bool is_converted =
                std::ranges::contains(table.lineage.list_predecessors(column), name);
            const auto value = is_converted ? registers::read_in_type(sent, table.type_of(column))
                                            : std::optional{sent};
            const bool fits = value && fits_column(table, column, *value);
            (fits ? values : unplaced).set(column, fits ? *value : sent);
        }
        if (const auto& reads = request_.caller.reads)
            reads->add({part.collection, std::move(columns)}, number);
        return Json::object(
            {{"collection", part.collection}, {"unplaced", unplaced}, {"values", values}});
    }

    Json show(const Entry& entry) {
        const auto parts = list_parts(entry);
        Json::Array files;
        auto item = show_part(parts.front(), entry.number, "", files);
        if (parts.size() > 1) {
            const auto reference =
                rights_.table_of(parts.front()).lineage.find_column(parts.back().reference);
            auto linked = show_part(parts.back(), entry.number, reference + '.', files);
            linked.set("reference", reference);
            item.set("linked", std::move(linked));
        }
        item.set("claimed", all_.claimed.contains(entry.number));
        item.set("expires", find_expiry(entry.received).seconds);
        item.set("form", entry.sent.form);
        item.set("number", entry.number);
        item.set("received", entry.received.seconds);
        item.set("version", entry.sent.version);
        if (!files.empty()) item.set("files", std::move(files));
        if (!entry.sent.declaration.empty()) item.set("declaration", entry.sent.declaration);
        if (withheld_.contains(entry.number)) item.set("withheld", true);
        return item;
    }

    Contents all_;
    const api::Request& request_;
    EntryRights rights_;
    Entries visible_;
    std::set<std::string> withheld_;  // the numbers of those whose values the caller may not read
};

api::Response answer_inbox(Inbox& entries, api::InboxRequest what, const api::Request& request,
                           api::Queries& queries, const engine::View& node) {
    // A node that lacks blocks may not know that a right has ended.
    if (auto refusal = api::refuse_without_private_values(node)) return *refusal;
    auto contents = entries.read();
    if (!contents) return report_failed_files();
    VisibleInbox visible{std::move(*contents), request, queries, node};
    const auto body = base::parse_json(request.body).value_or(Json{});
    switch (what) {
        case api::InboxRequest::count: return visible.count();
        case api::InboxRequest::search: return visible.search(body, entries);
        case api::InboxRequest::open: return visible.open(request.route.values.at("entry"));
        case api::InboxRequest::download: return visible.download(request.route.values, entries);
        case api::InboxRequest::reject: return visible.reject(body, entries);
    }
    std::unreachable();
}

}  // namespace

api::Query make_query(Inbox& entries, api::InboxRequest what, const api::Request& request) {
    return {[&entries, what, request](api::Queries& queries, const engine::View& node) {
        auto response = answer_inbox(entries, what, request, queries, node);
        response.headers.emplace_back("Cache-Control", "no-store");
        return response;
    }};
}

}  // namespace inbox
