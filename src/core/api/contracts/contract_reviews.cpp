// SPDX-License-Identifier: Apache-2.0
#include "api/contracts/contract_reviews.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "api/contracts/contract_rights.hpp"
#include "api/contracts/uploaded_draft.hpp"
#include "api/functions/functions.hpp"
#include "api/records/documents.hpp"
#include "api/status/change_warnings.hpp"
#include "base/loose_json.hpp"
#include "contract/parts.hpp"
#include "lang/compiler.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/records.hpp"
#include "registers/access/role_guards.hpp"
#include "registers/catalog.hpp"
#include "registers/differences/code_difference.hpp"
#include "registers/differences/office_difference.hpp"
#include "registers/sentence.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;
using registers::make_sentence;

namespace {

Json describe_retirement(const std::string& name, const ledger::State& state) {
    const auto retired = registers::find_register(state, name);
    auto sentence = make_sentence(
        {"contract.retired", "Retire the contract {} with its actions {}. Its records stay."}, name,
        fmt::format("{}", fmt::join(retired->functions, ", ")));
    for (const auto& table : retired->tables)
        if (table.history && table.has_private())
            append_sentence(
                sentence,
                make_sentence({"history.not_erasable",
                               "No action can then erase the earlier private values of {}."},
                              table.name));
    auto item = Json::object({{"name", name}});
    registers::set_sentences(item, "sentences", {sentence});
    return item;
}

/// Returns the id of the wallet whose key has signed the token, even if it has replaced this key.
std::string find_token_author(const std::string& token, const ledger::State& state) {
    const auto record = state.get({"keys", base::text(jose::parse_jws(token).value().kid)});
    return record ? *base::parse_json(*record)->find("wallet")->string() : "";
}

std::vector<registers::Sentence> review_office_records(const registers::Register& proposed,
                                                       const ledger::State& state) {
    const auto read = [&state](const std::string& collection) {
        Json::Array records;
        for (const auto& record : state.collection(collection))
            records.push_back(*base::parse_json(record.text));
        return records;
    };
    const auto registered = registers::find_register(state, proposed.name);
    return registers::describe_office_losses(*registered, proposed, read);
}

Json warn_of_source(const std::string& name, const std::string& problem) {
    return make_warning(
        "contract_unverified",
        fmt::format("The source of the contract {} may not show what it does: {}.", name, problem));
}

/// All code of a first version is new, and its source shows that.
void set_changed_code(Json& item, const registers::ContractDraft& draft,
                      const ledger::State& state) {
    const auto record = ledger::find_contract(state, draft.parsed->name);
    if (!record) return;
    const auto source =
        ledger::find_contract_source(state, loose::text_or_empty(*record, "source"));
    const auto code = registers::compare_code(source.value_or(""), draft.source);
    item.set("changed_code", Json::Array(code.lines.begin(), code.lines.end()));
    item.set("more_changed_code", code.is_cut);
}

/// The ids of the description parts also fix the functions.
std::string compare_parts(const registers::ContractDraft& draft, const lang::Contract& compiled,
                          const std::string& source) {
    if (!compiled.file.has_parts()) return "its compiler makes no parts";
    const auto expected = lang::split_contract(compiled, source).token;
    for (const char* name : {"name", "parts", "source", "version"})
        if (loose::member_or_null(draft.payload, name) != *expected.find(name))
            return fmt::format("it gives another member `{}` of the contract token", name);
    return {};
}

}  // namespace

static std::string find_mismatch_in(lang::OperandOrder order, const registers::ContractDraft& draft,
                                    const std::string& source) {
    const int generation = draft.parsed->generation;
    if (generation > lang::kGeneration) return "a newer version of jotchain has compiled it";
    const auto compiled =
        lang::compile(source, generation, order, lang::read_lineage(draft.payload));
    if (!compiled) return "it does not compile";
    if (compiled->file.name.empty()) return "it declares no contract";
    if (contract::has_parts(draft.payload)) return compare_parts(draft, *compiled, source);
    const auto expected = lang::contract_payload(*compiled, source, {});
    for (const char* name :
         {"collections", "description", "name", "powerful_roles", "source", "version"})
        if (loose::member_or_null(draft.payload, name) != loose::member_or_null(expected, name))
            return fmt::format("it gives another member `{}` of the contract token", name);
    if (compiled->actions.size() != draft.functions.size()) return "it has other actions";
    for (const auto& action : compiled->actions) {
        const auto payload = lang::payload(action, {});
        const auto is_same = [&payload](const Json& function) {
            return std::ranges::all_of(*payload.members(), [&](const auto& member) {
                return function.find(member.name) && *function.find(member.name) == member.value;
            });
        };
        if (std::ranges::none_of(draft.functions, is_same))
            return "it gives another function for the action " + action.name;
    }
    return {};
}

std::string find_contract_mismatch(const registers::ContractDraft& draft,
                                   const std::string& source) {
    auto mismatch = find_mismatch_in(lang::OperandOrder::right_first, draft, source);
    if (!mismatch.empty() &&
        find_mismatch_in(lang::OperandOrder::left_first, draft, source).empty())
        mismatch.clear();
    return mismatch;
}

registers::FunctionSources read_function_sources(const chain::ValidBlock& tip) {
    return [&tip](const std::string& name, std::int64_t version) {
        return loose::text_or_empty(function_document(tip, name, version).value_or(Json{}),
                                    "source");
    };
}

void ContractReviews::begin(const ledger::State& state, registers::FunctionSources sources) {
    sources_ = std::move(sources);
    state_ = state;
    functions_hash_.clear();
    reviews_left_ = kReviewsPerRequestMax;
    unused_ = std::exchange(reviews_, {});
}

