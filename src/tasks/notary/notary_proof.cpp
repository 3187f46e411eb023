// SPDX-License-Identifier: Apache-2.0
#include "notary/notary_proof.hpp"

#include <fmt/core.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/loose_json.hpp"
#include "base/time_text.hpp"
#include "chain/merkle.hpp"
#include "client/errors.hpp"
#include "client/proving/proven_records.hpp"
#include "ledger/organisations/held_keys.hpp"
#include "os/random.hpp"

namespace notary {

using namespace client;
using base::Json;

namespace {

constexpr const char* kNotaryFormat = "jotchain-notary-1";
constexpr const char* kNotaryCollection = "notarisations";
constexpr std::size_t kFileSaltBytes = 16;

std::string notary_leaf(const SaltedFile& file, const std::string& wallet) {
    return wallet + ':' + file.salt + ':' + base::hex(file.sha256);
}

std::vector<std::string> list_notary_leaves(const std::vector<SaltedFile>& files,
                                            const std::string& wallet) {
    std::vector<std::string> leaves;
    leaves.reserve(files.size());
    for (const auto& file : files) leaves.push_back(notary_leaf(file, wallet));
    return leaves;
}

/// Reads JSON that anyone may have written.  A mistake throws RefusedError.
class NotaryReader {
  public:
    explicit NotaryReader(std::string refusal) : refusal_{std::move(refusal)} {}

    void require(bool holds, const std::string& mistake) const {
        if (!holds) throw RefusedError{refusal_ + ": " + mistake + '.'};
    }

    template <class Value>
    [[nodiscard]] const Value& get(const Json& object, const char* member,
                                   const Value* (Json::*as)() const) const {
        const Json* found = object.find(member);
        const Value* value = found == nullptr ? nullptr : (found->*as)();
        if (value == nullptr) refuse_member(member);
        return *value;
    }

    [[nodiscard]] base::Hash read_hash(const std::string* text, const char* member) const {
        const auto hash = base::hash_from_hex(text == nullptr ? "" : *text);
        if (!hash) refuse_member(member);
        return *hash;
    }

    [[nodiscard]] Json read_envelope(std::string_view text) const {
        require(base::has_at_most_values(text, 4 * kBatchFilesMax),
                fmt::format("it has more values than a proof of {} files", kBatchFilesMax));
        auto json = base::parse_json(text.substr(std::min(text.find('{'), text.size())));
        require(json.has_value(), "it is not valid JSON. It may be cut off or edited");
        require(get(*json, "format", &Json::string) == kNotaryFormat,
                "it has an unknown format. A newer jotchain may read it");
        return std::move(*json);
    }

    [[nodiscard]] std::vector<SaltedFile> read_files(const Json& envelope) const {
        const auto& list = get(envelope, "files", &Json::array);
        require(!list.empty() && list.size() <= kBatchFilesMax,
                fmt::format("it must have 1 to {} files", kBatchFilesMax));
        std::vector<SaltedFile> files;
        for (const Json& file : list) {
            const auto& salt = get(file, "salt", &Json::string);
            if (!base::hash_from_hex(salt + salt)) refuse_member("salt");  // half of a hash
            files.push_back({salt, read_hash(&get(file, "sha256", &Json::string), "sha256")});
        }
        return files;
    }

  private:
    [[noreturn]] void refuse_member(const char* member) const {
        throw RefusedError{refusal_ + ": the member " + member + " is missing or wrong."};
    }

