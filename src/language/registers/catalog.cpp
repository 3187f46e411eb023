// SPDX-License-Identifier: Apache-2.0
#include "registers/catalog.hpp"

#include <algorithm>
#include <cstddef>
#include <list>
#include <memory>
#include <mutex>
#include <utility>

#include "base/loose_json.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/registration.hpp"
#include "registers/parser/parser.hpp"

namespace registers {

namespace {

/// Remembers the records that were parsed last.  A register follows from its text alone, so no
/// caller can tell whether it was remembered.
class ParsedRecords {
  public:
    SharedRegister find(std::string_view record) {
        const std::scoped_lock lock{mutex_};
        const auto found = std::ranges::find(newest_first_, record, &Entry::first);
        if (found == newest_first_.end()) return nullptr;
        newest_first_.splice(newest_first_.begin(), newest_first_, found);
        return found->second;
    }

    void add(std::string_view record, SharedRegister parsed) {
        const std::scoped_lock lock{mutex_};
        newest_first_.emplace_front(record, std::move(parsed));
        if (newest_first_.size() > kRecordsMax) newest_first_.pop_back();
    }

  private:
    using Entry = std::pair<std::string, SharedRegister>;
    static constexpr std::size_t kRecordsMax = 64;

    std::mutex mutex_;
    std::list<Entry> newest_first_;
};

}  // namespace

SharedRegister share_register(std::string_view record) {
    static auto& known = *new ParsedRecords;  // Threads may still use it while the program ends.
    if (auto found = known.find(record)) return found;
    auto parsed = parse_register(base::parse_json(record).value_or(base::Json{}));
    known.add(record, parsed);
    return parsed;
}

SharedRegister find_register(const contract::RecordView& state, const std::string& name) {
    const auto record =
        contract::is_name(name) ? state.get(ledger::contract_key(name)) : std::nullopt;
    return share_register(record.value_or("null"));
}

SharedRegister find_owning_register(const ledger::State& state, const std::string& collection) {
    const auto owner = contract::is_name(collection)
                           ? ledger::find_collection_owner(state, collection)
                           : std::nullopt;
    return find_register(state, owner ? owner->contract : "");
}

SharedTable find_table(const ledger::State& state, const std::string& collection) {
    return share_table(find_owning_register(state, collection), collection);
}

Registers list_registers(const ledger::State& state) {
    const auto texts = list_contract_texts(state);
    Registers all(texts.size());
    std::ranges::transform(texts, all.begin(), share_register);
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
    const auto first = ledger::contract_key("");
    state.for_each_from(first, [&](auto collection, auto key, auto /*text*/) {
        if (collection != first.collection || !key.starts_with(first.key)) return false;
        texts.push_back(state.get({first.collection, std::string{key}}).value());
        return true;
    });
    return texts;
}

base::Json read_record(const contract::RecordView& state, const contract::RecordKey& key) {
    return base::parse_json(state.get(key).value_or("null")).value_or(base::Json{});
}

std::int64_t read_version(const base::Json& record) {
    return base::loose::number_or(record, "version", 0);
}

}  // namespace registers
