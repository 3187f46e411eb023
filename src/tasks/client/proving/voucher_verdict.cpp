// SPDX-License-Identifier: Apache-2.0
#include "client/proving/voucher_verdict.hpp"

#include <fmt/core.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/time_text.hpp"
#include "client/errors.hpp"
#include "client/outsiders/outsider_files.hpp"
#include "client/outsiders/vouched_proofs.hpp"

namespace client {

using base::Json;
using vouchers::Vouched;

namespace {

constexpr const char* kAskForVouchers =
    " Ask its sender to run `jotchain proof renew --vouchers`, and check your file.";

vouchers::Outsiders read_outsiders(const VoucherOptions& options) {
    vouchers::Outsiders trusted;
    for (const auto& file : options.certificates)
        trusted.authorities += read_authority_certificates(file);
    if (options.policy.empty()) return trusted;
    trusted.policy = read_witness_policy(options.policy);
    if (trusted.policy->logs.empty())
        throw UsageError{options.policy +
                         " needs a line `log KEY`. The operator of the node gets the key "
                         "with `jotchain network log-key`."};
    if (options.requires_witnesses && trusted.policy->quorum == "none")
        throw UsageError{options.policy + " has `quorum none`, so it requires no witness."};
    return trusted;
}

Json statements_json(const std::vector<Vouched::Statement>& statements) {
    Json::Array list;
    for (const auto& [time, by, is_trusted] : statements)
        list.push_back(Json::object({{"by", by}, {"time", time.seconds}, {"trusted", is_trusted}}));
    return list;
}

void describe_vouchers(const Vouched& vouched, const vouchers::Outsiders& trusted,
                       VoucherVerdict& verdict) {
    const bool has_policy = trusted.policy.has_value();
    const bool lacks_quorum =
        has_policy && trusted.policy->quorum != "none" && !vouched.quorum_time;
    auto statements = vouched.stamps;
    for (const auto& witness : vouched.witnesses)
        if (!lacks_quorum)
            statements.push_back({witness.time, "the outside witness " + witness.by});
    std::ranges::stable_sort(statements, {}, &Vouched::Statement::time);
    if (const auto first = std::ranges::find_if(statements, &Vouched::Statement::is_trusted);
        first != statements.end())
        verdict.earliest = first->time;
    for (const auto& [time, by, is_trusted] : statements)
        if (is_trusted)
            verdict.vouched.push_back(
                fmt::format("no later than {}, according to {}", base::readable_time(time), by));
        else
            verdict.notes.push_back(fmt::format(
                "A time stamp that claims to be from {} does not count. If you trust that "
                "authority, pass its root certificate with --authority-cert.",
                base::quote_json(by)));
    if (vouched.other_checkpoints > 0)
        verdict.notes.emplace_back(
            has_policy ? "A checkpoint does not count, because your policy lacks its log or its "
                         "witness."
                       : "The cosignatures of outside witnesses count only with --witness-policy.");
    if (lacks_quorum)
        verdict.notes.emplace_back("The proof lacks the cosignatures that your policy needs.");
    if (vouched.stamps.empty() && !trusted.authorities.empty())
        verdict.notes.emplace_back("The proof has no time stamp.");
}

}  // namespace

VoucherVerdict check_proof_vouchers(const VoucherOptions& options, std::string_view token,
                                    const chain::CheckedProof& proof) {
    const auto list = vouchers_of(token);
    const auto trusted = read_outsiders(options);
    const auto vouched =
        vouchers::check_vouchers(list, {proof.block.header.height, proof.block.id}, trusted);
    if (!vouched) return {vouched.error(), {}, {}, {}};
    VoucherVerdict verdict;
    if (options.requires_stamp &&
        std::ranges::none_of(vouched->stamps, &Vouched::Statement::is_trusted))
        verdict.refusal = std::string{"No authority of --authority-cert has stamped this proof's "
                                      "history."} +
                          kAskForVouchers;
    if (options.requires_witnesses && !vouched->quorum_time)
        verdict.refusal = std::string{"The outside witnesses of --witness-policy have not cosigned "
                                      "this proof's history."} +
                          kAskForVouchers;
    describe_vouchers(*vouched, trusted, verdict);
    if (list.array()->empty()) return verdict;
    verdict.json = Json::object({{"stamps", statements_json(vouched->stamps)},
                                 {"witnesses", statements_json(vouched->witnesses)}});
    if (vouched->quorum_time) verdict.json.set("quorum_time", vouched->quorum_time->seconds);
    return verdict;
}

}  // namespace client
