// SPDX-License-Identifier: Apache-2.0
#include "registers/catalog.hpp"

#include <algorithm>
#include <cstddef>
#include <list>
#include <memory>
#include <mutex>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/parts.hpp"
#include "lang/compiler.hpp"
#include "lang/parser.hpp"
#include "lang/registers/declined_history.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/recent_lookups.hpp"
#include "registers/parser/parser.hpp"

namespace registers {

namespace {

/// Remembers the records that were parsed last.  A head names its parts by their hashes.  So a
/// register follows from its text alone, and no caller can tell whether it was remembered.
class ParsedRecords {
  public:
    SharedRegister find(std::string_view record) {
        const std::scoped_lock lock{mutex_};
        const auto found = std::ranges::find(newest_first_, record, &Entry::record);
        if (found == newest_first_.end()) return nullptr;
        newest_first_.splice(newest_first_.begin(), newest_first_, found);
        return found->parsed;
    }

    void add(std::string_view record, SharedRegister parsed, bool is_joined) {
        const std::scoped_lock lock{mutex_};
        // A joined register can need megabytes, and only its last two versions are in use.
        if (is_joined)
            std::erase_if(newest_first_, [&](const Entry& old) {
                return old.is_joined && old.parsed->name == parsed->name &&
                       old.parsed->version + 1 < parsed->version;
            });
        newest_first_.emplace_front(std::string{record}, std::move(parsed), is_joined);
        if (newest_first_.size() > kRecordsMax) newest_first_.pop_back();
    }

  private:
    struct Entry {
        std::string record;
        SharedRegister parsed;
        bool is_joined = false;
    };
    static constexpr std::size_t kRecordsMax = 64;

    std::mutex mutex_;
    std::list<Entry> newest_first_;
};

/// Requires: the state has the parts of the record.
SharedRegister share_register(std::string_view record, const contract::RecordView& state) {
    static auto& known = *new ParsedRecords;  // Threads may still use it while the program ends.
    if (auto found = known.find(record)) return found;
    auto stored = base::parse_json(record).value_or(base::Json{});
    const bool is_joined = contract::has_parts(stored);
    auto parsed = parse_register(ledger::join_contract(std::move(stored), state));
    known.add(record, parsed, is_joined);
    return parsed;
}

}  // namespace

SharedTable share_earlier_table(std::string_view record, const std::string& collection,
                                const contract::RecordView& state) {
    // Canonical JSON begins with the first member, and only a head has no `collections`.
    if (record.starts_with(R"({"collections":)"))
        return share_table(share_register(record, state), collection);
    const auto head = base::parse_json(record).value_or(base::Json{});
    const auto member = base::quote_json(collection) + ":{";
    for (const auto& id : base::loose::list_texts(head, "parts"))
        if (const auto part = state.get(ledger::description_part_key(id));
            part && part->contains(member))
            if (const auto parsed = share_register(*part, state); parsed->find_table(collection))
                return share_table(parsed, collection);
    return share_table(share_register("null", state), collection);
}

SharedRegister find_register(const contract::RecordView& state, const std::string& name) {
    const auto record =
        contract::is_name(name) ? state.get(ledger::contract_key(name)) : std::nullopt;
    return share_register(record.value_or("null"), state);
}

SharedRegister find_owning_register(const contract::RecordView& state,
                                    const std::string& collection) {
    const auto owner = contract::is_name(collection)
                           ? ledger::find_collection_owner(state, collection)
                           : std::nullopt;
    return find_register(state, owner ? owner->contract : "");
}

SharedTable find_table(const ledger::State& state, const std::string& collection) {
    return share_table(find_owning_register(state, collection), collection);
}

std::vector<std::string> find_undecided_histories(const Register& contract,
                                                  const contract::RecordView& state) {
    using Names = std::vector<std::string>;
    static std::mutex mutex;
    static auto& known = *new ledger::RecentLookups<std::string, Names>;
    const std::scoped_lock lock{mutex};
    return *known.find({}, contract.source_id, [&] {  // the id is the hash of the source
        std::vector<lang::Diagnostic> errors;         // no rule checks a stored source
        const auto file =
            lang::parse(ledger::find_contract_source(state, contract.source_id).value(), errors);
        return std::make_shared<const Names>(errors.empty() ? lang::list_undecided_histories(file)
                                                            : Names{});
    });
}

Registers list_registers(const ledger::State& state) {
    const auto texts = list_contract_texts(state);
    Registers all(texts.size());
    std::ranges::transform(texts, all.begin(),
                           [&](auto text) { return share_register(text, state); });
    return all;
}

std::map<std::string, SharedTable> list_tables(const ledger::State& state) {
    std::map<std::string, SharedTable> tables;
    const auto first = ledger::collection_owner_key("");
    state.for_each_from(first, [&](auto collection, auto key, auto /*text*/) {
        if (collection != first.collection || !key.starts_with(first.key)) return false;
        const std::string name{key.substr(first.key.size())};
        if (auto table = find_table(state, name); !table->name.empty() || table->is_hidden)
            tables[name] = std::move(table);
        return true;
    });
    return tables;
}

std::vector<std::string_view> list_contract_texts(const ledger::State& state) {
    std::vector<std::string_view> texts;
    const auto prefix = ledger::contract_key("");
    // The parts of all versions lie among the contracts.
    const auto first_part = ledger::description_part_key("");
    const auto add = [&](auto collection, auto key, auto /*text*/) {
        if (collection != prefix.collection || !key.starts_with(prefix.key)) return false;
        texts.push_back(state.get({prefix.collection, std::string{key}}).value());
        return true;
    };
    const auto after_parts = ledger::description_part_key("~");
    state.for_each_from(prefix, [&](auto collection, auto key, auto text) {
        return key < first_part.key && add(collection, key, text);
    });
    state.for_each_from(after_parts, add);
    return texts;
}

std::vector<int> find_source_lines(const base::Json& function, const contract::RecordView& state) {
    constexpr std::size_t kRememberedMax = 256;
    static auto& mutex = *new std::mutex;
    static auto& known = *new std::map<std::string, std::vector<int>>;
    const auto& owner = base::loose::member_or_null(function, "contract");
    const auto key = *function.find("id")->string() + base::loose::text_or_empty(owner, "id");
    if (const std::scoped_lock lock{mutex}; known.contains(key)) return known.at(key);
    const auto contract = ledger::find_contract(state, base::loose::text_or_empty(owner, "name"));
    auto lines = lang::source_lines(function, lang::read_lineage(contract.value_or(base::Json{})));
    const std::scoped_lock lock{mutex};
    if (known.size() == kRememberedMax) known.clear();
    if (!lines.empty()) known[key] = lines;
    return lines;
}

base::Json read_record(const contract::RecordView& state, const contract::RecordKey& key) {
    return base::parse_json(state.get(key).value_or("null")).value_or(base::Json{});
}

base::Json read_last_function(const contract::RecordView& state, const std::string& name) {
    const auto version = read_version(read_record(state, {"functions", name}));
    return read_record(state, {"functions", name + '@' + std::to_string(version)});
}

std::int64_t read_version(const base::Json& record) {
    return base::loose::number_or(record, "version", 0);
}

}  // namespace registers
