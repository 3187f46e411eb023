// SPDX-License-Identifier: Apache-2.0
#include "api/admission/record_guards.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include "base/loose_json.hpp"
#include "lang/ownership.hpp"
#include "ledger/actions.hpp"
#include "registers/catalog.hpp"
#include "registers/numbers/numbering.hpp"
#include "registers/read_value.hpp"

namespace api {

namespace loose = base::loose;
using base::Json;
using registers::make_sentence;
using registers::Wording;

namespace {

constexpr Wording kLooksAlikeWording{"doubt.look_alike",
                                     "{} looks like {}, which {} has already, but counts as "
                                     "another value."};
constexpr Wording kAddressWording{"doubt.mistyped_address",
                                  "The new value of {} cannot be an e-mail address."};

bool has_address(const registers::Column& column) {
    return column.type.pattern != nullptr || std::ranges::any_of(column.parts, has_address);
}

std::set<std::string> list_used_collections(const ledger::State& state,
                                            const Json::Array& actions) {
    std::set<std::string> names;
    for (const Json& action : actions) names.insert(loose::text_or_empty(action, "action"));
    std::set<std::string> collections;
    for (const auto& name : names) {
        if (!contract::is_name(name) || ledger::find_protocol_action(name) != nullptr) continue;
        const auto owner = registers::find_register(
            state,
            loose::text_or_empty(registers::read_record(state, {"functions", name}), "contract"));
        if (const auto& action = owner->action(name); action.takes_record())
            collections.insert(action.collection);
        else if (action.verb == registers::Verb::written)
            collections.insert_range(
                loose::list_texts(registers::read_last_function(state, name), "collections"));
    }
    return collections;
}

bool has_text(const Json& value, const std::string& text) {
    const auto is_inside = [&text](const Json& part) { return has_text(part, text); };
    if (const auto* members = value.members())
        return std::ranges::any_of(*members, is_inside, &base::JsonMember::value);
    if (const auto* items = value.array()) return std::ranges::any_of(*items, is_inside);
    return value.string() != nullptr && *value.string() == text;
}

/// The receipt names only the actions that have changed something, in their order.
std::optional<std::size_t> find_writing_action(const Json::Array& actions,
                                               const ledger::Receipt& receipt,
                                               const ledger::RecordKey& record) {
    std::size_t index = 0;
    for (const auto& writer : receipt.authorship.actions) {
        while (index < actions.size() &&
               loose::text_or_empty(actions[index], "action") != writer.name)
            ++index;
        if (index < actions.size() && std::ranges::binary_search(writer.records, record))
            return index;
        ++index;
    }
    return std::nullopt;
}

}  // namespace

registers::Sentence describe_jump(const registers::Numbering::Jump& jump) {
    return make_sentence(Wording{"doubt.number_jump",
                                 "The next number would be {}. After {}, all later ones are "
                                 "higher, and that cannot be undone."},
                         jump.next, jump.text);
}

registers::Sentence describe_look_alike(const std::string& text, const std::string& other,
                                        const std::string& collection) {
    return make_sentence(kLooksAlikeWording, base::quote_json(text), base::quote_json(other),
                         collection);
}

struct RecordGuards::GuardedTable {
    registers::SharedTable table;
    std::string counters;  // the collection that has them
    registers::IdentifierColumns identifiers{*table};
    std::vector<std::pair<const registers::Column*, registers::Numbering>> numbers = {};
    std::vector<const registers::Column*> addresses = {};

    [[nodiscard]] bool needs_record() const {
        return identifiers.needs_record() || !addresses.empty() ||
               std::ranges::any_of(numbers, [](const auto& one) { return !one.first->is_key; });
    }
    [[nodiscard]] Json parse(std::optional<std::string_view> text) const {
        if (!text || !needs_record()) return {};
        return table->lineage.current_form(base::parse_json(*text).value());
    }
};

class RecordGuards::Check {
  public:
    Check(RecordGuards& guards, const Json::Array& actions, const ledger::Receipt& receipt,
          const contract::RecordView& before, std::span<const contract::Disclosure> disclosures)
        : guards_{guards},
          actions_{actions},
          receipt_{receipt},
          before_{before},
          disclosures_{disclosures} {}

    Doubts run() && {
        for (const auto& [record, text] : receipt_.changes) {
            const auto found = guards_.tables_.find(record.collection);
            if (!text || found == guards_.tables_.end()) continue;
            const auto& guarded = *found->second;
            const auto old = before_.get(record);
            if (old && !guarded.needs_record()) continue;
            const Write write{guarded, record, !old, guarded.parse(old), guarded.parse(*text)};
            note_numbers(write);
            check_identifiers(write);
            for (const auto* column : guarded.addresses)
                if (const Json* value = write.find_new(*column);
                    value != nullptr && has_mistyped_address(*column, *value))
                    add({kMistypedAddress, make_sentence(kAddressWording, column->name), record,
                         column->name});
        }
        check_numbers();
        return std::move(doubts_);
    }

  private:
    struct Write {
        const GuardedTable& guarded;
        const ledger::RecordKey& record;
        bool is_new;
        Json before;
        Json after;

        [[nodiscard]] const Json* find_new(const registers::Column& column) const {
            const Json* value = after.find(column.name);
            return value != nullptr && *value != loose::member_or_null(before, column.name)
                       ? value
                       : nullptr;
        }
    };
    /// The new numbers that one owner has in one column.
    struct Series {
        const GuardedTable* guarded = nullptr;
        const registers::Numbering* numbering = nullptr;
        std::map<std::string, ledger::RecordKey> records = {};  // by number
    };

