// SPDX-License-Identifier: Apache-2.0
#include "tables/import.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <unordered_map>

#include "api/access/role_advice.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/outcome.hpp"
#include "client/submitting/open_outcomes.hpp"
#include "client/transactions.hpp"
#include "contract/contract.hpp"
#include "contract/disclosure.hpp"
#include "tables/batch.hpp"
#include "tables/fields/frequent_warnings.hpp"
#include "tables/final_rows.hpp"
#include "tables/record_search.hpp"
#include "tables/registers/correction.hpp"
#include "tables/registers/equal_records.hpp"
#include "tables/registers/named_references.hpp"
#include "tables/registers/register_checker.hpp"
#include "tables/registers/row_order.hpp"
#include "tables/registers/running_numbers.hpp"
#include "tables/registers/taken_numbers.hpp"
#include "tables/registers/unique_references.hpp"
#include "tables/registers/unique_values.hpp"
#include "tables/row_checker.hpp"
#include "tables/row_safeguards.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

/// Progress is reported after each part.  It needs several dry runs, so that they can overlap.
constexpr std::size_t kRowsPerPart = 1'024;

/// Returns the roles of which the wallet needs one, or an empty text if it may call the action.
std::string find_needed_roles(const Node& node, const std::string& action, const Json& wallet) {
    std::string needed;
    for (const auto& role : texts_of(node.get("/v1/functions/" + action), "roles")) {
        if (std::ranges::count(texts_of(wallet, "roles"), role) > 0) return {};
        needed += (needed.empty() ? "" : " or ") + role;
    }
    return needed;
}

/// Someone who may only correct records can import too.  The check then refuses the new rows.
void check_import_role(const Node& node, const ArgumentFields& fields, const Json& wallet) {
    const auto needed = find_needed_roles(node, fields.action(), wallet);
    if (needed.empty()) return;
    if (fields.description().verb() == registers::Verb::create) {
        const auto update = fields.find_update();
        if (!update.empty() && find_needed_roles(node, update, wallet).empty()) return;
    }
    throw RefusedError{fields.action() + " needs the role " + needed + ". " + api::kWhoGivesRoles +
                       ". You can choose another wallet with --wallet."};
}

/// Returns 0 unless the transaction is in the chain and was applied.
std::int64_t request_applied_height(const Node& node, const std::string& id) {
    const auto found = node.find("/v1/transactions/" + id);
    if (!found || text_of(*found, "status") != "in_block") return 0;
    if (decide_outcome(*found) == Outcome::refused) return 0;
    if (found->find("failure"))
        throw RefusedError{"A block that is not final has refused rows of an earlier run, so they "
                           "may still be saved. Try again when `jotchain tx " +
                           id + "` says final."};
    return number_of(*found, "height");
}

/// Calls `check` with each part and the one after it.
void check_in_parts(const auto& check, const RowList& rows, const RowProgress& progress) {
    const auto part_from = [&rows](std::size_t first) {
        RowList part;
        while (first < rows.size() && part.size() < kRowsPerPart) part.push_back(rows[first++]);
        return part;
    };
    for (std::size_t done = 0; done < rows.size();) {
        const auto part = part_from(done);
        done += part.size();
        check(part, part_from(done));
        if (progress) progress(done, rows.size());
    }
}

bool is_valid_row(const ImportRow& row) { return row.status != RowStatus::faulty; }

bool has_reason_column(const ImportColumns& columns) {
    const auto* field = find_reason_field(columns.fields());
    return field != nullptr && !columns.columns_of(field->path).empty();
}

}  // namespace

ArgumentFields request_change_fields(const Node& node, const std::string& name) {
    const auto update = request_import_fields(node, name).find_update();
    if (update.empty())
        throw UsageError{"--changes needs a collection with a generated `update`, but " + name +
                         " has none."};
    return request_import_fields(node, update);
}

ArgumentFields request_import_fields(const Node& node, const std::string& name) {
    if (!contract::is_name(name) || node.find("/v1/state/functions/" + name))
        return require_only_key(ArgumentFields::request(node, name));
    for (const auto& contract : request_registers(node)) {
        if (contract->is_retired || contract->find_table(name) == nullptr) continue;
        if (const auto* create = contract->find_action(name, registers::Verb::create))
            return ArgumentFields::request(node, create->name);
        throw RefusedError{"The collection " + name +
                           " has no generated `create`. Pass --action with one of the actions "
                           "that `jotchain actions` lists."};
    }
    return ArgumentFields::request(node, name);  // explains that there is none
}

