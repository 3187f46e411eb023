// SPDX-License-Identifier: Apache-2.0
#include "base/fault.hpp"

#include <array>
#include <cstddef>

namespace base {

namespace {

using enum Chapter;
using enum Retry;

#define RULE(name, number, chapter, retry, http_status, text) \
    Rule { Fault::name, number, #name, chapter, retry, http_status, text }

constexpr std::array kRules{
    // 1 encodings
    RULE(bad_hex, "1.01", encodings, never, 400,
         "The text is not lower-case hexadecimal of the required length"),
    RULE(bad_base64url, "1.02", encodings, never, 400,
         "The text is not valid base64url without padding"),
    RULE(bad_utf8, "1.03", encodings, never, 400,
         "The text is not valid UTF-8, or contains U+0000"),
    RULE(json_syntax, "1.04", encodings, never, 400, "The text is not valid JSON"),
    RULE(json_number, "1.05", encodings, never, 400,
         "A JSON number is not written as an integer from -(2^53 - 1) to 2^53 - 1"),
    RULE(json_depth, "1.06", encodings, never, 400,
         "The JSON value is nested deeper than 32 levels"),
    RULE(json_member_name, "1.07", encodings, never, 400,
         "The name of a JSON member contains a character that is not ASCII"),
    RULE(json_duplicate_member, "1.08", encodings, never, 400,
         "A JSON object has two members with the same name"),
    RULE(bad_bencode, "1.09", encodings, never, 400,
         "The text is not valid bencode in canonical form"),
    RULE(bad_torrent, "1.10", encodings, never, 400,
         "This is not a valid .torrent file for a single file"),
    RULE(bad_magnet, "1.11", encodings, never, 400,
         "This is not the magnet link of a jotchain network"),
    RULE(bad_message, "1.12", encodings, never, 400, "This is not a valid gossip message"),

    // 2 tokens
    RULE(token_too_large, "2.01", tokens, never, 413,
         "Invalid token: it is longer than 64 KiB (blocks: 16 KiB, proofs: 1 MiB)"),
    RULE(token_parts, "2.02", tokens, never, 400,
         "Invalid token: it does not consist of three parts separated by dots"),
    RULE(protected_header, "2.03", tokens, never, 400,
         "Invalid token: the header must contain exactly alg (RS256), kid and a known typ"),
    RULE(wrong_typ, "2.04", tokens, never, 400,
         "Invalid token: another type of token (typ) is required here"),
    RULE(payload_members, "2.05", tokens, never, 400,
         "Invalid token: a member of the payload is missing or unknown"),
    RULE(payload_value, "2.06", tokens, never, 400,
         "Invalid token: a member of the payload has a wrong value"),
    RULE(weak_key, "2.07", tokens, never, 400,
         "The RSA key is known to be weak, or its size or exponent is not allowed"),
    RULE(unknown_key, "2.08", tokens, entry, 422,
         "The kid of the token is not the key of a registered wallet"),
    RULE(bad_signature, "2.09", tokens, never, 422, "Failed to verify the JWT signature."),
    RULE(no_possession, "2.10", tokens, never, 422,
         "The wallet token is not signed by the key that it contains"),
    RULE(bad_jwe, "2.11", tokens, never, 422,
         "The file is damaged, or is not a key file of jotchain"),
    RULE(wrong_passphrase, "2.12", tokens, never, 422, "The passphrase is wrong"),
    RULE(bad_proof, "2.13", tokens, never, 422, "The proof is invalid"),
    RULE(bad_disclosure, "2.14", tokens, never, 422, "A disclosure is not valid"),
    RULE(missing_disclosure, "2.15", tokens, entry, 422,
         "The transaction has a new private value, but its disclosure is missing"),

    // 3 blocks
    RULE(block_too_large, "3.01", blocks, never, 422,
         "The block has more bytes or entries than the network allows"),
    RULE(block_shape, "3.02", blocks, never, 422, "The block is malformed"),
    RULE(bad_genesis, "3.03", blocks, never, 422, "Block 0 does not define a valid network"),
    RULE(wrong_chain, "3.04", blocks, never, 422, "The block belongs to another network"),
    RULE(unknown_parent, "3.05", blocks, block, 422, "The parent of the block is not known"),
    RULE(wrong_height, "3.06", blocks, never, 422,
         "The height of the block is not the height of its parent plus one"),
    RULE(wrong_difficulty, "3.07", blocks, never, 422,
         "The difficulty of the block is not the one that follows from its parent"),
    RULE(no_work, "3.08", blocks, never, 422,
         "The work hash of the block does not meet the difficulty"),
    RULE(not_a_miner, "3.09", blocks, never, 422,
         "The signer of the block did not have the role miner before this block"),
    RULE(miner_spacing, "3.10", blocks, never, 422,
         "The signer of the block also signed one of the blocks just before it (parameter "
         "miner_spacing)"),
    RULE(block_signature, "3.11", blocks, never, 422,
         "Failed to verify the JWT signature of the block"),
    RULE(time_not_after_parent, "3.12", blocks, never, 422,
         "The time of the block (iat) is before that of its parent, or equal to it where the "
         "protocol requires a later one"),
    RULE(time_in_future, "3.13", blocks, block, 422,
         "The time of the block (iat) is too far ahead of this computer's clock"),
    RULE(wrong_entries_root, "3.14", blocks, never, 422,
         "The entries do not match the block's entries root"),
    RULE(block_gas, "3.15", blocks, never, 422,
         "The entries use more gas than the network allows in a block"),
    RULE(wrong_receipts_root, "3.16", blocks, never, 422,
         "The block states a receipts root that differs from the result of its execution"),
    RULE(wrong_state_root, "3.17", blocks, never, 422,
         "The block states a state root that differs from the result of its execution"),
    RULE(wrong_ledger_root, "3.18", blocks, never, 422,
         "The block states a ledger root that differs from the result of its execution"),
    RULE(wrong_history_root, "3.19", blocks, never, 422,
         "The history root of the block does not match the blocks before it"),
    RULE(unknown_protocol, "3.20", blocks, block, 422,
         "The block needs a protocol version that this program does not support. Update jotchain"),
    RULE(wrong_segment, "3.21", blocks, never, 422,
         "The segment that the block names is wrong, missing or not due"),
    RULE(wrong_work, "3.22", blocks, never, 422,
         "The work of the block is not that of its parent plus its own difficulty, or plus 1 for "
         "a follow-up block"),
    RULE(follow_up_not_allowed, "3.23", blocks, never, 422,
         "The block is a follow-up block, but its miner may not add one here"),
    RULE(second_limit, "3.24", blocks, never, 422,
         "The transactions of the blocks with this time together exceed the limits of a block"),

    // 4 transactions
    RULE(
        unknown_wallet, "4.01", transactions, entry, 422,
        "This wallet is not registered in the network (an admin must admit it), or it was revoked"),
    RULE(wrong_network, "4.02", transactions, never, 422, "The token was made for another network"),
    RULE(lifetime_too_long, "4.03", transactions, never, 422,
         "The token is valid for more than one day, or exp is before iat"),
    RULE(token_not_yet_valid, "4.04", transactions, entry, 422,
         "The token is not valid yet: its iat is in the future"),
    RULE(token_expired, "4.05", transactions, never, 422, "Token has expired"),
    RULE(seq_gap, "4.06", transactions, entry, 422,
         "The seq is too high: transactions of this wallet with lower numbers are missing"),
    RULE(seq_used, "4.07", transactions, never, 409, "The wallet has already used this seq"),
    RULE(pool_full, "4.08", transactions, entry, 503,
         "The node has too many pending transactions. Try again later"),
    RULE(pool_wallet_full, "4.09", transactions, entry, 503,
         "This wallet has too many pending transactions, or has sent too much data. Try again "
         "later"),
    RULE(no_private_store, "4.10", transactions, entry, 409,
         "This node cannot store private values"),
    RULE(low_disk_space, "4.11", transactions, entry, 503,
         "The disk of this node is nearly full. Try again later, or use another node"),
    RULE(clock_jumped, "4.12", transactions, entry, 503,
         "The clock of this node has jumped ahead, and nobody has confirmed the new time"),
    RULE(finality_stalled, "4.13", transactions, entry, 503,
         "Too many changes are not final, so the node takes no new ones until the witnesses vote "
         "again. `jotchain status` says what to do"),
    RULE(wrong_organisation, "4.14", transactions, never, 403,
         "These private values are only for certain organisations, and this node belongs to none "
         "of them. Use a node of your own organisation"),

    // 5 actions
    RULE(unknown_action, "5.01", actions, entry, 422, "Unknown action"),
    RULE(missing_role, "5.02", actions, entry, 422,
         "The wallet lacks a role that this action requires"),
    RULE(bad_arguments, "5.03", actions, never, 422,
         "An argument of the action is missing, unknown or not valid"),
    RULE(fixed_gas, "5.04", actions, never, 422,
         "The size and the actions of the transaction cost more gas than the network allows. Split "
         "it"),
    RULE(bad_role, "5.05", actions, never, 422,
         "The roles are not a sorted list of different names, or they are too many"),
    RULE(key_used, "5.06", actions, never, 422, "This key has been registered before"),
    RULE(registration_expired, "5.07", actions, never, 422,
         "The wallet token has expired, is not valid yet, or is valid for more than 90 days"),
    RULE(registration_network, "5.08", actions, never, 422,
         "The wallet token was not made for this network"),
    RULE(reserved_name, "5.09", actions, never, 422, "The protocol reserves this name"),
    RULE(old_version, "5.10", actions, never, 422,
         "The version of the function is not higher than the registered version"),
    RULE(bad_schema, "5.11", actions, never, 422,
         "The argument schema of the function (params) is not valid or not supported"),
    RULE(bad_image, "5.12", actions, never, 422,
         "The image of the function is not a valid program"),
    RULE(bad_budget, "5.13", actions, never, 422,
         "The cells or the gas_max of the function are outside the limits of the network"),
    RULE(no_such_wallet, "5.14", actions, entry, 422, "There is no such wallet, or it was revoked"),
    RULE(last_of_role, "5.15", actions, entry, 422,
         "The last admin, miner, witness or manager cannot lose this role"),
    RULE(role_full, "5.16", actions, entry, 422,
         "The limit for wallets with this role, for organisations or for their staff is reached"),
    RULE(bad_evidence, "5.17", actions, entry, 422,
         "The votes do not prove equivocation by a current witness"),
    RULE(bad_params, "5.18", actions, never, 422,
         "A parameter is unknown, out of range or cannot be changed, or the change begins too "
         "early"),
    RULE(needs_approval, "5.19", actions, entry, 422,
         "More than one admin must approve this action. Propose it as a change"),
    RULE(no_such_change, "5.20", actions, entry, 422,
         "There is no such open change. It may have been applied, withdrawn, or be too old"),
    RULE(approved_before, "5.21", actions, entry, 409,
         "This admin has already approved the change"),
    RULE(too_many_changes, "5.22", actions, entry, 422,
         "This admin already has 8 open changes. Withdraw one first"),
    RULE(registration_wallet, "5.23", actions, never, 422,
         "The wallet token was made for another purpose"),
    RULE(name_owned, "5.24", actions, entry, 409,
         "Another contract owns the name of this action or collection"),
    RULE(missing_upload, "5.25", actions, entry, 422,
         "A part of the contract was not uploaded, or has expired. Register the contract again"),
    RULE(bad_contract, "5.26", actions, entry, 422,
         "There is no such contract, or its parts do not belong together"),
    RULE(no_such_organisation, "5.27", actions, entry, 422,
         "There is no such organisation, or it is suspended"),
    RULE(organisation_exists, "5.28", actions, never, 409,
         "An organisation with this id exists already"),
    RULE(not_own_staff, "5.29", actions, entry, 403,
         "Only a manager of the wallet's organisation can do this"),
    RULE(role_not_granted, "5.30", actions, entry, 403,
         "The organisation may not give this role. The admins can grant it to the organisation"),
    RULE(has_network_role, "5.31", actions, entry, 422,
         "The admins must first take the roles admin, miner and witness from the wallet"),
    RULE(uploads_full, "5.32", actions, entry, 422,
         "The wallet has uploaded 4,096 parts or 64 MiB that no contract uses yet. Let the admins "
         "approve its open changes, or withdraw them"),

    // 6 finality
    RULE(vote_target, "6.01", finality, entry, 422,
         "The target of the vote is not a checkpoint of this chain after the last final one"),
    RULE(vote_source, "6.02", finality, never, 422,
         "The source of the vote is not the checkpoint that its target requires"),
    RULE(not_a_witness, "6.03", finality, never, 422,
         "The signer of the vote is not a witness for its target"),
    RULE(vote_twice, "6.04", finality, never, 422, "The chain already contains this vote"),
    RULE(
        below_final, "6.05", finality, block, 422,
        "The chain of the block does not contain this node's last final block or its pinned block"),
    RULE(vote_finality, "6.06", finality, never, 422,
         "The vote names another hash of the record finality/now than its target has"),
};
#undef RULE

static_assert(kRules.size() == static_cast<std::size_t>(Fault::end_));
static_assert(
    [] {
        for (std::size_t i = 0; i < kRules.size(); ++i) {
            const auto& rule = kRules.at(i);
            if (rule.fault != static_cast<Fault>(i)) return false;
            if (rule.number[0] - '0' != static_cast<int>(rule.chapter)) return false;
        }
        return true;
    }(),
    "each row must be at the index of its fault, and have a number of its chapter");

}  // namespace

const Rule& rule(Fault fault) { return kRules.at(static_cast<std::size_t>(fault)); }

std::span<const Rule> all_rules() { return kRules; }

}  // namespace base
