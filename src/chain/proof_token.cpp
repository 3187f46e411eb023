// SPDX-License-Identifier: Apache-2.0
#include "chain/proof_token.hpp"

#include <algorithm>
#include <utility>

#include "base/assert.hpp"
#include "base/base64url.hpp"

namespace chain {

using base::Fault;
using base::Hash;
using base::Json;
using base::Refusal;

namespace {

const ledger::RecordKey kFinality{"finality", "now"};

Json to_json(const std::vector<Hash>& path, std::size_t from = 0) {
    Json::Array hashes;
    for (std::size_t i = from; i < path.size(); ++i) hashes.emplace_back(base::hex(path[i]));
    return Json(std::move(hashes));
}

/// Parses text that was valid JSON before.
Json parse_valid(std::string_view text) {
    auto json = base::parse_json(text);
    JOT_ASSERT(json.has_value());
    return std::move(*json);
}

Json to_json(const ledger::Checkpoint& checkpoint) {
    return Json::object({{"height", checkpoint.height.value}, {"id", checkpoint.id.hex()}});
}

Json to_json(const SuccessionStep& step) {
    auto signatures = Json::object();
    for (const auto& [id, signature] : step.signatures)
        signatures.set(base::text(id), base::base64url(signature));
    return Json::object({{"finality", parse_valid(step.finality)},
                         {"signatures", std::move(signatures)},
                         {"source", to_json(step.source)},
                         {"target", to_json(step.target)}});
}

/// How many hashes both paths have at their beginning, which is at the root.
std::size_t shared_hashes(const std::vector<Hash>& a, const std::vector<Hash>& b) {
    const auto [end, other] = std::ranges::mismatch(a, b);
    return static_cast<std::size_t>(end - a.begin());
}

/// The paths of two records begin at the same root, so `shared` says how many hashes are those of
/// the record before.
Json to_json(const std::vector<RecordProof>& records) {
    Json::Array list;
    const std::vector<Hash>* before = nullptr;
    for (const auto& proof : records) {
        const auto shared = before == nullptr ? 0 : shared_hashes(*before, proof.path);
        auto json = Json::object({{"collection", proof.key.collection},
                                  {"key", proof.key.key},
                                  {"path", to_json(proof.path, shared)},
                                  {"shared", static_cast<std::int64_t>(shared)}});
        if (proof.text) json.set("value", parse_valid(*proof.text));
        if (proof.other_leaf)
            json.set("leaf",
                     Json::object({{"key_hash", base::hex(proof.other_leaf->key_hash)},
                                   {"value_hash", base::hex(proof.other_leaf->value_hash)}}));
        list.push_back(std::move(json));
        before = &proof.path;
    }
    return Json(std::move(list));
}

Json to_json(const ReceiptProof& proof) {
    auto json = Json::object({{"index", proof.in_receipts.index},
                              {"line", parse_valid(proof.line)},
                              {"path", to_json(proof.in_receipts.path)}});
    if (proof.entry.empty()) return json;
    json.set("entry", proof.entry);
    json.set("entry_path", to_json(proof.entry_path));
    return json;
}

/// Reads members of the payload.  `invalid_member` is the first one with a wrong type or value.
class Reader {
  public:
    /// Returns an empty object if the value does not have exactly these members.
    const Json& object(const Json* value, std::initializer_list<std::string_view> required,
                       std::initializer_list<std::string_view> optional, const char* name) {
        static const Json none = Json::object();
        if (value != nullptr && base::has_members(*value, required, optional)) return *value;
        return fail(name), none;
    }
    std::string string(const Json& object, const char* name) {
        const Json* value = object.find(name);
        if (value == nullptr || value->string() == nullptr) return fail(name), "";
        return *value->string();
    }
    std::int64_t integer(const Json& object, const char* name) {
        const Json* value = object.find(name);
        const auto* number = value == nullptr ? nullptr : value->integer();
        if (number == nullptr || *number < 0) return fail(name), 0;
        return *number;
    }
    Hash hash(const Json& object, const char* name) {
        const auto read = base::hash_from_hex(string(object, name));
        if (!read) return fail(name), Hash{};
        return *read;
    }
    const Json::Array& array(const Json& object, const char* name) {
        static const Json::Array none;
        const Json* value = object.find(name);
        if (value == nullptr || value->array() == nullptr) return fail(name), none;
        return *value->array();
    }
    std::vector<Hash> path(const Json& object, const char* name) {
        std::vector<Hash> hashes;
        for (const Json& item : array(object, name)) {
            const auto read = base::hash_from_hex(item.string() == nullptr ? "" : *item.string());
            if (!read) return fail(name), hashes;
            hashes.push_back(*read);
        }
        return hashes;
    }
    ledger::Checkpoint checkpoint(const Json& step, const char* name) {
        const Json& json = object(step.find(name), {"height", "id"}, {}, name);
        return {{integer(json, "height")}, {hash(json, "id")}};
    }
    SuccessionStep step(const Json& json) {
        if (!base::has_members(json, {"finality", "signatures", "source", "target"}))
            return fail("steps"), SuccessionStep{};
        SuccessionStep step{checkpoint(json, "source"),
                            checkpoint(json, "target"),
                            base::write_json(*json.find("finality")),
                            {}};
        const auto* signatures = json.find("signatures")->members();
        if (signatures == nullptr) return fail("signatures"), step;
        for (const auto& [name, value] : *signatures) {
            const auto id = base::id_from_text<base::KeyId>(name);
            const auto bytes =
                base::base64url_decode(value.string() == nullptr ? "!" : *value.string());
            if (!id || !bytes) return fail("signatures"), step;
            step.signatures.emplace(*id, *bytes);
        }
        return step;
    }
    Keys keys(const Json& payload) {
        Keys keys;
        for (const Json& jwk : array(payload, "keys")) {
            const auto key = jose::PublicKey::from_jwk(jwk);
            if (!key || !keys.emplace(key->id(), *key).second) return fail("keys"), keys;
        }
        return keys;
    }
    std::vector<RecordProof> records(const Json& payload) {
        std::vector<RecordProof> proofs;
        const auto& list = array(payload, "records");
        if (list.empty() || list.size() > kProofRecordsMax) fail("records");
        for (const Json& item : list) {
            const Json& json = object(&item, {"collection", "key", "path", "shared"},
                                      {"leaf", "value"}, "records");
            const auto shared = static_cast<std::size_t>(integer(json, "shared"));
            const auto rest = path(json, "path");
            if (shared > (proofs.empty() ? 0 : proofs.back().path.size())) fail("shared");
            if (!invalid_member_.empty()) return proofs;
            RecordProof proof{{string(json, "collection"), string(json, "key")}, {}, {}, {}};
            if (shared > 0)
                proof.path.assign(proofs.back().path.begin(),
                                  proofs.back().path.begin() + static_cast<std::ptrdiff_t>(shared));
            proof.path.insert(proof.path.end(), rest.begin(), rest.end());
            if (!contract::is_name(proof.key.collection)) fail("collection");
            if (const Json* value = json.find("value")) proof.text = base::write_json(*value);
            if (json.find("leaf") != nullptr) {
                const Json& leaf =
                    object(json.find("leaf"), {"key_hash", "value_hash"}, {}, "leaf");
                proof.other_leaf = OtherLeaf{hash(leaf, "key_hash"), hash(leaf, "value_hash")};
            }
            proofs.push_back(std::move(proof));
        }
        return proofs;
    }
    ReceiptProof receipt(const Json& payload) {
        const Json& json = object(payload.find("receipt"), {"index", "line", "path"},
                                  {"entry", "entry_path"}, "receipt");
        ReceiptProof proof;
        proof.in_receipts = {integer(json, "index"), path(json, "path")};
        if (!invalid_member_.empty()) return proof;
        proof.line = base::write_json(*json.find("line"));
        if ((json.find("entry") == nullptr) != (json.find("entry_path") == nullptr))
            fail("entry_path");
        if (json.find("entry") == nullptr) return proof;
        proof.entry = string(json, "entry");
        if (proof.entry.empty()) fail("entry");
        proof.entry_path = path(json, "entry_path");
        return proof;
    }
    void fail(const char* name) {
        if (invalid_member_.empty()) invalid_member_ = name;
    }
    [[nodiscard]] const std::string& invalid_member() const { return invalid_member_; }