Import::Import(Node node, ImportSettings settings, const ImportFile& file, ImportJournal journal)
    : node_{std::move(node)},
      settings_{std::move(settings)},
      columns_{file.columns()},
      has_marks_{file.has_marks()},
      sealer_{node_, !has_reason_column(columns_)},
      journal_{std::move(journal)} {
    find_correction();
    prepare_sealer();
    NormalTexts texts{node_};
    PartyNames parties{node_};
    rows_ = file.read_rows(texts, &parties);
}

void Import::find_correction() {
    const Json& params = columns_.fields().schema().document();
    if (const auto& name = settings_.correction; !name.empty()) {
        if (name == settings_.action ||
            ArgumentFields::request(node_, name).schema().document() != params)
            throw UsageError{"--correct-with needs another action with the same fields as " +
                             settings_.action + '.'};
        return;
    }
    for (const std::string_view verb : {"add_", "create_", "generate_", "issue_", "register_"}) {
        if (!settings_.action.starts_with(verb)) continue;
        const auto name = "update_" + settings_.action.substr(verb.size());
        const auto function = node_.find("/v1/functions/" + name);
        if (function && member_of(*function, "params") == params) settings_.correction = name;
    }
}

void Import::prepare_sealer() {
    sealer_.add_function(columns_.fields());
    const auto& description = columns_.fields().description();
    const auto correction =
        settings_.correction.empty() && description.verb() == registers::Verb::create
            ? columns_.fields().find_update()
            : settings_.correction;
    if (!correction.empty()) sealer_.add_function(ArgumentFields::request(node_, correction));
    if (settings_.reason) sealer_.set_reason(*settings_.reason);
}

void Import::check(jose::Signer& signer, const RowProgress& progress) {
    const auto wallet = request_own_wallet(node_, signer);
    check_import_role(node_, columns_.fields(), wallet);
    seq_ = wait_for_pending(node_, text_of(wallet, "id"), settings_.wait_seconds);
    check_rows(text_of(wallet, "id"), &signer, progress);
}

void Import::preview(const std::string& wallet, const RowProgress& progress) {
    sealer_.expect_later_reason();  // the page asks for it after the preview
    check_rows(wallet, nullptr, progress);
}

const std::vector<Question>& Import::read_references(const std::string& wallet) {
    if (!reference_questions_)
        reference_questions_ =
            resolve_unique_references(node_, columns_, select_rows(is_valid_row), wallet);
    return *reference_questions_;
}

