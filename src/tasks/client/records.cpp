// SPDX-License-Identifier: Apache-2.0
#include "client/records.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <set>

#include "api/records/record_filters.hpp"
#include "api/request.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/private_values.hpp"
#include "client/sign_in.hpp"
#include "contract/formats.hpp"

namespace client {

using base::Json;
using registers::Operator;

namespace {

std::string write_selection(const RecordSelection& selection, base::Time now, bool has_derived) {
    std::string query;
    for (const auto& [member, value] : selection.where)
        query += "&where." + base::percent_encode(member) + '=' + base::percent_encode(value);
    for (const auto& condition : selection.conditions)
        query += fmt::format("&{}.{}={}", registers::name_list_parameter(condition.op),
                             base::percent_encode(condition.column),
                             base::percent_encode(condition.write_value()));
    if (!selection.view.empty()) query += "&view=" + base::percent_encode(selection.view);
    if (has_derived || !selection.view.empty())
        query += "&today=" +
                 contract::write_date(selection.today.value_or(find_utc_offset(now).day_of(now)))
                     .value_or("");
    if (!selection.search.empty()) query += "&q=" + base::percent_encode(selection.search);
    if (selection.searches_titles) query += "&titles=true";
    if (!selection.sort.empty()) query += "&sort=" + base::percent_encode(selection.sort);
    if (selection.only_outdated) query += "&outdated=true";
    if (selection.with_sign_offs) query += "&sign_offs=true";
    if (selection.with_earlier) query += "&earlier=true";
    if (selection.at) query += "&at=" + std::to_string(*selection.at);
    return query;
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

registers::Condition parse_where_option(const std::string& option) {
    const auto column = option.substr(0, option.find_first_of("=!<> "));
    const auto start = std::min(option.find_first_not_of(' ', column.size()), option.size());
    const auto rest = option.substr(start);
    if (!column.empty() && (rest == "is empty" || rest == "is not empty"))
        return {column, Operator::empty, rest == "is empty" ? "true" : "false"};
    const std::pair<std::string_view, Operator> signs[] = {
        {"=", Operator::eq},   {"!=", Operator::ne},
        {"<=", Operator::le},  {"<", Operator::lt},
        {">=", Operator::ge},  {">", Operator::gt},
        {"in ", Operator::in}, {"refers to ", Operator::refers}};
    for (const auto& [sign, op] : signs) {
        if (column.empty() || !rest.starts_with(sign)) continue;
        auto value = rest.substr(sign.size());
        if (start > column.size()) value.erase(0, value.find_first_not_of(' '));
        return {column, op, op == Operator::in ? write_where_list(value) : value};
    }
    throw UsageError{std::string{"--where needs "} + kWhereForms +
                     ". Quote it for the shell: --where 'valid_until<=2027-01-25'."};
}

}  // namespace

registers::Conditions parse_where_options(const std::vector<std::string>& options) {
    registers::Conditions conditions;
    std::ranges::transform(options, std::back_inserter(conditions), parse_where_option);
    return conditions;
}

std::string describe_outdated(const Node& node, const std::string& collection) {
    if (!request_table(node, collection)->has_column_of(registers::Origin::computed)) return "";
    const auto page = node.get("/v1/records/" + base::percent_encode(collection) + "?limit=0");
    const auto count = page.find("outdated") ? number_of(page, "outdated") : 0;
    if (count == 0) return "";
    return "Records that lack the result of a newer formula: " + std::to_string(count) +
           ". Run `jotchain recompute " + collection + "`.";
}

registers::View request_view(const Node& node, const std::string& collection,
                             const std::string& name) {
    if (name.empty()) return {};
    const auto all = request_registers(node);
    const auto view = api::find_view(all, collection, name);
    if (!view) throw UsageError{view.error()};
    return **view;
}

RecordReader::RecordReader(Node node, registers::SharedTable collection, jose::Signer* wallet)
    : node_{std::move(node)}, collection_{std::move(collection)}, wallet_{wallet} {}

bool RecordReader::can_read_private() {
    if (skips_private_) return false;
    if (!has_access_) {
        // This request has no conditions, so that a mistake in them does not look like a refusal.
        note_ = try_private_request(collection_->name, [this] {
            node_.get_signed_in(
                "/v1/private/" + base::percent_encode(collection_->name) + "?limit=0", wallet_);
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
    return write_selection(selection, node_.clock().now(), !collection_->derived.empty());
}

std::string RecordReader::note() const {
    const auto& note = note_.empty() ? missing_note_ : note_;
    if (undecided_ == 0) return note;
    return fmt::format(
        "{}{}{} left out, because the search or a condition needs a value that is missing there.",
        note,
        note.empty()          ? ""
        : note.ends_with('.') ? " "
                              : ". ",
        undecided_ == 1 ? "1 record is" : fmt::format("{} records are", undecided_));
}

Json RecordReader::request_either(const std::string& private_path, const std::string& public_path) {
    if (!collection_->has_private() || !can_read_private()) {
        // A record without members can be a private value itself.
        auto answer = request_public(public_path);
        if (!has_digests(answer) || !can_read_private()) return answer;
    }
    return node_.get_signed_in(private_path, wallet_);
}

void RecordReader::note_missing(const PrivateValues& values) {
    if (values.has_withheld() && missing_note_.empty())
        missing_note_ = "Some private values are not shown. They belong to other organisations, or "
                        "need a role that you lack. `jotchain rights show` says what you may read.";
    if (values.has_undelivered()) missing_note_ = kUndeliveredValuesNote;
}

std::int64_t RecordReader::count_records() const {
    return request_record_count(node_, collection_->name);
}

void RecordReader::check_column(const std::string& name) {
    if (registers::find_path(collection_->derived, name) != nullptr) return;
    const auto* column = collection_->find(name);
    if (column && column->type.is_private && !can_read_private())
        throw RefusedError{"The member " + name +
                           " is private, so records cannot be selected or sorted by it without "
                           "reading its values." +
                           (note_.empty() ? "" : ' ' + note_)};
    // The columns are not known before the first record.
    if (column || (collection_->columns.empty() && count_records() == 0)) return;
    throw UsageError{"No record in " + collection_->name + " has the member " + name + '.' +
                     suggest_listed_name(name, collection_->list_names())};
}

registers::View RecordReader::prepare(const RecordSelection& selection) {
    for (const auto& filter : selection.where) check_column(filter.first);
    for (const auto& one : selection.conditions)
        check_column(one.op == Operator::refers ? one.column.substr(0, one.column.find('.'))
                                                : one.column);
    auto view = request_view(node_, collection_->name, selection.view);
    bool has_paths = false;
    for (const auto& condition : view.where) {
        if (collection_->type_of(condition.column).is_private) check_column(condition.column);
        has_paths = has_paths || condition.column.contains('.');
    }
    needs_caller_ = view.needs_caller();
    const bool has_private_inputs =
        selection.with_derived &&
        std::ranges::any_of(collection_->derived, &registers::Column::has_private_part);
    // Without a login, the derived cells have marks.
    const auto sign_in = [this] { node_.get_signed_in("/v1/collections", wallet_); };
    reads_linked_ = (has_private_inputs || has_paths || selection.searches_titles) &&
                    !skips_private_ && try_private_request(collection_->name, sign_in).empty();
    return view;
}

Json RecordReader::read_totals(const RecordSelection& selection, const std::string& parameters) {
    prepare(selection);
    const auto path = "/v1/totals/" + base::percent_encode(collection_->name);
    const auto query = '?' + write_query(selection) + parameters;
    auto answer = collection_->has_private() && can_read_private()
                      ? node_.get_signed_in(path + "/private" + query, wallet_)
                      : request_public(path + query);
    undecided_ = base::loose::number_or(answer, "undecided", 0);
    return answer;
}

void RecordReader::read(const RecordSelection& selection,
                        const std::function<void(ListedRecord)>& visit) {
    const auto view = prepare(selection);
    const auto sort = selection.sort.substr(selection.sort.starts_with('-') ? 1 : 0);
    if (!sort.empty() && sort != "key") check_column(sort);
    const auto request_page = [this](const std::string& query) {
        const auto rest = base::percent_encode(collection_->name) + '?' + query.substr(1) +
                          "&emptied=true&compact=true&following=true";
        return request_either("/v1/private/" + rest, "/v1/records/" + rest);
    };
    Rows rows{collection_,
              request_page,
              visit,
              {.limit = selection.limit.value_or(INT64_MAX),
               .reads_ahead = selection.reads_ahead && node_.transport().is_thread_safe(),
               .note_values = std::bind_front(&RecordReader::note_missing, this)}};
    const std::set<std::string> sorted{selection.keys.begin(), selection.keys.end()};
    for (const auto& keys : write_key_queries({sorted.begin(), sorted.end()}))
        rows.read_all(write_query(selection) + keys,
                      !sort.empty() || (!view.sort.empty() && !selection.at));
    undecided_ += rows.undecided();
}

std::int64_t RecordReader::read_history(const std::string& key,
                                        const std::function<void(Json)>& visit) {
    reads_linked_ = false;
    std::int64_t begins_at = 0;
    const auto record = base::percent_encode(collection_->name) + '/' + base::percent_encode(key);
    for_each_page([&](const std::string& after) {
        const auto query = "?limit=50" + after + "&emptied=true";
        RowsAnswer page{request_either("/v1/private/" + record + "/history" + query,
                                       "/v1/history/" + record + query)};
        note_missing(page.values);
        for (const Json& item : list_of(page.document, "versions")) {
            auto version = skips_private_ ? item : page.read_version(*collection_, item);
            version.erase("emptied");
            version.erase("missing");
            visit(std::move(version));
        }
        if (page.document.find("begins_at")) begins_at = number_of(page.document, "begins_at");
        return std::move(page.document);
    });
    return begins_at;
}

}  // namespace client
