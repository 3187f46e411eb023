// SPDX-License-Identifier: Apache-2.0
#include "client/proving/proof_content.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <map>

#include "base/json.hpp"
#include "chain/proof.hpp"
#include "chain/proof_token.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "client/private_values.hpp"
#include "client/proofs.hpp"
#include "contract/disclosure.hpp"
#include "jose/jws.hpp"
#include "log/notes.hpp"

namespace client {

using base::Json;

namespace {

/// A member of a proven record that contains private values.
struct PrivateMember {
    ledger::RecordKey record;
    std::string name;  // empty if the record is not an object
    std::string text;  // JSON with the digests

    [[nodiscard]] std::string full_name() const {
        return record_name(record) + (name.empty() ? "" : '/' + name);
    }
    [[nodiscard]] bool matches(const std::string& option) const {
        return !option.empty() && (option == name || option == full_name());
    }
};

std::vector<PrivateMember> list_private_members(const chain::Proof& proof) {
    std::vector<PrivateMember> found;
    const auto* records = std::get_if<std::vector<chain::RecordProof>>(&proof.facts);
    if (records == nullptr) return found;
    for (const auto& record : *records) {
        const auto value = *base::parse_json(record.text.value_or("null"));
        for (const auto& member : value.members() ? *value.members() : Json::Object{{"", value}})
            if (has_digests(member.value))
                found.push_back({record.key, member.name, base::write_json(member.value)});
    }
    return found;
}

/// Returns the members that --disclose names.  Says in a note which ones the proof does not show.
std::vector<PrivateMember> choose_members(const std::vector<std::string>& disclose,
                                          const chain::Proof& proof) {
    std::vector<PrivateMember> chosen;
    std::vector<std::string> others;
    for (const auto& member : list_private_members(proof))
        if (std::ranges::any_of(disclose, [&](const auto& name) { return member.matches(name); }))
            chosen.push_back(member);
        else
            others.push_back(member.full_name());
    for (const auto& name : disclose)
        if (std::ranges::none_of(chosen, [&](const auto& member) { return member.matches(name); }))
            throw UsageError{"These records have no private value " + name + '.' +
                             (others.empty() ? "" : " You can disclose " + join(others) + '.')};
    if (!others.empty())
        logging::write_note("The proof does not show these private values: " + join(others) +
                            ". To show one, add --disclose MEMBER.");
    return chosen;
}

}  // namespace

std::map<std::string, const Json*> proven_values(const Json& payload) {
    std::map<std::string, const Json*> values;
    if (payload.find("records") == nullptr) return values;
    for (const Json& record : list_of(payload, "records"))
        values[text_of(record, "collection") + '/' + text_of(record, "key")] = record.find("value");
    return values;
}

void check_newest(const Node& node, const ProofSubject& subject, const Json& payload) {
    const auto values = proven_values(payload);
    for (const auto& key : subject.records) {
        const auto name = record_name(key);
        const auto found = values.find(name);
        const Json* proven = found == values.end() ? nullptr : found->second;
        const auto newest = node.find(record_path("/v1/state", key));
        if (newest && proven == nullptr)
            throw RefusedError{fmt::format(
                "The record {} exists, but it is not final yet. Run this command again when it is; "
                "`jotchain submit --final` waits for that. To prove instead that the record did "
                "not "
                "exist in the last final block, add `--at final`.",
                name)};
        if (proven != nullptr && (!newest || *newest != *proven))
            logging::write_note(fmt::format(
                "warning: The record {} has changed, but the change is not final yet. This proof "
                "does not contain it. Create a new proof when the change is final.",
                name));
    }
}

void append_disclosures(const Node& node, const std::vector<std::string>& disclose,
                        jose::Signer& signer, SignedProof& proof) {
    const auto height = proof.content.block.header.height.value;
    std::map<ledger::RecordKey, PrivateValues> requested;
    for (const auto& member : choose_members(disclose, proof.content.proof)) {
        const auto& [collection, key] = member.record;
        if (!requested.contains(member.record))
            requested[member.record] =
                PrivateValues::request(node, collection, key, height, &signer);
        const auto& values = requested.at(member.record);
        for (const auto found : contract::find_digests(member.text)) {
            const std::string digest{found};
            const auto* disclosure = values.find(digest);
            if (disclosure == nullptr)
                throw RefusedError{fmt::format(
                    "The node does not have the value of {} ({}), so the proof cannot show it.",
                    member.full_name(), values.open(digest).error().describe())};
            proof.disclosures.push_back(*disclosure);
        }
    }
}

}  // namespace client