void Import::check_rows(const std::string& wallet, jose::Signer* signer,
                        const RowProgress& progress) {
    const auto function = node_.get("/v1/functions/" + settings_.action);
    const RunningNumbers numbers{columns_.fields()};
    DryRunner runner{node_, wallet, signer, sealer_};
    if (const auto& questions = read_references(wallet); !questions.empty())
        throw ImportError{questions.front().remark};
    resolve_named_references(node_, runner, columns_, select_rows(is_valid_row));
    identify_by_unique_values(node_, columns_, select_rows(is_valid_row), wallet);
    identify_rows(wallet, numbers);

    auto valid = select_rows(is_valid_row);
    const auto organisation = organisation_of(node_.get("/v1/wallets/" + wallet));
    if (columns_.fields().description().takes_record() && settings_.correction.empty()) {
        order_by_references(columns_.fields(), valid);
        numbers.put_unnumbered_last(valid);
        std::set<std::string> readers{settings_.readers.begin(), settings_.readers.end()};
        if (!readers.empty()) readers.insert(organisation);
        RegisterChecker checker{
            runner, columns_, node_, {readers, settings_.allows_revert, has_marks_}};
        check_in_parts([&](const auto& part, const auto& next) { checker.check(part, next); },
                       valid, progress);
    } else {
        RowChecker checker{runner, columns_, settings_.correction};
        check_in_parts([&](const auto& part, const auto& /*next*/) { checker.check(part); }, valid,
                       progress);
    }
    auto collections = texts_of(function, "collections");
    std::erase_if(collections, [&](const auto& name) { return runner.describe(name).is_hidden; });
    auto unknown = valid;
    for (const auto& collection : collections) {
        std::erase_if(unknown, [&](const auto* row) {
            return row->is_unsaved() || !row->record.empty() || numbers.is_unnumbered(*row);
        });
        if (!unknown.empty())
            RecordSearch{runner.reader(collection), unknown}.mark_unchanged(settings_.action,
                                                                            wallet);
    }
    for (auto* row : valid) {
        // A function without collections is called for its events.
        if (collections.empty() && is_valid_row(*row)) row->status = RowStatus::added;
        if (row->is_unsaved() && !row->empty_field.empty())
            row->refuse({"missing", row->empty_field + " is missing.",
                         Json::object({{"field", row->empty_field}}),
                         columns_.columns_of(row->empty_field).front()});
    }
    require_same_fields(node_, settings_.action, columns_.fields().schema());
    recognise_sent_rows(valid);
    numbers.follow_saved_rows(node_, runner, valid, settings_.allows_revert);
    if (std::ranges::any_of(valid, [&](const auto* row) { return numbers.is_unnumbered(*row); })) {
        auto& reader = runner.reader(columns_.fields().description().table().name);
        if (!settings_.adds_unnumbered) numbers.refuse_unnumbered(valid, reader.count_records());
        if (settings_.seeks_equal_records) warn_of_equal_records(node_, reader, columns_, valid);
    }
    refuse_duplicates(&ImportRow::record);
    refuse_outdated_rows(runner, signer == nullptr);
    if (!settings_.allows_revert) {
        refuse_taken_numbers(node_, columns_, valid);
        refuse_deleted_records(node_, runner, valid);
    }
    find_number_jumps(node_, columns_, organisation, valid);
    find_look_alike_rows(runner, columns_, valid);
    settle_doubts(columns_, force_, valid);
    merge_frequent_warnings(rows_);
}

std::vector<Question> Import::ask_about_replaced_values() const {
    std::map<std::string, int> replaced;  // the first row, by member
    if (!settings_.asks_before_replacing || columns_.is_export()) return {};
    for (const auto& row : rows_)
        for (const auto& change : row.changes)
            if (!change.before.is_null() && change.before != Json{""} &&
                change.before != Json{Json::Array{}})
                replaced.emplace(change.member, row.number);
    std::vector<Question> questions;
    for (std::size_t column = 0; column < columns_.paths().size(); ++column) {
        const auto* field = columns_.fields().find(columns_.paths()[column]);
        if (field != nullptr && field->steps.size() > 1 && replaced.contains(field->steps[1]) &&
            !columns_.is_chosen(column))
            questions.push_back(columns_.ask_about_column(
                "replaces_values", column, field->path,
                fmt::format("would replace or empty stored values, as in row {}.",
                            replaced.at(field->steps[1]))));
    }
    return questions;
}

void Import::identify_rows(const std::string& wallet, const RunningNumbers& numbers) {
    const auto rows = select_rows(is_valid_row);
    if (numbers.has_ranges())
        numbers.add_range(rows, organisation_of(node_.get("/v1/wallets/" + wallet)));
    numbers.count_occurrences(rows);
    for (auto* row : rows)
        row->fingerprint =
            base::hex(base::sha256(wallet + base::write_json(row->action) +
                                   (row->occurrence > 0 ? std::to_string(row->occurrence) : "")));
    refuse_duplicates(&ImportRow::fingerprint);
}

void Import::refuse_outdated_rows(DryRunner& runner, bool is_preview) {
    for (auto* row : select_rows(&ImportRow::is_unsaved)) {
        row->restores_erased = row->restores_erased || fills_cleared_column(runner, *row);
        if (row->restores_erased && !settings_.restores_erased)
            row->refuse({"restores_erased",
                         "The row would bring back a value that was erased or emptied. Remove the "
                         "row, or pass --restore-erased if that was a mistake."});
        if (row->restores_erased || settings_.allows_revert || row->is_merged ||
            row->record.empty())
            continue;
        try {
            refuse_reverting_row(runner, columns_.fields(), *row);
        } catch (const RefusedError& no_history) {
            // The user of the page cannot choose another node, but can allow such rows.
            if (!is_preview) throw;
            if (row->is_unsaved())
                row->refuse(
                    {"may_revert", no_history.what(), Json::object({{"record", row->record}})});
        }
    }
}