  private:
    std::string invalid_member_;
};

/// `steps` and what belongs to them are all present or all absent.
bool has_valid_members(const Json& payload) {
    const auto has = [&](const char* name) { return payload.find(name) != nullptr; };
    return base::has_members(payload, {"iat", "iss", "jwk", "network", "start"},
                             {"final", "history", "keys", "receipt", "records", "steps"}) &&
           has("records") != has("receipt") && has("steps") == has("keys") &&
           (has("steps") || !has("final"));
}

base::RuleResult<CheckedProof> read_proof(const jose::Jws& jws) {
    const auto payload = base::parse_json(jws.payload);
    if (!payload) return payload.fault();
    if (!has_valid_members(*payload)) return Fault::payload_members;
    Reader reader;
    CheckedProof read;
    const auto iss = base::id_from_text<base::KeyId>(reader.string(*payload, "iss"));
    if (!iss || *iss != jws.kid) reader.fail("iss");
    read.iss = jws.kid;
    read.iat = {reader.integer(*payload, "iat")};
    Proof& proof = read.proof;
    proof.network = {reader.hash(*payload, "network")};
    const bool has_steps = payload->find("steps") != nullptr;
    const Json& start = has_steps ? reader.object(payload->find("start"),
                                                  {"block", "finality", "path"}, {}, "start")
                                  : reader.object(payload->find("start"), {"block"}, {}, "start");
    proof.start = reader.string(start, "block");
    if (has_steps) {
        const Json* record = start.find("finality");
        proof.finality = RecordProof{kFinality,
                                     record == nullptr ? "" : base::write_json(*record),
                                     {},
                                     reader.path(start, "path")};
        for (const Json& step : reader.array(*payload, "steps"))
            proof.steps.push_back(reader.step(step));
        if (proof.steps.empty()) reader.fail("steps");
        proof.keys = reader.keys(*payload);
    }
    if (payload->find("final") != nullptr) proof.final = reader.string(*payload, "final");
    if (payload->find("history") != nullptr) {
        const Json& history =
            reader.object(payload->find("history"), {"block", "path"}, {}, "history");
        proof.history =
            Proof::Earlier{reader.string(history, "block"), reader.path(history, "path")};
    }
    if (payload->find("records") != nullptr)
        proof.facts = reader.records(*payload);
    else
        proof.facts = reader.receipt(*payload);
    if (!reader.invalid_member().empty())
        return Refusal{Fault::payload_value, reader.invalid_member()};
    return read;
}

/// `member` names the member of the payload that contains the token.
base::RuleResult<BlockToken> read_block(std::string_view token, const char* member) {
    auto block = parse_block_token(token);
    if (!block) return Refusal{block.fault(), member};
    return block;
}

/// The signature must match the key in the payload, and `kid` must be the thumbprint of that key.
base::RuleResult<void> check_signature(const jose::Jws& jws, jose::Verifier& verifier) {
    const auto key = jose::PublicKey::from_jwk(*parse_valid(jws.payload).find("jwk"));
    if (!key) return Refusal{key.fault(), "jwk"};
    if (key->id() != jws.kid) return Refusal{Fault::payload_value, "jwk"};
    if (!verifier.verify(jws, *key)) return Refusal{Fault::bad_signature, "iss"};
    return {};
}

/// Follows the steps from the start to the final block.  Returns the final block.
base::RuleResult<BlockToken> check_succession(const Proof& proof, const BlockToken& start,
                                              jose::Verifier& verifier) {
    if (proof.steps.empty()) return start;
    if (!check(*proof.finality, start.header.ledger_root))
        return Refusal{Fault::bad_proof, "start: the path does not lead to the ledger root"};
    auto succession = Succession::begin(proof.network, start.header.height, *proof.finality->text);
    if (!succession) return succession.error();
    for (const auto& step : proof.steps)
        if (const auto valid = succession->follow(step, proof.keys, verifier); !valid)
            return valid.error();
    auto final = proof.final.empty() ? base::RuleResult<BlockToken>{start}
                                     : read_block(proof.final, "final");
    if (final && final->id != proof.steps.back().source.id)
        return Refusal{Fault::bad_proof, "final: the last step makes another block final"};
    return final;
}

base::RuleResult<BlockToken> check_history(const Proof& proof, const BlockToken& final) {
    if (!proof.history) return final;
    auto block = read_block(proof.history->block, "history");
    if (!block) return block.error();
    const LineProof in_history{block->header.height.value, proof.history->path};
    if (!check(in_history, base::view(block->id.hash), final.header.height.value,
               final.header.history_root))
        return Refusal{Fault::bad_proof,
                       "history: the path does not lead from the block to the history root"};
    return block;
}

base::RuleResult<void> check_receipt(const ReceiptProof& proof, const Header& header) {
    const auto in_receipts =
        check(proof.in_receipts, proof.line, header.entries_count, header.receipts_root);
    if (!in_receipts) return in_receipts;
    if (proof.entry.empty()) return {};
    const LineProof in_entries{proof.in_receipts.index, proof.entry_path};
    if (!check(in_entries, proof.entry, header.entries_count, header.entries_root))
        return Refusal{Fault::bad_proof,
                       "receipt: entry_path does not lead from the entry to the entries root"};
    const auto line = parse_valid(proof.line);
    const Json* id = line.find("id");
    if (id == nullptr || *id != Json{base::hex(base::sha256(proof.entry))})
        return Refusal{Fault::bad_proof, "receipt: it belongs to another entry"};
    return {};
}

base::RuleResult<void> check_facts(const Proof& proof, const Header& header) {
    if (const auto* receipt = std::get_if<ReceiptProof>(&proof.facts))
        return check_receipt(*receipt, header);
    for (const auto& record : std::get<std::vector<RecordProof>>(proof.facts)) {
        const bool is_protocol = contract::is_protocol_collection(record.key.collection);
        const auto& root = is_protocol ? header.ledger_root : header.state_root;
        if (const auto valid = check(record, root); !valid) return valid;
    }
    return {};
}

/// Returns a proof without facts: that the block `at` is final.
std::optional<Proof> prove_block(const ValidBlock& tip, const ValidBlock& start,
                                 const ValidBlock& at) {
    Proof proof;
    proof.network = tip.network;
    proof.start = start.content.token.jws.token;
    const auto* final = &start;
    if (at.height() > start.height()) {
        auto succession = prove_succession(tip, start, at.height());
        if (!succession) return std::nullopt;
        final = succession->final;
        proof.finality = prove_record(start.state, kFinality);
        proof.steps = std::move(succession->steps);
        proof.keys = std::move(succession->keys);
        proof.final = final->content.token.jws.token;
    }
    if (&at != final)
        proof.history =
            Proof::Earlier{at.content.token.jws.token, history_path(*final, at.height())};
    return proof;
}

}  // namespace

Json to_json(const Proof& proof) {
    auto start = Json::object({{"block", proof.start}});
    auto json = Json::object({{"network", proof.network.hex()}});
    if (!proof.steps.empty()) {
        start.set("finality", parse_valid(*proof.finality->text));
        start.set("path", to_json(proof.finality->path));
        Json::Array steps;
        for (const auto& step : proof.steps) steps.push_back(to_json(step));
        json.set("steps", Json(std::move(steps)));
        Json::Array keys;
        for (const auto& [id, key] : proof.keys) keys.push_back(jose::to_jwk(key));
        json.set("keys", Json(std::move(keys)));
    }
    json.set("start", std::move(start));
    if (!proof.final.empty()) json.set("final", proof.final);
    if (proof.history)
        json.set("history", Json::object({{"block", proof.history->block},
                                          {"path", to_json(proof.history->path)}}));
    if (const auto* records = std::get_if<std::vector<RecordProof>>(&proof.facts))
        json.set("records", to_json(*records));
    else
        json.set("receipt", to_json(std::get<ReceiptProof>(proof.facts)));
    return json;
}

std::string proof_payload(const Json& proof, const jose::PublicKey& signer, base::Time iat) {
    Json payload = proof;
    payload.set("iss", base::text(signer.id()));
    payload.set("jwk", jose::to_jwk(signer));
    payload.set("iat", iat.seconds);
    return base::write_json(payload);
}

std::optional<Proof> prove(const ValidBlock& tip, const ValidBlock& start, const ValidBlock& at,
                           const std::vector<ledger::RecordKey>& keys) {
    auto proof = prove_block(tip, start, at);
    if (!proof) return std::nullopt;
    // Neighbours in the tree have most hashes in common.
    auto sorted = keys;
    std::ranges::sort(sorted, {}, ledger::key_hash);
    std::vector<RecordProof> records;
    for (const auto& key : sorted) records.push_back(prove_record(at.state, key));
    proof->facts = std::move(records);
    return proof;
}

std::optional<Proof> prove(const ValidBlock& tip, const ValidBlock& start, const ValidBlock& at,
                           int index) {
    auto proof = prove_block(tip, start, at);
    if (!proof) return std::nullopt;
    std::vector<std::string> receipts;
    for (const auto& receipt : at.receipts) receipts.push_back(ledger::receipt_line(receipt));
    const auto position = static_cast<std::size_t>(index);
    const auto& entries = at.content.entries;
    proof->facts = ReceiptProof{entries.at(position), receipts.at(position),
                                prove_line(receipts, index), prove_line(entries, index).path};
    return proof;
}

base::RuleResult<CheckedProof> check_proof(std::string_view token, jose::Verifier& verifier) {
    const auto jws = jose::parse_jws(token, jose::Typ::proof);
    if (!jws) return jws.fault();
    auto checked = read_proof(*jws);
    if (!checked) return checked.error();
    const auto& proof = checked->proof;
    if (const auto valid = check_signature(*jws, verifier); !valid) return valid.error();
    const auto start = read_block(proof.start, "start");
    if (!start) return start.error();
    checked->start = {start->header.height, start->id};
    if (start->header.height.value == 0 && start->id != proof.network)
        return Refusal{Fault::bad_proof, "network: it is not the id of block 0"};
    auto final = check_succession(proof, *start, verifier);
    if (!final) return final.error();
    checked->final = std::move(*final);
    auto block = check_history(proof, checked->final);
    if (!block) return block.error();
    checked->block = std::move(*block);
    if (const auto valid = check_facts(proof, checked->block.header); !valid) return valid.error();
    return checked;
}

bool is_trusted(const CheckedProof& proof, const NetworkTrust& trust) {
    const bool from_pin = trust.pin && proof.start == *trust.pin;
    return proof.proof.network == trust.network && (from_pin || proof.start.id == trust.network);
}

bool is_proof(std::string_view text) { return jose::parse_jws(text, jose::Typ::proof).has_value(); }

}  // namespace chain
