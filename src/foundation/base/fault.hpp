// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace base {

/// Every reason for which the program refuses input from outside.  fault.cpp describes each one in
/// a row, and `docs/SPEC.md` explains it under the same number.
enum class Fault : std::uint8_t {
    // 1 encodings
    bad_hex,
    bad_base64url,
    bad_utf8,
    json_syntax,
    json_number,
    json_depth,
    json_member_name,
    json_duplicate_member,
    bad_bencode,
    bad_torrent,
    bad_magnet,
    bad_message,
    // 2 tokens
    token_too_large,
    token_parts,
    protected_header,
    wrong_typ,
    payload_members,
    payload_value,
    weak_key,
    unknown_key,
    bad_signature,
    no_possession,
    bad_jwe,
    wrong_passphrase,
    bad_proof,
    bad_disclosure,
    missing_disclosure,
    // 3 blocks
    block_too_large,
    block_shape,
    bad_genesis,
    wrong_chain,
    unknown_parent,
    wrong_height,
    wrong_difficulty,
    no_work,
    not_a_miner,
    miner_spacing,
    block_signature,
    time_not_after_parent,
    time_in_future,
    wrong_entries_root,
    block_gas,
    wrong_receipts_root,
    wrong_state_root,
    wrong_ledger_root,
    wrong_history_root,
    unknown_protocol,
    wrong_segment,
    wrong_work,
    follow_up_not_allowed,
    second_limit,
    // 4 transactions
    unknown_wallet,
    wrong_network,
    lifetime_too_long,
    token_not_yet_valid,
    token_expired,
    seq_gap,
    seq_used,
    pool_full,
    pool_wallet_full,
    no_private_store,
    low_disk_space,
    clock_jumped,
    finality_stalled,
    wrong_organisation,
    // 5 actions and contracts
    unknown_action,
    missing_role,
    bad_arguments,
    fixed_gas,
    bad_role,
    key_used,
    registration_expired,
    registration_network,
    reserved_name,
    old_version,
    bad_schema,
    bad_image,
    bad_budget,
    no_such_wallet,
    last_of_role,
    role_full,
    bad_evidence,
    bad_params,
    needs_approval,
    no_such_change,
    approved_before,
    too_many_changes,
    registration_wallet,
    name_owned,
    missing_upload,
    bad_contract,
    no_such_organisation,
    organisation_exists,
    not_own_staff,
    role_not_granted,
    has_network_role,
    uploads_full,
    // 6 finality
    vote_target,
    vote_source,
    not_a_witness,
    vote_twice,
    below_final,
    vote_finality,
    end_  // not a fault: the number of faults
};

/// The chapters of docs/SPEC.md that contain rules.
enum class Chapter : std::uint8_t {
    encodings = 1,
    tokens,
    blocks,
    transactions,
    actions,
    finality
};

/// Whether something that broke a rule can pass later without being changed.
enum class Retry : std::uint8_t {
    never,
    entry,  // a token can pass when the state has changed; a block that contains it cannot
    block,  // a block can pass when its parent has arrived, or the time has come
};

struct Rule {
    Fault fault;
    std::string_view number;  // "4.07"
    std::string_view name;    // "seq_used", the enumerator
    Chapter chapter;
    Retry retry;
    int http_status;
    std::string_view text;  // what went wrong, as shown to users; a detail in brackets may follow
};

const Rule& rule(Fault fault);
/// Returns all rules in the order of their numbers.
std::span<const Rule> all_rules();

}  // namespace base