void Import::recognise_sent_rows(const RowList& rows) {
    std::vector<std::string> ids;
    for (std::set<std::string> seen; const auto* row : rows)
        for (const auto& sent : journal_.find(*row))
            if (seen.insert(sent.transaction).second) ids.push_back(sent.transaction);
    std::map<std::string, std::int64_t> heights;
    for (const auto& [id, found] : request_applied(node_, ids))
        heights[id] = number_of(found, "height");
    for (auto* row : rows) {
        if (row->is_decided_by_record()) continue;
        for (const auto& sent : journal_.find(*row)) {
            const auto& id = sent.transaction;
            if (!heights.contains(id)) heights[id] = request_applied_height(node_, id);
            // Otherwise the record has changed since.
            if (heights[id] == 0 ||
                (row->status != RowStatus::unchanged && row->record_height > heights[id]))
                continue;
            row->receipt = {id, sent.action, heights[id]};
            row->set_status(RowStatus::unchanged, "An earlier run has saved this row.");
        }
    }
}

void Import::refuse_duplicates(std::string ImportRow::* identity) {
    std::unordered_map<std::string_view, int> first_rows;
    for (auto& row : rows_) {
        if ((row.*identity).empty()) continue;
        if (const auto first = first_rows.find(row.*identity); first != first_rows.end())
            row.refuse({row.record.empty() ? "same_values" : "same_record",
                        (row.record.empty() ? "The same values are" : row.record + " is") +
                            " also in row " + std::to_string(first->second) + '.',
                        Json::object({{"record", row.record}, {"row", first->second}})});
        else if (row.status != RowStatus::faulty)
            first_rows.emplace(row.*identity, row.number);
    }
}

RowList Import::select_rows(const std::function<bool(const ImportRow&)>& condition) {
    RowList selected;
    for (auto& row : rows_)
        if (condition(row)) selected.push_back(&row);
    return selected;
}

std::optional<Import::ReasonUse> Import::find_reason_use() const {
    for (const auto& row : rows_)
        if (const auto* field = row.is_unsaved() ? sealer_.find_reason(row.action) : nullptr)
            return ReasonUse{text_of(row.action, "action"), field};
    return std::nullopt;
}

void Import::send(jose::Signer& signer, const RowProgress& progress,
                  const std::function<void()>& on_blocks) {
    if (const auto use = find_reason_use(); use && use->field->is_required && !sealer_.has_reason())
        throw UsageError{use->action + " needs a reason, so nothing was saved. Pass --reason."};
    // The check compares the arguments with records, so it must not see the readers.  They and a
    // reason can make a row too long.
    const bool has_grown = !settings_.readers.empty() || sealer_.has_reason();
    for (auto* row : has_grown ? select_rows(&ImportRow::is_unsaved) : RowList{}) {
        if (!settings_.readers.empty())
            row->action.set(contract::kReadersArgument,
                            Json::Array(settings_.readers.begin(), settings_.readers.end()));
        if (const auto sealed = sealer_.seal(row->action); !sealed)
            row->set_status(RowStatus::faulty, sealed.error());
    }
    auto unsaved = select_rows(&ImportRow::is_unsaved);
    std::ranges::stable_sort(unsaved, {}, &ImportRow::level);
    if (unsaved.empty() && on_blocks) on_blocks();
    // An earlier run may have sent these.
    wait_for_final_rows(node_, select_rows([](const auto&) { return true; }),
                        settings_.wait_seconds);
    settle_open_outcomes(node_, signer.key().id());
    if (unsaved.empty()) return;
    journal_.keep_only(rows_);
    auto force = force_;
    for (const auto* row : unsaved)
        for (const auto& code : row->forced) force.add(code);
    RowSender sender{{node_, settings_.action, columns_.fields().schema(), seq_,
                      settings_.wait_seconds, settings_.prints_warning, force.to_parameter()},
                     sealer_,
                     signer,
                     journal_};
    sender.send(unsaved, progress);
    if (on_blocks) on_blocks();
    sender.wait_until_final();
}

}  // namespace tables
