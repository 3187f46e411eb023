// SPDX-License-Identifier: Apache-2.0
#include "client/records.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <unordered_set>

#include "api/records/record_filters.hpp"
#include "api/request.hpp"
#include "base/loose_json.hpp"
#include "base/nearest.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/private_values.hpp"
#include "client/sign_in.hpp"
#include "contract/contract.hpp"
#include "contract/formats.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/registration.hpp"

namespace client {

using base::Json;

namespace {

constexpr std::int64_t kRecordsPerRequest = 1'000;
constexpr std::size_t kKeysPerRequest = 200;
constexpr std::size_t kKeyBytesPerRequest = 3'000;  // the node limits the size of a request

std::string write_selection(const RecordSelection& selection, base::Time now, bool has_derived) {
    std::string query;
    for (const auto& [member, value] : selection.where)
        query += "&where." + base::percent_encode(member) + '=' + base::percent_encode(value);
    for (const auto& [op, member, value] : selection.conditions)
        query += '&' + base::percent_encode(op) + '.' + base::percent_encode(member) + '=' +
                 base::percent_encode(value);
    if (!selection.view.empty()) query += "&view=" + base::percent_encode(selection.view);
    // Older nodes do not know this parameter.
    if (const auto today = selection.today.value_or(find_utc_offset(now).day_of(now));
        (has_derived || !selection.view.empty()) && today != lang::UtcOffset{}.day_of(now))
        query += "&today=" + contract::write_date(today).value_or("");
    if (!selection.search.empty()) query += "&q=" + base::percent_encode(selection.search);
    if (selection.searches_titles) query += "&titles=true";
    if (!selection.sort.empty()) query += "&sort=" + base::percent_encode(selection.sort);
    if (selection.only_outdated) query += "&outdated=true";
    if (selection.with_sign_offs) query += "&sign_offs=true";
    if (selection.with_earlier) query += "&earlier=true";
    if (selection.at) query += "&at=" + std::to_string(*selection.at);
    return query;
}

/// Returns the parameters `key` for each request.  Without keys, there is one request.
std::vector<std::string> write_key_queries(const std::vector<std::string>& keys) {
    std::vector<std::string> queries(1);
    std::size_t count = 0;
    for (const auto& key : std::set<std::string>{keys.begin(), keys.end()}) {
        if (count == kKeysPerRequest || queries.back().size() > kKeyBytesPerRequest) {
            queries.emplace_back();
            count = 0;
        }
        queries.back() += "&key=" + base::percent_encode(key);
        ++count;
    }
    return queries;
}

std::string suggest_listed_name(const std::string& typed, const std::vector<std::string>& known) {
    if (const auto meant = base::closest_match(typed, known); !meant.empty())
        return " Did you mean " + meant + '?';
    std::string text;
    for (const auto& name : known) text += (text.empty() ? " Use one of these: " : ", ") + name;
    return text.empty() ? text : text + '.';
}

/// Turns `a, b` into `["a","b"]`.  A list in JSON stays as it is.
std::string write_where_list(const std::string& text) {
    if (text.starts_with('[')) return text;
    Json::Array items;
    for (const auto part : std::views::split(text, ',')) {
        const std::string item{part.begin(), part.end()};
        items.emplace_back(item.substr(std::min(item.find_first_not_of(' '), item.size())));
    }
    return base::write_json(items);
}

RecordSelection::Condition parse_where_option(const std::string& option) {
    const auto member = option.substr(0, option.find_first_of("=!<> "));
    const auto start = std::min(option.find_first_not_of(' ', member.size()), option.size());
    const auto rest = option.substr(start);
    if (!member.empty() && (rest == "is empty" || rest == "is not empty"))
        return {"empty", member, rest == "is empty" ? "true" : "false"};
    const std::pair<std::string_view, std::string_view> signs[] = {
        {"=", "where"}, {"!=", "ne"}, {"<=", "le"},  {"<", "lt"},
        {">=", "ge"},   {">", "gt"},  {"in ", "in"}, {"refers to ", "refers"}};
    for (const auto& [sign, op] : signs) {
        if (member.empty() || !rest.starts_with(sign)) continue;
        auto value = rest.substr(sign.size());
        if (start > member.size()) value.erase(0, value.find_first_not_of(' '));
        return {std::string{op}, member, op == "in" ? write_where_list(value) : value};
    }
    throw UsageError{std::string{"--where needs "} + kWhereForms +
                     ". Quote it for the shell: --where 'valid_until<=2027-01-25'."};
}

std::optional<Json> find_state_record(const Node& node, const ledger::RecordKey& key) {
    return node.find("/v1/state/" + key.collection + '/' + base::percent_encode(key.key));
}

Json add_derived_cells(Json record, const Json& derived) {
    for (const auto& [name, json] : base::loose::members_or_none(derived))
        if (const auto cell = registers::read_derived_cell(json);
            record.members() && !json.is_null())
            record.set(name, registers::write_marked_cell(cell));
    return record;
}

/// Notices that a node repeats itself, so that its list would never end.
class PagingProgress {
  public:
    /// Throws RefusedError.
    void check(const Json& page, const std::string& cursor) {
        const auto known = items_.size();
        for (const auto& member : members_of(page))
            if (const auto* items = member.value.array())
                for (const Json& item : *items) items_.insert(identify(item));
        idle_pages_ = items_.size() == known ? idle_pages_ + 1 : 0;
        if (!cursors_.insert(cursor).second || idle_pages_ == kIdlePagesMax)
            throw RefusedError{"The node repeats its pages, so the list would never end. Try "
                               "again, or use another node."};
    }

