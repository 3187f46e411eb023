// SPDX-License-Identifier: Apache-2.0
// Writes and reads the payload of a proof.
#include <algorithm>
#include <utility>

#include "base/assert.hpp"
#include "base/base64url.hpp"
#include "chain/unsigned_proof.hpp"

namespace chain {

using base::Fault;
using base::Hash;
using base::Json;
using base::Refusal;

namespace {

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
    return base::has_members(
               payload, {"iat", "iss", "jwk", "network", "start"},
               {"final", "history", "keys", "receipt", "records", "steps", "vouchers"}) &&
           has("records") != has("receipt") && has("steps") == has("keys") &&
           (has("steps") || !has("final"));
}

Proof read_content(const Json& payload, Reader& reader) {
    Proof proof;
    proof.network = {reader.hash(payload, "network")};
    const bool has_steps = payload.find("steps") != nullptr;
    const Json& start =
        has_steps ? reader.object(payload.find("start"), {"block", "finality", "path"}, {}, "start")
                  : reader.object(payload.find("start"), {"block"}, {}, "start");
    proof.start = reader.string(start, "block");
    if (has_steps) {
        const Json* record = start.find("finality");
        proof.finality = RecordProof{ledger::kFinalityKey,
                                     record == nullptr ? "" : base::write_json(*record),
                                     {},
                                     reader.path(start, "path")};
        for (const Json& step : reader.array(payload, "steps"))
            proof.steps.push_back(reader.step(step));
        if (proof.steps.empty()) reader.fail("steps");
        proof.keys = reader.keys(payload);
    }
    if (payload.find("final") != nullptr) proof.final = reader.string(payload, "final");
    if (payload.find("history") != nullptr) {
        const Json& history =
            reader.object(payload.find("history"), {"block", "path"}, {}, "history");
        proof.history =
            Proof::Earlier{reader.string(history, "block"), reader.path(history, "path")};
    }
    if (payload.find("records") != nullptr)
        proof.facts = reader.records(payload);
    else
        proof.facts = reader.receipt(payload);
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

base::RuleResult<SignedProof> read_proof(const jose::Jws& jws) {
    constexpr std::size_t kProofValuesMax = 2'000'000;  // 64 MiB have at most a million hashes
    if (!base::has_at_most_values(jws.payload, kProofValuesMax))
        return base::Refusal{Fault::bad_proof, "it has more than 2,000,000 JSON values"};
    const auto payload = base::parse_json(jws.payload);
    if (!payload) return payload.fault();
    if (!has_valid_members(*payload)) return Fault::payload_members;
    Reader reader;
    SignedProof read;
    const auto iss = base::id_from_text<base::KeyId>(reader.string(*payload, "iss"));
    if (!iss || *iss != jws.kid) reader.fail("iss");
    read.iss = jws.kid;
    read.iat = {reader.integer(*payload, "iat")};
    read.proof = read_content(*payload, reader);
    if (payload->find("vouchers") != nullptr) reader.array(*payload, "vouchers");
    if (!reader.invalid_member().empty())
        return Refusal{Fault::payload_value, reader.invalid_member()};
    return read;
}

base::RuleResult<Proof> read_unsigned_proof(const Json& json) {
    Reader reader;
    auto proof = read_content(json, reader);
    if (!reader.invalid_member().empty())
        return Refusal{Fault::payload_value, reader.invalid_member()};
    if (to_json(proof) != json) return Fault::payload_members;
    return proof;
}

}  // namespace chain