// The ledger has validated the actions when they were proposed.
Json::Array ContractReviews::review(const Json::Array& actions, Json::Array& warnings) {
    Json::Array items;
    std::set<std::string> roles;
    for (std::int64_t index = -1; const Json& action : actions) {
        ++index;
        const auto& name = *action.find("action")->string();
        if (name == "contract.retire") {
            items.push_back(describe_retirement(*action.find("name")->string(), state_));
        } else if (name == "contract.register") {
            const auto& found = find_review(*action.find("token")->string());
            items.push_back(found.item);
            warnings.insert(warnings.end(), found.warnings.begin(), found.warnings.end());
            roles.insert(found.roles.begin(), found.roles.end());
        } else {
            continue;
        }
        items.back().set("action", index);
    }
    std::ranges::move(warn_of_role_holders(std::move(roles), actions, state_),
                      std::back_inserter(warnings));
    return items;
}

void ContractReviews::read_functions() {
    std::string records;
    functions_.clear();
    state_.for_each_from({"functions", ""}, [&](auto collection, auto key, auto text) {
        if (collection != "functions") return false;
        if (key.contains('@')) return true;
        functions_.emplace_back(key);
        records.append(key).append(text);
        return true;
    });
    functions_hash_ = base::hex(base::sha256(records));
}

const ContractReviews::Review& ContractReviews::find_review(const std::string& token) {
    const auto id = base::sha256(token);
    reviews_.insert(unused_.extract(id));
    auto& review = reviews_[id];
    if (functions_hash_.empty()) read_functions();
    const auto author = find_token_author(token, state_);
    const auto payload = payload_of(token).value();
    const auto& name = *payload.find("name")->string();
    auto records = functions_hash_;
    for (const ledger::RecordKey& key :
         {ledger::contract_key(name),
          ledger::RecordKey{ledger::kContractsCollection, "uploads." + author},
          ledger::RecordKey{ledger::kContractsCollection, "uploaded." + author}})
        records += state_.get(key).value_or("-");
    const auto basis = base::hex(base::sha256(records));
    if (review.basis == basis) return review;
    const auto source_keys = list_source_keys(payload, author, state_);
    review.basis.clear();
    review.warnings.clear();
    review.roles.clear();
    review.item =
        Json::object({{"name", name},
                      {"source_id", *payload.find("source")},
                      {"source_keys", Json::Array(source_keys.begin(), source_keys.end())},
                      {"verified", false},
                      {"version", *payload.find("version")}});
    if (!contract::has_parts(payload)) review.item.set("source_key", source_keys.front());
    registers::set_sentences(review.item, "sentences",
                             {registers::announce_contract(payload, state_)});
    if (reviews_left_ == 0) {
        review.warnings.push_back(make_warning(
            "contract_unverified",
            make_sentence(
                {"review.pending", "This node has not examined the contract {} yet. Try again."},
                name),
            true));
        return review;
    }
    --reviews_left_;
    complete(review, payload, author);
    review.basis = basis;
    return review;
}

void ContractReviews::complete(Review& review, const Json& payload,
                               const std::string& author) const {
    const auto& name = *payload.find("name")->string();
    const auto uploaded = read_uploaded_draft(payload, author, state_);
    if (!uploaded)
        return review.warnings.push_back(make_warning(
            "contract_incomplete",
            make_sentence({"review.incomplete",
                           "A part of the contract {} is no longer uploaded. Its proposer must "
                           "withdraw this change, and register the contract again."},
                          name),
            true));
    const auto& draft = *uploaded;
    if (!review.mismatch) review.mismatch = find_contract_mismatch(draft, draft.source);
    review.item.set("verified", review.mismatch->empty());
    set_changed_code(review.item, draft, state_);
    const auto difference = registers::compare_contract(draft, state_, functions_, sources_);
    std::vector sentences{registers::announce_contract(payload, state_)};
    const auto wordings = review_office_records(*draft.parsed, state_);
    for (const auto* more : {&difference.sentences, &wordings, &difference.obstacles})
        sentences.insert(sentences.end(), more->begin(), more->end());
    if (review.mismatch->empty())
        sentences.push_back(
            make_sentence({"review.verified",
                           "The node has compiled the source, and got exactly this contract."}));
    else
        review.warnings.push_back(warn_of_source(name, *review.mismatch));
    registers::set_sentences(review.item, "sentences", sentences);
    if (auto faults = describe_rights_faults(*draft.parsed, draft.source); !faults.empty())
        review.warnings.push_back(make_warning("contract_faults", faults));
    review.roles = registers::list_roles_for_any_owner(draft);
    if (!difference.hazards.empty())
        review.warnings.push_back(make_warning(
            "contract_breaks_records",
            make_sentence({"review.breaks_records",
                           "Do not approve this: the contract {} could break existing records, so "
                           "that no action can read, correct or delete them. {}"},
                          name, difference.hazards.front())));
    if (!difference.takeovers.empty())
        review.warnings.push_back(
            make_warning("contract_takeover",
                         make_sentence({"review.takeover",
                                        "The contract {} takes names or collections that other "
                                        "functions have used. It does not convert their records."},
                                       name)));
    if (difference.new_readers.empty()) return;
    auto readers = make_sentence(
        {"review.new_readers", "New values may get more readers than private values have had."});
    for (const auto& sentence : difference.new_readers) append_sentence(readers, sentence);
    review.warnings.push_back(make_warning("contract_readers", readers));
}

}  // namespace api