    void add(Doubt doubt) {
        doubt.action = find_writing_action(actions_, receipt_, doubt.record);
        doubts_.push_back(std::move(doubt));
    }

    void note_numbers(const Write& write) {
        for (const auto& [column, numbering] : write.guarded.numbers) {
            const Json* value = column->is_key ? nullptr : write.find_new(*column);
            if (column->is_key ? !write.is_new : value == nullptr) continue;
            auto& series = series_[{column, loose::text_or_empty(write.after, lang::kOwnerMember)}];
            series.guarded = &write.guarded;
            series.numbering = &numbering;
            series.records[value == nullptr             ? write.record.key
                           : value->string() != nullptr ? *value->string()
                                                        : base::write_json(*value)] = write.record;
        }
    }

    void check_numbers() {
        for (const auto& [place, series] : series_) {
            const auto read_counter = [&](const std::string& key) {
                return registers::read_record(before_, {series.guarded->counters, key});
            };
            const auto texts = std::ranges::to<std::vector>(std::views::keys(series.records));
            for (const auto& jump : series.numbering->list_jumps(texts, place.second, read_counter))
                add({kNumberJump, describe_jump(jump), series.records.at(jump.text),
                     place.first->name});
        }
    }

    void check_identifiers(const Write& write) {
        const auto& [guarded, record, is_new, before, after] = write;
        const auto old = is_new ? std::vector<registers::Identifier>{}
                                : guarded.identifiers.list(record.key, before);
        for (auto& one : guarded.identifiers.list(record.key, after)) {
            if (std::ranges::contains(old, one.look, &registers::Identifier::look)) continue;
            // An action that makes its key from other keys repeats their spelling.
            if (const auto other = find_look_alike(write, one);
                other && (guarded.table->is_declared || has_text(Json(actions_), one.text)))
                add({kLookAlike, describe_look_alike(one.text, *other, record.collection), record,
                     one.column});
            guards_.looks_.emplace(std::move(one.look), record);
        }
    }

    [[nodiscard]] std::optional<std::string> find_look_alike(
        const Write& write, const registers::Identifier& identifier) const {
        const auto& collection = write.record.collection;
        auto keys = guards_.index_->find(collection, identifier.look);
        for (auto [at, end] = guards_.looks_.equal_range(identifier.look); at != end; ++at)
            if (at->second.collection == collection) keys.push_back(at->second.key);
        for (const auto& key : keys) {
            const auto text =
                key == write.record.key ? std::nullopt : read_after({collection, key});
            if (!text) continue;
            for (auto& other : write.guarded.identifiers.list(key, write.guarded.parse(*text)))
                if (other.look == identifier.look && other.text != identifier.text)
                    return std::move(other.text);
        }
        return std::nullopt;
    }

    [[nodiscard]] std::optional<std::string> read_after(const ledger::RecordKey& record) const {
        const auto changed = receipt_.changes.find(record);
        if (changed != receipt_.changes.end()) return changed->second;
        return before_.get(record).transform([](auto text) { return std::string{text}; });
    }

    [[nodiscard]] bool has_mistyped_address(const registers::Column& column,
                                            const Json& value) const {
        if (const auto* digest = contract::digest_in(value)) {
            const auto given =
                std::ranges::find(disclosures_, *digest, &contract::Disclosure::digest);
            return given != disclosures_.end() && has_mistyped_address(column, given->value);
        }
        if (const auto* text = value.string())
            return !text->empty() && registers::is_mistyped_address(column.type, *text);
        if (const auto* items = value.array())
            return std::ranges::any_of(
                *items, [&](const Json& item) { return has_mistyped_address(column, item); });
        return std::ranges::any_of(column.parts, [&](const registers::Column& part) {
            return has_mistyped_address(part, loose::member_or_null(value, part.name));
        });
    }

    RecordGuards& guards_;
    const Json::Array& actions_;
    const ledger::Receipt& receipt_;
    const contract::RecordView& before_;
    std::span<const contract::Disclosure> disclosures_;
    std::map<std::pair<const registers::Column*, std::string>, Series> series_;  // and by owner
    Doubts doubts_;
};

RecordGuards::RecordGuards(std::shared_ptr<LookIndex> index, const engine::View& view,
                           const Json::Array& actions)
    : index_{std::move(index)} {
    const auto& state = view.tip->state;
    LookIndex::Tables indexed;
    for (const auto& collection : list_used_collections(state, actions)) {
        if (contract::is_protocol_collection(collection)) continue;
        auto guarded = std::make_unique<GuardedTable>(
            registers::find_table(state, collection),
            registers::find_owning_register(state, collection)->name_index());
        for (const auto& column : guarded->table->columns) {
            if (auto numbering = registers::Numbering::find(*guarded->table, column.name))
                guarded->numbers.emplace_back(&column, std::move(*numbering));
            if (has_address(column)) guarded->addresses.push_back(&column);
        }
        if (!guarded->identifiers.empty()) indexed[collection] = guarded->table;
        tables_[collection] = std::move(guarded);
    }
    if (!indexed.empty()) index_->update(view, indexed);
}

RecordGuards::~RecordGuards() = default;

Doubts RecordGuards::check(const Json::Array& actions, const ledger::Receipt& receipt,
                           const contract::RecordView& before,
                           std::span<const contract::Disclosure> disclosures) {
    return Check{*this, actions, receipt, before, disclosures}.run();
}

void RecordGuards::publish() const {
    for (const auto& [look, record] : looks_) index_->add(record, look);
}

}  // namespace api