    std::string refusal_;
};

Json write_notary_envelope(const std::vector<SaltedFile>& files) {
    Json::Array list;
    for (const auto& file : files)
        list.push_back(Json::object({{"salt", file.salt}, {"sha256", base::hex(file.sha256)}}));
    auto json = Json::object({{"format", kNotaryFormat}});
    json.set("files", std::move(list));
    return json;
}

std::optional<base::Hash> find_notary_root(const NotaryProof& proof, const std::string& wallet) {
    if (!proof.position) return batch_root(proof.files, wallet);
    const auto& [index, count, path] = *proof.position;
    return chain::root_of_path(notary_leaf(proof.files.front(), wallet),
                               static_cast<std::uint64_t>(index), static_cast<std::uint64_t>(count),
                               path);
}

}  // namespace

std::vector<SaltedFile> add_salts(std::vector<base::Hash> hashes) {
    std::ranges::sort(hashes);
    hashes.erase(std::ranges::unique(hashes).begin(), hashes.end());
    const auto salts = os::random_bytes(hashes.size() * kFileSaltBytes);
    std::vector<SaltedFile> files;
    files.reserve(hashes.size());
    for (const auto& hash : hashes)
        files.push_back(
            {base::hex(salts.substr(files.size() * kFileSaltBytes, kFileSaltBytes)), hash});
    std::ranges::sort(files, {}, &SaltedFile::salt);
    return files;
}

base::Hash batch_root(const std::vector<SaltedFile>& files, const std::string& wallet) {
    return chain::merkle_root(list_notary_leaves(files, wallet));
}

ledger::RecordKey notarisation_key(const base::Hash& root, const std::string& wallet) {
    return {kNotaryCollection, base::write_json(Json::Array{base::hex(root), wallet})};
}

bool is_notary_proof(std::string_view text) {
    // "json" remains of a Markdown fence.
    return (text.starts_with('{') || text.starts_with("json{")) &&
           (text.contains(R"("jotchain-notary-)") || text.contains(R"("files":[{"salt":)"));
}

NotaryProof parse_notary_proof(std::string_view text, const std::string& name) {
    const NotaryReader reader{name + " is not a proof of notarised files"};
    reader.require(is_notary_proof(text), "pass the file that `jotchain notarise` has written");
    const auto json = reader.read_envelope(text);
    reader.require(json.find("proof") != nullptr || json.find("wallet") == nullptr,
                   "its command was interrupted. Pass it to `jotchain notarise --finish`");
    NotaryProof proof{reader.get(json, "proof", &Json::string), reader.read_files(json), {}};
    if (json.find("path") == nullptr) return proof;
    auto& position = proof.position.emplace(reader.get(json, "index", &Json::integer),
                                            reader.get(json, "count", &Json::integer));
    reader.require(proof.files.size() == 1 && position.index >= 0 && position.count > 0,
                   "a path needs exactly one file, its index and a count");
    for (const Json& hash : reader.get(json, "path", &Json::array))
        position.path.push_back(reader.read_hash(hash.string(), "path"));
    return proof;
}

UnfinishedBatch parse_unfinished_batch(std::string_view text, const std::string& name) {
    const NotaryReader reader{name + " is not an unfinished batch"};
    const auto json = reader.read_envelope(text);
    return {reader.get(json, "network", &Json::string), reader.get(json, "wallet", &Json::string),
            reader.read_files(json)};
}

Json to_json(const NotaryProof& proof) {
    auto json = write_notary_envelope(proof.files);
    json.set("proof", proof.token);
    if (!proof.position) return json;
    Json::Array path;
    for (const auto& hash : proof.position->path) path.emplace_back(base::hex(hash));
    json.set("index", proof.position->index);
    json.set("count", proof.position->count);
    json.set("path", std::move(path));
    return json;
}

Json to_json(const UnfinishedBatch& batch) {
    auto json = write_notary_envelope(batch.files);
    json.set("network", batch.network);
    json.set("wallet", batch.wallet);
    return json;
}

Notarisation check_notarisation(const NotaryProof& proof, const chain::CheckedProof& records) {
    const NotaryReader reader{"The proof is damaged"};
    const auto by_name = records_of(records.proof);
    const auto read_record = [&](const std::string& name) {
        const auto found = by_name.find(name);
        reader.require(found != by_name.end() && found->second->text.has_value(),
                       "it lacks the record " + base::quote_json(name));
        return base::parse_json(found->second->text.value_or("")).value_or(Json{});
    };
    const auto first = std::ranges::find_if(by_name, [](const auto& record) {
        return record.second->key.collection == kNotaryCollection;
    });
    const auto batch = read_record(first == by_name.end() ? kNotaryCollection : first->first);

    Notarisation result;
    result.wallet = reader.get(batch, "wallet", &Json::string);
    const auto root = find_notary_root(proof, result.wallet);
    if (!root || notarisation_key(*root, result.wallet) != first->second->key)
        throw RefusedError{"The proof is damaged: its files do not lead to the recorded root."};
    result.root = base::hex(*root);
    result.time = {reader.get(batch, "time", &Json::integer)};
    result.proven_time = records.block.header.iat;
    reader.require(result.time.seconds >= 0 && result.time <= result.proven_time,
                   "the time of its record is impossible");

    const auto member = read_record("wallets/" + result.wallet);
    result.name = reader.get(member, "name", &Json::string);
    result.was_key_held = ledger::was_key_held(member, {base::loose::number_or(batch, "block", 0)});
    if (member.find("organisation") == nullptr) return result;
    result.organisation = reader.get(member, "organisation", &Json::string);
    const auto organisation = read_record("roles/organisation." + result.organisation);
    result.organisation_name = reader.get(organisation, "name", &Json::string);
    return result;
}

std::string describe_notarisation(const Notarisation& notarisation) {
    auto text = "on " + base::readable_time(notarisation.time) + " by " +
                base::quote_json(notarisation.name);
    if (!notarisation.organisation.empty())
        text += " of " + base::quote_json(notarisation.organisation_name);
    if (notarisation.was_key_held) text += " (signed by the organisation's node)";
    // Admins can replace the contract, so only the time of a block is certain.
    if (notarisation.proven_time != notarisation.time)
        text += ", as the ledger said on " + base::readable_time(notarisation.proven_time);
    return text;
}

std::optional<NotaryProof> extract_file(const NotaryProof& proof, const std::string& wallet,
                                        const base::Hash& sha256) {
    const auto found = std::ranges::find(proof.files, sha256, &SaltedFile::sha256);
    if (found == proof.files.end()) return std::nullopt;
    if (proof.position) return proof;
    const auto index = found - proof.files.begin();
    auto path = chain::merkle_path(list_notary_leaves(proof.files, wallet),
                                   static_cast<std::size_t>(index));
    return NotaryProof{proof.token, {*found}, {{index, std::ssize(proof.files), std::move(path)}}};
}

}  // namespace notary