  private:
    /// An honest node sends an empty page only after it has searched 10,000 records.
    static constexpr int kIdlePagesMax = 1'000;

    static std::size_t identify(const Json& item) {
        const Json* key = item.find(item.find("id") ? "id" : "key");
        return std::hash<std::string>{}(base::write_json(key ? *key : item));
    }

    std::set<std::string> cursors_;
    std::unordered_set<std::size_t> items_;
    int idle_pages_ = 0;  // consecutive pages without a new item
};

}  // namespace

const ListedCollection::Member* ListedCollection::find(const std::string& member) const {
    const auto found = std::ranges::find(members, member, &Member::name);
    return found == members.end() ? nullptr : &*found;
}

bool ListedCollection::has_private() const {
    return std::ranges::any_of(members, &Member::is_private);
}

registers::CellStates ListedCollection::read_states(const Json& item, const Json& record) const {
    auto states = registers::CellStates::read(item);
    for (const auto& [member, value] : base::loose::members_or_none(record)) {
        if (states.emptied.contains(member) || !registers::has_gap(&value)) continue;
        const bool is_private = find(member) != nullptr && find(member)->is_private;
        if (!states.has_gaps && (is_private || !registers::is_cleared(value)))
            states.missing[member] = registers::Cause::erased;
        else if (is_private && registers::is_cleared(value) && !states.missing.contains(member))
            states.emptied.insert(member);
    }
    return states;
}

Json ListedCollection::mark_cells(const Json& item, Json record) const {
    if (record.members() == nullptr) return record;
    const auto states = read_states(item, record);
    for (const auto& member : states.emptied) record.set(member, {});
    for (const auto& [member, cause] : states.missing)
        if (const Json* value = record.find(member);
            cause == registers::Cause::erased && (!value || registers::is_cleared(*value)))
            record.set(member, registers::Missing{cause}.to_marker());
    return record;
}

Json ListedRecord::join_derived() const { return add_derived_cells(value, derived); }

Json ListedRecord::describe() const {
    return add_derived_cells(registers::describe_markers(value), derived);
}

ListedRecord read_listed_record(const Json& record, const ListedCollection& collection,
                                const PrivateValues& values) {
    const Json& stored = member_of(record, "value");
    ListedRecord listed{text_of(record, "key"), stored,
                        values.reveal(collection.mark_cells(record, stored)),
                        number_of(record, "height")};
    for (const auto& [name, member] : base::loose::members_or_none(stored))
        if (auto readers = values.find_readers(member)) listed.readers[name] = std::move(*readers);
    listed.sign_offs = base::loose::member_or_null(record, "sign_offs");
    listed.derived = base::loose::member_or_null(record, "derived");
    listed.missing = collection.read_states(record, stored).missing;
    listed.earlier = base::loose::member_or_null(record, "earlier");
    if (auto* versions = listed.earlier.array())
        for (Json& version : *versions)
            if (const Json* value = version.find("value"))
                version.set("value", values.reveal(collection.mark_cells(version, *value)));
    return listed;
}

std::vector<ListedCollection> request_collections(const Node& node) {
    const auto answer = node.get("/v1/collections");
    std::vector<ListedCollection> all;
    for (const Json& item : list_of(answer, "collections")) {
        all.push_back({text_of(item, "name"), number_of(item, "count"), flag_of(item, "protocol")});
        for (const Json& member : list_of(item, "members"))
            all.back().members.push_back({text_of(member, "name"), flag_of(member, "private")});
        if (item.find("derived"))
            for (const Json& column : list_of(item, "derived"))
                all.back().derived.push_back({text_of(column, "name"), flag_of(column, "private")});
    }
    return all;
}

ListedCollection request_collection(const Node& node, const std::string& name) {
    std::vector<std::string> known;
    for (auto& collection : request_collections(node)) {
        if (collection.name == name) return std::move(collection);
        known.push_back(collection.name);
    }
    if (contract::is_protocol_collection(name)) return {name, 0, true};
    throw RefusedError{"There is no collection called " + name + '.' +
                       suggest_listed_name(name, known)};
}

std::vector<RecordSelection::Condition> parse_where_options(
    const std::vector<std::string>& options) {
    std::vector<RecordSelection::Condition> conditions;
    std::ranges::transform(options, std::back_inserter(conditions), parse_where_option);
    return conditions;
}

Json request_collection_entry(const Node& node, const std::string& name) {
    const auto owner = find_state_record(node, ledger::collection_owner_key(name));
    if (!owner || !owner->find("contract")) return {};
    const auto contract =
        find_state_record(node, ledger::contract_key(text_of(*owner, "contract")));
    return registers::find_collection_entry(contract.value_or(Json{}), name);
}

std::string describe_outdated(const Node& node, const std::string& collection) {
    if (!request_collection_entry(node, collection).find("computed")) return "";
    const auto page = node.get("/v1/records/" + base::percent_encode(collection) + "?limit=0");
    const auto count = page.find("outdated") ? number_of(page, "outdated") : 0;
    if (count == 0) return "";
    return "Records that lack the result of a newer formula: " + std::to_string(count) +
           ". Run `jotchain recompute " + collection + "`.";
}

ListedView request_view(const Node& node, const std::string& collection, const std::string& name) {
    const auto answer = node.get("/v1/contracts");
    const auto view = api::ContractView::find(list_of(answer, "contracts"), collection, name);
    if (!view) throw UsageError{view.error()};
    return {view->sort(), view->needs_caller(), view->columns(), view->group(),
            view->list_tested()};
}

void for_each_page(const std::function<Json(const std::string&)>& request) {
    PagingProgress progress;
    for (std::string after;;) {
        const auto page = request(after);
        const Json* next = page.find("next");
        if (next == nullptr) return;
        after = "&after=" +
                base::percent_encode(next->string() ? *next->string() : base::write_json(*next));
        progress.check(page, after);
    }
}

struct RecordReader::Page {
    Json answer;
    PrivateValues values = {};
};

RecordReader::RecordReader(Node node, ListedCollection collection, jose::Signer* wallet)
    : node_{std::move(node)}, collection_{std::move(collection)}, wallet_{wallet} {}

bool RecordReader::can_read_private() {
    if (skips_private_) return false;
    if (!has_access_) {
        // This request has no conditions, so that a mistake in them does not look like a refusal.
        note_ = try_private_request(collection_.name, [this] {
            node_.get_signed_in(
                "/v1/private/" + base::percent_encode(collection_.name) + "?limit=0", wallet_);
        });
        has_access_ = note_.empty();
    }
    return *has_access_;
}

Json RecordReader::request_public(const std::string& path) {
    if (reads_linked_) return node_.get_signed_in(path + "&linked=true", wallet_);
    return needs_caller_ ? node_.get_signed_in(path, wallet_) : node_.get(path);
}

std::string RecordReader::write_query(const RecordSelection& selection) const {
    return write_selection(selection, node_.clock().now(), !collection_.derived.empty());
}

std::string RecordReader::note() const {
    if (undecided_ == 0) return note_;
    return fmt::format("{}{}{} left out, because a condition needs a value that is missing there.",
                       note_, note_.empty() ? "" : " ",
                       undecided_ == 1 ? "1 record is" : fmt::format("{} records are", undecided_));
}

RecordReader::Page RecordReader::request(const std::string& private_path,
                                         const std::string& public_path) {
    return states_.ask([&](const std::string& parameter) {
        return request_either(private_path + parameter, public_path + parameter);
    });
}

RecordReader::Page RecordReader::request_either(const std::string& private_path,
                                                const std::string& public_path) {
    if (!collection_.has_private() || !can_read_private()) {
        // A record without members can be a private value itself.
        auto answer = request_public(public_path);
        if (!has_digests(answer) || !can_read_private()) return {std::move(answer)};
    }
    Page page{node_.get_signed_in(private_path, wallet_)};
    page.values = PrivateValues::from_answer(page.answer);
    if (page.values.has_withheld() && note_.empty())
        note_ = "Some private values are not shown. They belong to other organisations, or need a "
                "role that you lack. `jotchain rights show` says what you may read.";
    if (page.values.has_undelivered()) note_ = kUndeliveredValuesNote;
    return page;
}

void RecordReader::check_member(const std::string& name) {
    if (std::ranges::count(collection_.derived, name, &ListedCollection::Member::name) > 0) return;
    const auto* member = collection_.find(name);
    if (member && member->is_private && !can_read_private())
        throw RefusedError{"The member " + name +
                           " is private, so records cannot be selected or sorted by it without "
                           "reading its values." +
                           (note_.empty() ? "" : ' ' + note_)};
    // The members are not known before the first record.
    if (member || (collection_.count == 0 && collection_.members.empty())) return;
    std::vector<std::string> known;
    for (const auto& other : collection_.members) known.push_back(other.name);
    throw UsageError{"No record in " + collection_.name + " has the member " + name + '.' +
                     suggest_listed_name(name, known)};
}

ListedView RecordReader::prepare(const RecordSelection& selection) {
    for (const auto& filter : selection.where) check_member(filter.first);
    for (const auto& [op, member, value] : selection.conditions)
        check_member(op == "refers" ? member.substr(0, member.find('.')) : member);
    auto view = selection.view.empty() ? ListedView{}
                                       : request_view(node_, collection_.name, selection.view);
    for (const auto& member : view.tested)
        if (const auto* known = collection_.find(member); known && known->is_private)
            check_member(member);
    needs_caller_ = view.needs_caller;
    const bool has_private_inputs =
        selection.with_derived &&
        std::ranges::any_of(collection_.derived, &ListedCollection::Member::is_private);
    // Without a login, the derived cells have marks.
    const auto sign_in = [this] { node_.get_signed_in("/v1/collections", wallet_); };
    reads_linked_ = (has_private_inputs || selection.searches_titles) && !skips_private_ &&
                    try_private_request(collection_.name, sign_in).empty();
    return view;
}

Json RecordReader::read_totals(const RecordSelection& selection, const std::string& parameters) {
    prepare(selection);
    const auto path = "/v1/totals/" + base::percent_encode(collection_.name);
    const auto query = '?' + write_query(selection) + parameters;
    auto answer = collection_.has_private() && can_read_private()
                      ? node_.get_signed_in(path + "/private" + query, wallet_)
                      : request_public(path + query);
    undecided_ = base::loose::number_or(answer, "undecided", 0);
    return answer;
}

void RecordReader::read(const RecordSelection& selection,
                        const std::function<void(ListedRecord)>& visit) {
    const auto view = prepare(selection);
    const auto sort = selection.sort.substr(selection.sort.starts_with('-') ? 1 : 0);
    if (!sort.empty() && sort != "key") check_member(sort);
    const bool can_move = !sort.empty() || (!view.sort.empty() && !selection.at);
    const auto limit = selection.limit.value_or(INT64_MAX);
    std::set<std::string> seen;
    auto by_key = selection;
    by_key.sort.clear();
    for (const auto& keys : write_key_queries(selection.keys)) {
        const auto undecided_before = undecided_;
        if (read_pages(write_query(selection) + keys, limit, seen, visit) || !can_move) continue;
        undecided_ = undecided_before;
        read_pages(write_query(by_key) + "&sort=" + keys, limit, seen, visit);  // keys never move
    }
}

bool RecordReader::read_pages(const std::string& query, std::int64_t limit,
                              std::set<std::string>& keys,
                              const std::function<void(ListedRecord)>& visit) {
    if (std::ssize(keys) >= limit) return true;
    std::set<std::int64_t> heights;
    std::int64_t total = 0;
    const auto undecided_before = undecided_;
    const auto size =
        std::to_string(keys.empty() ? std::min(limit, kRecordsPerRequest) : kRecordsPerRequest);
    for_each_page([&](const std::string& after) {
        const auto rest = base::percent_encode(collection_.name) + "?limit=" + size + query + after;
        auto page = request("/v1/private/" + rest, "/v1/records/" + rest);
        // The pages of an earlier height have no total, and each counts only its own records.
        if (page.answer.find("total")) undecided_ = undecided_before;
        undecided_ += base::loose::number_or(page.answer, "undecided", 0);
        if (page.answer.find("total")) {
            heights.insert(number_of(page.answer, "height"));
            total = number_of(page.answer, "total");
        }
        for (const Json& record : list_of(page.answer, "records")) {
            if (!keys.insert(text_of(record, "key")).second) continue;
            visit(read_listed_record(record, collection_, page.values));
            if (std::ssize(keys) == limit) return Json{};
        }
        return std::move(page.answer);
    });
    return heights.size() <= 1 && std::ssize(keys) >= total;
}

std::int64_t RecordReader::read_history(const std::string& key,
                                        const std::function<void(Json)>& visit) {
    reads_linked_ = false;
    std::int64_t begins_at = 0;
    const auto record = base::percent_encode(collection_.name) + '/' + base::percent_encode(key);
    for_each_page([&](const std::string& after) {
        const auto query = "?limit=50" + after;
        auto page =
            request("/v1/private/" + record + "/history" + query, "/v1/history/" + record + query);
        for (Json version : list_of(page.answer, "versions")) {
            if (const Json* value = version.find("value"); value && !skips_private_)
                version.set("value", page.values.reveal(collection_.mark_cells(version, *value)));
            if (const Json* actions = version.find("actions"); actions && !skips_private_)
                version.set("actions", page.values.reveal(*actions));
            version.erase("emptied");
            version.erase("missing");
            visit(std::move(version));
        }
        if (page.answer.find("begins_at")) begins_at = number_of(page.answer, "begins_at");
        return std::move(page.answer);
    });
    return begins_at;
}

}  // namespace client
