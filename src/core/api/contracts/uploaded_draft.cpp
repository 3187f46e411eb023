// SPDX-License-Identifier: Apache-2.0
#include "api/contracts/uploaded_draft.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/parts.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/part_uploads.hpp"
#include "ledger/contracts/records.hpp"
#include "registers/catalog.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;
using contract::PartKind;

namespace {

std::string name_whole_upload(const std::string& signer, const std::string& id) {
    return "upload." + signer + '.' + id;
}

class DraftReader {
  public:
    DraftReader(const Json& payload, const std::string& signer, const ledger::State& state)
        : payload_{payload}, signer_{signer}, state_{state} {}

    std::optional<registers::ContractDraft> read() && {
        auto joined = contract::has_parts(payload_) ? read_parts() : read_whole();
        std::string source;
        for (const auto& key : list_source_keys(payload_, signer_, state_)) {
            const auto record = registers::read_record(state_, {ledger::kContractsCollection, key});
            const Json& part = record.find("part") != nullptr ? *record.find("part") : record;
            is_complete_ = is_complete_ && part.find("source") != nullptr;
            source += loose::text_or_empty(part, "source");
        }
        if (!is_complete_) return std::nullopt;
        return registers::ContractDraft{std::move(joined), std::move(functions_),
                                        std::move(source)};
    }

  private:
    Json read_whole() {
        for (const auto& id : loose::list_texts(payload_, "functions")) {
            functions_.push_back(registers::read_record(
                state_, {ledger::kContractsCollection, name_whole_upload(signer_, id)}));
            is_complete_ = is_complete_ && functions_.back().find("token") != nullptr;
        }
        return payload_;
    }

    Json read_parts() {
        const auto& name = *payload_.find("name")->string();
        const auto head = ledger::find_contract_record(state_, name).value_or(Json{});
        const auto kept =
            loose::list_texts(head.find("retired") != nullptr ? Json{} : head, "parts");
        std::vector<Json> parts;
        for (const auto& id : loose::list_texts(payload_, "parts")) {
            parts.push_back(std::ranges::contains(kept, id)
                                ? ledger::find_part(state_, id).value()
                                : read_upload(id, PartKind::description));
            for (const auto& [function, part] : loose::members_or_none(parts.back(), "functions"))
                add_function(function, *part.string(), name);
        }
        return contract::join_parts(payload_, parts);
    }

    void add_function(const std::string& name, const std::string& id, const std::string& contract) {
        // No registration takes more, and one admin must not cause unlimited work.
        is_complete_ = is_complete_ && functions_.size() < contract::kPartedFunctionsMax;
        if (!is_complete_) return;
        const auto current = registers::read_record(state_, {"functions", name});
        auto function = registers::read_last_function(state_, name);
        if (current.find("retired") != nullptr ||
            loose::text_or_empty(current, "contract") != contract ||
            loose::text_or_empty(function, "token") != id)
            function = read_upload(id, PartKind::function);
        functions_.push_back(std::move(function));
    }

    Json read_upload(const std::string& id, PartKind kind) {
        auto upload = ledger::find_uploaded_part(state_, signer_, id);
        if (upload && contract::classify_part(upload->part) == kind) return std::move(upload->part);
        is_complete_ = false;
        return {};
    }

    const Json& payload_;
    const std::string& signer_;
    const ledger::State& state_;
    Json::Array functions_;
    bool is_complete_ = true;
};

}  // namespace

std::vector<std::string> list_source_keys(const Json& payload, const std::string& signer,
                                          const ledger::State& state) {
    if (!contract::has_parts(payload))
        return {name_whole_upload(signer, loose::text_or_empty(payload, "source"))};
    auto keys = loose::list_texts(payload, "source_parts");
    for (auto& id : keys) {
        const auto stored = ledger::source_part_key(id);
        id = state.get(stored) ? stored.key : ledger::uploaded_part_key(signer, id).key;
    }
    return keys;
}

std::optional<registers::ContractDraft> read_uploaded_draft(const Json& payload,
                                                            const std::string& signer,
                                                            const ledger::State& state) {
    return DraftReader{payload, signer, state}.read();
}

}  // namespace api
