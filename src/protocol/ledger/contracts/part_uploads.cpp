// SPDX-License-Identifier: Apache-2.0
#include "ledger/contracts/part_uploads.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/payloads.hpp"
#include "ledger/functions.hpp"
#include "ledger/members.hpp"
#include "ledger/organisations/record_lists.hpp"

namespace ledger {

using base::Fault;
using base::Json;
using base::Refusal;

static_assert(2 * (contract::kDescriptionPartsMax + contract::kSourcePartsMax +
                   contract::kPartedFunctionsMax) <=
                      kUploadedPartsMax &&
                  2 * contract::kTakenBytesMax <= kUploadedBytesMax,
              "an admin must be able to upload two of the largest contracts");

namespace {

RecordKey uploaded_totals_key(std::string_view admin) {
    return {kContractsCollection, "uploaded." + std::string{admin}};
}

void put_uploaded_totals(std::string_view admin, const UploadedTotals& totals, Overlay& changes) {
    if (totals.count == 0) return changes.erase(uploaded_totals_key(admin));
    changes.put(uploaded_totals_key(admin),
                Json::object({{"bytes", static_cast<std::int64_t>(totals.bytes)},
                              {"count", static_cast<std::int64_t>(totals.count)}}));
}

base::RuleResult<void> check_part(const Json& part, const TxContext& context) {
    switch (contract::classify_part(part)) {
        case contract::PartKind::source:
            if (!base::has_members(part, {"source"}))
                return Refusal{Fault::payload_members, "source part"};
            if (part.find("source")->string() == nullptr)
                return Refusal{Fault::payload_value, "source"};
            return {};
        case contract::PartKind::function: {
            if (part.find("iat") != nullptr || part.find("version") != nullptr)
                return Refusal{Fault::payload_members, "function part"};
            auto payload = part;
            payload.set("iat", 0);
            payload.set("version", 1);
            return check_function_payload(payload, context);
        }
        case contract::PartKind::description: return check_description_part(part);
    }
    std::unreachable();
}

}  // namespace

RecordKey uploaded_part_key(std::string_view admin, std::string_view id) {
    return {kContractsCollection, fmt::format("uploaded.{}.{}", admin, id)};
}

UploadedTotals read_uploaded_totals(const contract::RecordView& state, std::string_view admin) {
    const auto text = state.get(uploaded_totals_key(admin));
    if (!text) return {};
    const auto record = *base::parse_json(*text);
    return {static_cast<std::size_t>(*record.find("count")->integer()),
            static_cast<std::size_t>(*record.find("bytes")->integer())};
}

std::optional<UploadedPart> find_uploaded_part(const contract::RecordView& state,
                                               std::string_view admin, std::string_view id) {
    const auto text = state.get(uploaded_part_key(admin, id));
    if (!text) return std::nullopt;
    auto record = *base::parse_json(*text);
    return UploadedPart{
        std::move(*record.find_mutable("part")), {*record.find("iat")->integer()}, text->size()};
}

void delete_uploaded_part(std::string_view admin, std::string_view id, Overlay& changes) {
    const auto key = uploaded_part_key(admin, id);
    const auto text = changes.get(key);
    if (!text) return;
    const auto [count, bytes] = read_uploaded_totals(changes, admin);
    put_uploaded_totals(admin, {count - 1, bytes - text->size()}, changes);
    changes.erase(key);
}

base::RuleResult<void> store_uploaded_part(const Json& part, const TxContext& context,
                                           Overlay& changes) {
    if (part.members() == nullptr || base::write_json(part).size() > contract::kPartBytesMax)
        return Refusal{Fault::bad_arguments, "/part: it must be an object of at most 48 KiB"};
    if (const auto valid = check_part(part, context); !valid) return valid;
    const auto admin = base::text(context.sender);
    const auto id = contract::identify_part(part);
    delete_uploaded_part(admin, id, changes);
    auto record = base::write_json(Json::object({{"iat", context.time.seconds}, {"part", part}}));
    auto totals = read_uploaded_totals(changes, admin);
    ++totals.count;
    totals.bytes += record.size();
    if (totals.count > kUploadedPartsMax || totals.bytes > kUploadedBytesMax)
        return Fault::uploads_full;
    changes.put_text(uploaded_part_key(admin, id), std::move(record));
    put_uploaded_totals(admin, totals, changes);
    return {};
}

base::RuleResult<void> discard_parts(const Json& arguments, const TxContext& context,
                                     Overlay& changes, ValidationCache& /*cache*/) {
    if (!base::has_members(arguments, {"action", "parts"}, {"wallet"}))
        return Refusal{Fault::bad_arguments,
                       "contract.discard takes the argument parts, and optionally wallet"};
    if (!is_id_list(*arguments.find("parts"), kDiscardedPartsMax))
        return Refusal{Fault::bad_arguments, "/parts"};
    auto owner = context.sender;
    if (const Json* wallet = arguments.find("wallet")) {
        const auto named = base::id_from_text<base::WalletId>(
            wallet->string() != nullptr ? *wallet->string() : "");
        if (!named) return Refusal{Fault::bad_arguments, "/wallet"};
        if (std::ranges::contains(wallets_with_role(changes, "admin"), *named))
            return Refusal{Fault::missing_role, "`wallet` must not name an admin"};
        owner = *named;
    }
    for (const auto& id : strings_in(arguments.find("parts")))
        delete_uploaded_part(base::text(owner), id, changes);
    return {};
}

}  // namespace ledger
