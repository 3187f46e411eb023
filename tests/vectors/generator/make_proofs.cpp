// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <optional>
#include <stdexcept>

#include "chain/proof_token.hpp"
#include "network.hpp"
#include "token_vectors.hpp"

namespace vectors {

using chain::Proof;
using chain::prove;
using jose::Typ;
using ledger::RecordKey;

namespace {

using Names = std::vector<const char*>;

const RecordKey kNote{"notes", "k"};
constexpr std::int64_t kInterval = 4;  // between checkpoints

struct ProofVector {
    std::string token;
    const char* place = nullptr;  // of a proof that breaks 2.13
    bool trusted = true;          // of a valid proof
    chain::NetworkTrust trust = {};
};

/// Returns the invalid member of the payload, with which the detail of the refusal begins.
std::string place_of(const std::string& detail) { return detail.substr(0, detail.find(':')); }

void add(VectorFiles& out, const std::string& name, Rule rule, const ProofVector& vector) {
    jose::Verifier verifier;
    const auto result = chain::check_proof(vector.token, verifier);
    out.expect(name, rule, rule_of(result));
    auto json = to_json(vector.trust);
    json.set("token", vector.token);
    if (result) {
        json.set("trusted", vector.trusted);
        if (is_trusted(*result, vector.trust) != vector.trusted)
            out.report_error(name + ": the code has another result for trusted");
    } else if (vector.place != nullptr) {
        json.set("place", vector.place);
        if (place_of(result.error().detail) != vector.place)
            out.report_error(name + ": another member is invalid, " + result.error().detail);
    }
    out.add("proofs.json", name, rule, std::move(json));
}

std::string signed_by(const char* who, const Json& proof) {
    return sign(Typ::proof, chain::proof_payload(proof, key(who), {kStart}), who);
}
std::string signed_proof(const std::optional<Proof>& proof) {
    if (!proof) throw std::runtime_error{"there is no such proof"};
    return signed_by("alice", to_json(*proof));
}

/// Returns the value with another member.  The path {"records","0","key"} means `key` in the first
/// item of `records`.
Json set(Json json, const std::vector<std::string>& path, const Json& value) {
    const std::vector<std::string> rest{path.begin() + 1, path.end()};
    if (auto* list = json.array()) {
        auto& item = list->at(std::stoul(path[0]));
        item = rest.empty() ? value : set(item, rest, value);
    } else {
        json.set(path[0], rest.empty() ? value : set(*json.find(path[0]), rest, value));
    }
    return json;
}
Json without(Json json, const char* member) {
    json.erase(member);
    return json;
}

Json hashes(std::size_t count, char digit = '0') {
    return Json(Json::Array(count, Json{std::string(64, digit)}));
}

/// Changes the first hash of a path.
Json with_changed_hash(const Json& path) {
    auto list = *path.array();
    auto text = *list.at(0).string();
    text[0] = text[0] == '0' ? '1' : '0';
    list[0] = Json{text};
    return Json(std::move(list));
}

// ---- proofs of real chains ----

/// Returns a chain with three transactions in block 2, and with votes for the checkpoints 4, 8
/// and 12.  So block 8 is the last final one.
Network proof_network() {
    Network net;
    net.mine({net.tx("founder", {register_function(note_payload())}),
              net.tx("founder", {net.admit("alice", {"miner"}), net.admit("bob", {})})});
    net.mine({net.tx("bob", {note("Zo\xC3\xAB")}), net.tx("alice", {note("b")}),
              net.tx("bob", {note("c")})});
    for (int i = 0; i < 3; ++i) net.vote_on({"founder"});
    return net;
}

/// Returns a proof about the block `at` that begins with the block `start`.
std::optional<Proof> prove_records(const Network& net, std::int64_t start, std::int64_t at,
                                   const std::vector<RecordKey>& keys = {kNote}) {
    return prove(*net.tip(), net.at(start), net.at(at), keys);
}
std::optional<Proof> prove_receipt(const Network& net, std::int64_t at, int index) {
    return prove(*net.tip(), net.at(0), net.at(at), index);
}

void add_valid_records(VectorFiles& out, const Network& net) {
    const chain::NetworkTrust trust{net.id(), std::nullopt};
    const auto add_valid = [&](const char* name, const std::optional<Proof>& proof) {
        add(out, name, kValid, {signed_proof(proof), nullptr, true, trust});
    };
    const RecordKey own{"wallets", wallet_id("alice")};
    const RecordKey seq{"seqs", wallet_id("bob")};
    add_valid("a record of the final block", prove_records(net, 0, 8));
    add_valid("a record of an earlier block", prove_records(net, 0, 2));
    add_valid("a record of the protocol", prove_records(net, 0, 3, {seq}));
    add_valid("several records", prove_records(net, 0, 8, {kNote, {"notes", "none"}, own, seq}));
    add_valid("absent from an empty tree", prove_records(net, 0, 0));
    add_valid("absent, another leaf", prove_records(net, 0, 8, {{"notes", "other"}}));
    // Find a key whose path ends at an empty subtree.
    for (int n = 0;; ++n) {
        const auto proof = prove_records(net, 0, 8, {{"wallets", std::to_string(n)}});
        const auto& record = std::get<std::vector<chain::RecordProof>>(proof->facts).front();
        if (record.other_leaf || record.path.empty()) continue;
        add_valid("absent, an empty subtree", proof);
        break;
    }
    std::vector<RecordKey> many;
    for (std::size_t i = 0; i < chain::kProofRecordsMax; ++i)
        many.push_back({"wallets", std::to_string(i)});
    add_valid("256 records, more than 64 KiB", prove_records(net, 0, 8, many));
}

void add_valid_receipts(VectorFiles& out, const Network& net) {
    const chain::NetworkTrust trust{net.id(), std::nullopt};
    const auto receipt = to_json(*prove_receipt(net, 2, 1));
    const auto bare = without(without(*receipt.find("receipt"), "entry"), "entry_path");
    add(out, "a receipt with its entry", kValid, {signed_by("alice", receipt), {}, true, trust});
    add(out, "a receipt without its entry", kValid,
        {signed_by("alice", set(receipt, {"receipt"}, bare)), {}, true, trust});
    add(out, "the receipt of a vote", kValid,
        {signed_proof(prove_receipt(net, 5, 0)), {}, true, trust});
}

void add_pins(VectorFiles& out, const Network& net) {
    const chain::NetworkTrust network{net.id(), std::nullopt};
    const chain::NetworkTrust pin_4{net.id(), net.checkpoint(4)};
    const chain::NetworkTrust pin_8{net.id(), net.checkpoint(8)};
    add(out, "a record of the pinned block", kValid,
        {signed_proof(prove_records(net, 8, 8)), {}, true, pin_8});
    add(out, "a record before the pinned block, without votes", kValid,
        {signed_proof(prove_records(net, 8, 2)), {}, true, pin_8});
    add(out, "votes from a pinned block on", kValid,
        {signed_proof(prove_records(net, 4, 7)), {}, true, pin_4});
    add(out, "from block 0, although the verifier knows a pin", kValid,
        {signed_proof(prove_records(net, 0, 2)), {}, true, pin_8});
    add(out, "from a block that the verifier does not know", kValid,
        {signed_proof(prove_records(net, 8, 2)), {}, false, network});
    add(out, "from another pinned block", kValid,
        {signed_proof(prove_records(net, 8, 2)), {}, false, pin_4});
    add(out, "of another network", kValid,
        {signed_proof(prove_records(net, 0, 2)), {}, false, {net.at(1).id(), std::nullopt}});
    const auto changed = with_wrong_signature(net.at(8).content.token.jws.token);
    add(out, "the pinned block with another signature of its miner", kValid,
        {signed_by("alice", set(to_json(*prove_records(net, 8, 8)), {"start", "block"}, changed)),
         {},
         false,
         pin_8});
}

/// Returns the votes of everyone who may vote for the last block.
std::vector<std::string> all_votes(const Network& net) {
    const auto height = net.height();
    const auto& target = net.at(height);
    std::vector<std::string> votes;
    for (const char* who : {"founder", "alice", "carol"}) {
        const auto id = key(who).id();
        const auto known = ledger::find_voting_key(target.state, id, cache());
        if (known && (known->has_role || std::ranges::binary_search(target.finality.voters, id)))
            votes.push_back(net.vote(who, height));
    }
    return votes;
}

/// Mines up to the next checkpoint, and a block with the votes of everyone who may vote for it.
void vote_with_all(Network& net) {
    net.mine_to((net.height() / kInterval + 1) * kInterval);
    net.mine(all_votes(net));
}

/// The only witness is replaced twice: the founder by alice, and the key of alice by that of carol.
void add_replaced_witnesses(VectorFiles& out) {
    auto net = proof_network();
    const chain::NetworkTrust trust{net.id(), std::nullopt};
    std::vector<std::int64_t> eras;
    const auto begin_era = [&](const char* witness, const std::string& text) {
        const std::vector<base::KeyId> only{key(witness).id()};
        while (net.tip()->finality.voters != only) vote_with_all(net);
        net.mine({net.tx("bob", {note(text)})});
        eras.push_back(net.height());
        for (int i = 0; i < 3; ++i) vote_with_all(net);
    };
    begin_era("founder", "1");
    net.mine({net.tx("founder",
                     {set_roles("alice", {"witness"}), set_roles("founder", {}, {"witness"})})});
    begin_era("alice", "2");
    net.mine({net.tx("alice", {set_key(net, "alice", "carol")})});
    begin_era("carol", "3");
    for (std::size_t i = 0; i < eras.size(); ++i)
        add(out, "witnesses replaced twice, era " + std::to_string(i + 1), kValid,
            {signed_proof(prove_records(net, 0, eras[i])), {}, true, trust});
    const auto final = net.tip()->finality.final.value;
    add(out, "witnesses replaced twice, era 1 by a pin", kValid,
        {signed_proof(prove_records(net, final, eras[0])),
         {},
         true,
         {net.id(), net.checkpoint(final)}});
}

// ---- changed proofs ----

struct InvalidProof {
    const char* name;
    Rule rule;
    Json proof;
    const char* place = nullptr;
};
void add_refused(VectorFiles& out, const Network& net, const std::vector<InvalidProof>& refused) {
    for (const auto& [name, rule, proof, place] : refused)
        add(out, name, rule, {signed_by("alice", proof), place, false, {net.id(), std::nullopt}});
}

void add_refused_records(VectorFiles& out, const Network& net) {
    const auto record = to_json(*prove_records(net, 0, 2));
    const auto absent = to_json(*prove_records(net, 0, 8, {{"notes", "other"}}));
    const auto protocol = to_json(*prove_records(net, 0, 3, {{"seqs", wallet_id("bob")}}));
    const Json& leaf = *absent.find("records")->array()->front().find("leaf");
    const Json& first = record.find("records")->array()->front();
    const auto own = base::hex(ledger::key_hash({"notes", "other"}));
    const auto change = [&](const char* member, const Json& value) {
        return set(record, {"records", "0", member}, value);
    };
    const Json& path = *protocol.find("records")->array()->front().find("path");
    add_refused(
        out, net,
        {{"a changed hash of its path", "2.13",
          set(protocol, {"records", "0", "path"}, with_changed_hash(path)), "path"},
         {"another value", "2.13", change("value", "x"), "path"},
         {"another key", "2.13", change("key", "j"), "path"},
         {"an additional hash", "2.13", change("path", hashes(1)), "path"},
         {"257 hashes", "2.13", change("path", hashes(257)), "path"},
         {"a collection of the other tree", "2.13", change("collection", "seqs"), "path"},
         {"a value and a leaf", "2.13", change("leaf", leaf), "record"},
         {"without its value", "2.13", set(record, {"records", "0"}, without(first, "value")),
          "path"},
         {"absent, although the record exists", "2.13", set(absent, {"records", "0", "key"}, "k"),
          "absent"},
         {"absent, with its own leaf", "2.13",
          set(absent, {"records", "0", "leaf", "key_hash"}, own), "absent"},
         {"a collection with an invalid name", "2.06", change("collection", "No")},
         {"a hash too short", "2.06", change("path", json(R"(["00"])"))},
         {"a hash in upper case", "2.06", change("path", hashes(1, 'A'))},
         {"hashes of a record before the first", "2.06", change("shared", 1)},
         {"an unknown member of a record", "2.06", change("more", 1)},
         {"a record without its key", "2.06", set(record, {"records", "0"}, without(first, "key"))},
         {"no records", "2.06", set(record, {"records"}, json("[]"))},
         {"257 records", "2.06", set(record, {"records"}, Json(Json::Array(257, first)))}});
}

void add_refused_receipts(VectorFiles& out, const Network& net) {
    const auto proof = to_json(*prove_receipt(net, 2, 1));
    const auto other = to_json(*prove_receipt(net, 2, 0));
    const Json& receipt = *proof.find("receipt");
    const auto change = [&](const char* member, const Json& value) {
        return set(proof, {"receipt", member}, value);
    };
    add_refused(
        out, net,
        {{"a changed hash of a receipt's path", "2.13",
          change("path", with_changed_hash(*receipt.find("path"))), "path"},
         {"an index after the end of the list", "2.13", change("index", 3), "path"},
         {"another gas", "2.13", set(proof, {"receipt", "line", "gas"}, 1), "path"},
         {"another entry", "2.13", change("entry", *other.find("receipt")->find("entry")),
          "receipt"},
         {"a changed hash of the entry's path", "2.13",
          change("entry_path", with_changed_hash(*receipt.find("entry_path"))), "receipt"},
         {"a path of the wrong length", "2.13", change("entry_path", json("[]")), "receipt"},
         {"an index below 0", "2.06", change("index", -1)},
         {"an entry without its path", "2.06",
          set(proof, {"receipt"}, without(receipt, "entry_path"))}});
    // The receipt in this invalid block belongs to another entry than the one in the block.
    const Json& line = *other.find("receipt")->find("line");
    const auto entry = *receipt.find("entry")->string();
    const auto text = net.block({}, {.change = [&](chain::Header& header) {
                                    header.entries_count = 1;
                                    header.entries_root = chain::merkle_root({entry});
                                    header.receipts_root =
                                        chain::merkle_root({base::write_json(line)});
                                }});
    const auto wrong =
        Json::object({{"network", net.id().hex()},
                      {"receipt", Json::object({{"entry", entry},
                                                {"entry_path", json("[]")},
                                                {"index", 0},
                                                {"line", line},
                                                {"path", json("[]")}})},
                      {"start", Json::object({{"block", text.substr(0, text.find('\n'))}})}});
    add_refused(out, net, {{"the receipt of another entry", "2.13", wrong, "receipt"}});
}

void add_refused_blocks_and_steps(VectorFiles& out, const Network& net) {
    const auto proof = to_json(*prove_records(net, 0, 2));
    const auto genesis = to_json(*prove_records(net, 0, 0));
    const auto token = [&](std::int64_t height) { return net.at(height).content.token.jws.token; };
    const auto founder = wallet_id("founder");
    const Json& start = *proof.find("start");
    const Json& history = *proof.find("history");
    const Json& keys = *proof.find("keys");
    const auto in_step = [&](std::vector<std::string> path, const Json& value) {
        path.insert(path.begin(), {"steps", "0"});
        return set(proof, path, value);
    };
    const auto other_form = sign(Typ::block, chain::payload(net.at(0).header()) + ' ');
    add_refused(
        out, net,
        {{"block 0 of another network", "2.13", set(genesis, {"network"}, net.at(1).id().hex()),
          "network"},
         {"another first block", "2.13", set(proof, {"start", "block"}, token(1)), "start"},
         {"other first witnesses", "2.13",
          set(proof, {"start", "finality", "witnesses"}, json("[]")), "start"},
         {"a changed hash of the first path", "2.13",
          set(proof, {"start", "path"}, with_changed_hash(*start.find("path"))), "start"},
         {"another source", "2.09", in_step({"source", "id"}, net.at(5).id().hex())},
         {"another target", "2.09", in_step({"target", "id"}, net.at(5).id().hex())},
         {"another record finality/now", "2.09", in_step({"finality", "final"}, 1)},
         {"a signature that is too short", "2.09", in_step({"signatures", founder}, "AAAA")},
         {"no signatures", "2.13", in_step({"signatures"}, json("{}")), "steps"},
         {"a malformed record finality/now", "2.13", in_step({"finality"}, json("{}")), "steps"},
         {"a signature whose key is missing", "2.13", set(proof, {"keys"}, json("[]")), "keys"},
         {"another final block", "2.13", set(proof, {"final"}, token(8)), "final"},
         {"no final block", "2.13", without(proof, "final"), "final"},
         {"a changed hash of the history", "2.13",
          set(proof, {"history", "path"}, with_changed_hash(*history.find("path"))), "history"},
         {"another block of the history", "2.13", set(proof, {"history", "block"}, token(1)),
          "history"},
         {"the final block as its own history", "2.13", set(proof, {"history", "block"}, token(4)),
          "history"},
         {"a first block that is not a token", "2.02", set(proof, {"start", "block"}, "x")},
         {"a first block that is a vote", "2.04",
          set(proof, {"start", "block"}, net.vote("founder", 4))},
         {"a first block in another form", "3.02", set(proof, {"start", "block"}, other_form)},
         {"a final block that is not a token", "2.02", set(proof, {"final"}, "x")},
         {"history, its block is not a token", "2.02", set(proof, {"history", "block"}, "x")},
         {"history without its path", "2.06", set(proof, {"history"}, without(history, "path"))},
         {"no record finality/now of the first block", "2.06",
          set(proof, {"start"}, without(start, "finality"))},
         {"an empty list of steps", "2.06", set(proof, {"steps"}, json("[]"))},
         {"a signature that is not base64url", "2.06", in_step({"signatures", founder}, "?")},
         {"a signature by a key without an id", "2.06", in_step({"signatures", "me"}, "AAAA")},
         {"a key twice", "2.06", set(proof, {"keys"}, Json(Json::Array(2, keys.array()->front())))},
         {"a weak key", "2.06", set(proof, {"keys", "0", "e"}, "Aw")}});
}

void add_refused_tokens(VectorFiles& out, const Network& net) {
    const auto proof = to_json(*prove_records(net, 0, 2));
    const auto genesis = to_json(*prove_records(net, 0, 0));
    const auto receipt = to_json(*prove_receipt(net, 2, 1));
    add_refused(
        out, net,
        {{"records and a receipt", "2.05", set(proof, {"receipt"}, *receipt.find("receipt"))},
         {"neither records nor a receipt", "2.05", without(proof, "records")},
         {"an unknown member", "2.05", set(proof, {"more"}, 1)},
         {"keys without steps", "2.05", without(proof, "steps")},
         {"steps without keys", "2.05", without(proof, "keys")},
         {"a final block without steps", "2.05", set(genesis, {"final"}, *proof.find("final"))},
         {"network too short", "2.06", set(proof, {"network"}, "00")}});
    const auto payload = json(chain::proof_payload(genesis, key("alice"), {kStart}));
    const auto add_token = [&](const char* name, Rule rule, const std::string& token) {
        add(out, name, rule, {token, nullptr, false, {net.id(), std::nullopt}});
    };
    const auto signed_payload = [](const Json& changed) {
        return sign(Typ::proof, base::write_json(changed), "alice");
    };
    add_token("not a proof", "2.04", sign(Typ::vote, "{}"));
    add_token("not JSON", "1.04", sign(Typ::proof, "{"));
    add_token("no iss", "2.05", signed_payload(without(payload, "iss")));
    add_token("no jwk", "2.05", signed_payload(without(payload, "jwk")));
    add_token("iss of another key", "2.06",
              signed_payload(set(payload, {"iss"}, wallet_id("bob"))));
    add_token("iat below 0", "2.06", signed_payload(set(payload, {"iat"}, -1)));
    add_token("jwk of another key", "2.06",
              signed_payload(set(payload, {"jwk"}, jose::to_jwk(key("bob")))));
    add_token("a jwk with an unknown member", "2.05",
              signed_payload(set(payload, {"jwk", "alg"}, "RS256")));
    add_token("a changed signature", "2.09", with_wrong_signature(signed_by("alice", genesis)));
}

// ---- attacks on the succession of witnesses ----
//
// The attacker makes the blocks and votes of a proof with the keys that it has.

/// Returns the record `finality/now` that an attacker writes.
std::string finality_record(const Names& witnesses, const Names& voters, std::int64_t changed = 0,
                            std::int64_t restarts = 0) {
    const auto ids = [](const Names& names) {
        std::vector<base::KeyId> sorted;
        for (const char* name : names) sorted.push_back(key(name).id());
        std::ranges::sort(sorted);
        return sorted;
    };
    const ledger::State empty;
    ledger::Overlay changes{&empty};
    ledger::write_finality(
        changes, {{0}, {0}, {changed}, kInterval, restarts, ids(voters), ids(witnesses), {}});
    return std::string{*changes.get({"finality", "now"})};
}

/// A record with a false value, which is alone in its tree.
const chain::RecordProof kForged{kNote, "\"forged\"", std::nullopt, {}};

/// Returns the token of a block that contains the forged record.
std::string forged_block(std::int64_t height, const base::Hash& history_root = {}) {
    chain::Header header;
    header.height = {height};
    header.iat = {kStart + height};
    header.difficulty = 1;
    header.state_root = *chain::root_of(kForged);
    header.history_root = history_root;
    return testnet::make_block_token(header, key("dave").id(), signer("dave"));
}

struct ForgedStep {
    std::int64_t source = 0;  // height
    std::string finality;     // the record in the state of the target
    Names signers;
    std::int64_t interval = kInterval;  // from source to target
};

/// Returns a proof of the forged record that begins with block 0 of a real network.
Json forge(const Network& net, const std::vector<ForgedStep>& steps) {
    Proof proof;
    proof.network = net.id();
    proof.start = net.at(0).content.token.jws.token;
    proof.finality = chain::prove_record(net.at(0).state, {"finality", "now"});
    for (const auto& forged : steps) {
        proof.final = forged_block(forged.source);
        const auto target = forged.source + forged.interval;
        chain::SuccessionStep step{{{forged.source}, {base::sha256(proof.final)}},
                                   {{target}, {base::sha256(std::to_string(target))}},
                                   forged.finality,
                                   {}};
        const auto payload = ledger::vote_payload(proof.network, step.source, step.target,
                                                  base::sha256(step.finality));
        for (const char* who : forged.signers) {
            const auto id = key(who).id();
            proof.keys.emplace(id, key(who));
            step.signatures[id] = signer(who).sign(jose::signing_input(Typ::vote, id, payload));
        }
        proof.steps.push_back(std::move(step));
    }
    proof.facts = std::vector{kForged};
    return to_json(proof);
}

/// Returns a network in which these keys and that of the founder are the first witnesses.
Network with_witnesses(const Names& others) {
    std::vector<base::KeyId> ids;
    for (const char* who : others) ids.push_back(key(who).id());
    return Network{{}, kStart, ids};
}

void add_attacks(VectorFiles& out) {
    const auto net = with_witnesses({"alice", "bob"});
    const Names all{"founder", "alice", "bob"};
    const Names seven{"founder", "alice", "bob", "carol", "dave", "erin", "frank"};
    const Names dave{"dave"};
    const auto same = finality_record(all, all);
    auto unsorted = json(same);
    auto voters = *unsorted.find("voters")->array();
    std::ranges::reverse(voters);
    unsorted.set("voters", voters);
    add_refused(
        out, net,
        {{"two witnesses of an old list of three, of seven", "2.13",
          forge(net, {{8, finality_record(seven, seven), {"founder", "alice"}}}), "steps"},
         {"a list that was replaced without votes", "2.13",
          forge(net, {{8,
                       finality_record({"founder", "alice"}, {"founder", "alice"}, 0, 1),
                       {"founder", "alice"}}}),
          "steps"},
         {"votes that do not make the source final", "2.13",
          forge(net, {{8, same, all, 2 * kInterval}}), "steps"},
         {"a list that is not final yet", "2.13",
          forge(net, {{8, finality_record(dave, all, 10), all},
                      {12, finality_record(dave, dave, 10), dave}}),
          "steps"},
         {"witnesses that the attacker has appointed", "2.13",
          forge(net, {{8, finality_record(dave, dave), dave}}), "steps"},
         {"back to retired witnesses", "2.13",
          forge(net, {{8, finality_record(dave, all, 8), all},
                      {12, finality_record(dave, dave, 8), dave},
                      {8, finality_record(all, dave, 8), dave}}),
          "steps"},
         {"the same step twice", "2.13", forge(net, {{8, same, all}, {8, same, all}}), "steps"},
         {"a list of voters that is not sorted", "2.13",
          forge(net, {{8, base::write_json(unsorted), all}}), "steps"}});
}

/// The attacker has the keys of witnesses that have retired, and makes a chain on top of the pinned
/// block.  A check that the pin is in the history of the proof would accept it.
void add_forged_chain_on_pin(VectorFiles& out, const Network& net) {
    std::vector<std::string> ids;
    for (std::int64_t height = 0; height <= 4; ++height)
        ids.emplace_back(base::view(net.at(height).id().hash));
    auto proof = to_json(*prove_records(net, 4, 4));
    proof.set("records", *forge(net, {}).find("records"));
    proof.set("start", Json::object({{"block", forged_block(5, chain::merkle_root(ids))}}));
    add(out, "a forged block on top of the pinned one", kValid,
        {signed_by("alice", proof), {}, false, {net.id(), net.checkpoint(4)}});
}

/// What an attacker can do with some keys of the first list of witnesses.
void add_stolen_keys(VectorFiles& out) {
    const auto four = with_witnesses({"alice", "bob", "carol"});
    const Names all_four{"founder", "alice", "bob", "carol"};
    add_refused(out, four,
                {{"one stolen key of four", "2.13",
                  forge(four, {{8, finality_record(all_four, all_four), {"bob"}}}), "steps"}});
    // The key of bob votes on both branches, so both can be proven.
    auto three = with_witnesses({"alice", "bob"});
    const chain::NetworkTrust trust{three.id(), std::nullopt};
    three.mine({three.tx("founder", {register_function(note_payload())}),
                three.tx("founder",
                         {three.admit("alice", {"witness"}), three.admit("bob", {"witness"})})});
    three.mine();
    for (const auto& [name, honest] :
         {std::pair{"one stolen key of three, the branch that won", "alice"},
          std::pair{"one stolen key of three, the branch that lost", "founder"}}) {
        auto branch = three;
        branch.mine({branch.tx("alice", {note(honest)})});
        for (int i = 0; i < 2; ++i) branch.vote_on({honest, "bob"});
        add(out, name, kValid, {signed_proof(prove_records(branch, 0, 3)), {}, true, trust});
    }
    const Names all{"founder", "alice", "bob"};
    add(out, "two stolen keys of three prove anything", kValid,
        {signed_by("alice", forge(three, {{8, finality_record(all, all), {"alice", "bob"}}})),
         {},
         true,
         trust});
}

/// A chain of version 2 in which each block is a checkpoint, and alice replaces the only witness.
void add_follow_up_proofs(VectorFiles& out) {
    auto net = led_by_founder(with_checkpoints(1));
    const auto write = [&](const Json& action) {
        auto entries = all_votes(net);
        entries.insert(entries.begin(), net.tx("founder", {action}));
        net.follow(entries);
        for (int i = 0; i < 2; ++i) net.follow(all_votes(net));
        return net.height() - 2;
    };
    const auto first = write(note("1"));
    const auto add_valid = [&](const std::string& name, const std::optional<Proof>& proof,
                               std::optional<ledger::Checkpoint> pin = std::nullopt) {
        add(out, "version 2: " + name, kValid, {signed_proof(proof), {}, true, {net.id(), pin}});
    };
    add_valid("a record of a follow-up block", prove_records(net, 0, first));
    add_valid("the record finality/usage", prove_records(net, 0, first, {{"finality", "usage"}}));
    write(set_roles("alice", {"witness"}));
    write(set_roles("founder", {}, {"witness"}));
    while (net.tip()->finality.voters != std::vector{key("alice").id()}) net.follow(all_votes(net));
    const auto last = write(note("2"));
    add_valid("a record after the witness was replaced", prove_records(net, 0, last));
    add_valid("a receipt before the witness was replaced", prove_receipt(net, first, 0));
    add_valid("from a pinned follow-up block", prove_records(net, first, last),
              net.checkpoint(first));
    const auto proof = to_json(*prove_records(net, 0, last));
    const Json::Array last_step{proof.find("steps")->array()->back()};
    add_refused(out, net,
                {{"version 2: without the steps that replace the witness", "2.13",
                  set(proof, {"steps"}, last_step), "steps"}});
}

}  // namespace

void add_proofs(VectorFiles& out) {
    const auto net = proof_network();
    add_valid_records(out, net);
    add_valid_receipts(out, net);
    add_pins(out, net);
    add_replaced_witnesses(out);
    add_refused_records(out, net);
    add_refused_receipts(out, net);
    add_refused_blocks_and_steps(out, net);
    add_refused_tokens(out, net);
    add_attacks(out);
    add_forged_chain_on_pin(out, net);
    add_stolen_keys(out);
    add_follow_up_proofs(out);
}

}  // namespace vectors
