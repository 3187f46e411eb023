// SPDX-License-Identifier: Apache-2.0
#include "workbench/fuzz.hpp"

#include <algorithm>
#include <array>

#include "contract/disclosure.hpp"

namespace workbench {

using base::Json;
using contract::Status;

namespace {

constexpr std::array<std::string_view, 8> kLetters{"a", "b", "1", "/", "\"", "ä", "学", " "};
constexpr std::array<std::string_view, 3> kCallers{"alice", "bob", "carol"};
constexpr std::int64_t kUsualLengthRange = 6;  // from the minimum to the longest usual length
constexpr std::size_t kSeenMax = 32;
constexpr std::int64_t kPartsMax = 32 * 1024;  // values and characters that fit in a transaction

/// SplitMix64 (Steele, Lea, Flood: Fast splittable pseudorandom number generators, 2014).
class RandomArguments {
  public:
    explicit RandomArguments(std::uint64_t seed) : state_{seed} {}
    std::uint64_t next() {
        auto z = state_ += 0x9e3779b97f4a7c15;
        z = (z ^ (z >> 30U)) * 0xbf58476d1ce4e5b9;
        z = (z ^ (z >> 27U)) * 0x94d049bb133111eb;
        return z ^ (z >> 31U);
    }
    /// Returns a number from 0 to n - 1.
    std::uint64_t below(std::uint64_t n) { return next() % n; }
    bool one_in(std::uint64_t n) { return below(n) == 0; }
    std::int64_t between(std::int64_t least, std::int64_t most) {
        const auto width = static_cast<std::uint64_t>(most) - static_cast<std::uint64_t>(least);
        if (width == UINT64_MAX) return static_cast<std::int64_t>(next());
        return static_cast<std::int64_t>(static_cast<std::uint64_t>(least) + below(width + 1));
    }

    /// Returns arguments that match the schema, or nothing if they are too large for a transaction.
    std::optional<Json> arguments(const Json& schema) {
        parts_ = 0;
        auto arguments = value(schema);
        if (parts_ > kPartsMax) return std::nullopt;
        return arguments;
    }

  private:
    /// Stops at kPartsMax, even if the schema requires more items or characters.
    Json value(const Json& schema) {
        if (++parts_ > kPartsMax) return {};
        if (contract::plain_schema(schema)) return private_value();
        if (const Json* choices = schema.find("enum"))
            return choices->array()->at(below(choices->array()->size()));
        const auto& type = *schema.find("type")->string();
        if (type == "boolean") return Json{one_in(2)};
        if (type == "integer") return integer(bound(schema, "minimum"), bound(schema, "maximum"));
        if (type == "string") return text(bound(schema, "minLength"), bound(schema, "maxLength"));
        if (type == "array") {
            Json::Array items;
            const auto count = length(bound(schema, "minItems"), bound(schema, "maxItems"));
            for (std::int64_t i = 0; i < count && parts_ <= kPartsMax; ++i)
                items.push_back(value(*schema.find("items")));
            return Json{std::move(items)};
        }
        auto object = Json::object();
        const auto& required = *schema.find("required")->array();
        for (const auto& property : *schema.find("properties")->members()) {
            const bool needed = std::ranges::find(required, Json{property.name}) != required.end();
            if (needed || one_in(2)) object.set(property.name, value(property.value));
        }
        return object;
    }

    /// Never returns a digest again, because clients use a new salt for each value.
    Json private_value() {
        if (one_in(8)) return Json::Array{};
        parts_ += static_cast<std::int64_t>(contract::kDigestLength);
        return contract::sealed_value(contract::digest_of(std::to_string(next())));
    }

    static std::int64_t bound(const Json& schema, const char* keyword) {
        return *schema.find(keyword)->integer();  // the compiler always writes them
    }
    Json integer(std::int64_t least, std::int64_t most) {
        switch (below(4)) {
            case 0: return Json{least};
            case 1: return Json{most};
            case 2: return Json{between(least, most)};
            default: return Json{std::clamp(between(-2, 12), least, most)};
        }
    }
    std::int64_t length(std::int64_t least, std::int64_t most) {
        if (one_in(8)) return std::min(most, least + 200);
        return between(least, std::min(most, least + kUsualLengthRange));
    }
    /// Often returns a string again, so that several calls use the same record.
    Json text(std::int64_t least, std::int64_t most) {
        if (!seen_.empty() && !one_in(4)) {
            const auto& [again, size] = seen_[below(seen_.size())];
            if (size >= least && size <= most) return Json{again};
        }
        const auto size = length(least, most);
        std::string text;
        parts_ += size;
        if (parts_ > kPartsMax) return {};
        for (std::int64_t i = 0; i < size; ++i) text += kLetters.at(below(kLetters.size()));
        if (seen_.size() < kSeenMax)
            seen_.emplace_back(text, size);
        else
            seen_[below(kSeenMax)] = {text, size};
        return Json{text};
    }

    std::uint64_t state_;
    std::int64_t parts_ = 0;
    std::vector<std::pair<std::string, std::int64_t>> seen_;  // with the number of characters
};

bool has_stopped(const CallReport& report) {
    return report.result.status == Status::trapped || report.result.status == Status::out_of_gas;
}

/// Returns simpler values to try instead of this one, the simplest first.
std::vector<Json> simpler(const Json& value) {
    std::vector<Json> all;
    if (const auto* number = value.integer()) {
        for (const auto other : {std::int64_t{0}, std::int64_t{1}, *number / 2})
            if (other != *number && std::abs(other) < std::abs(*number)) all.emplace_back(other);
    } else if (const auto* text = value.string()) {
        if (text->size() > 1) all.emplace_back("a");
        if (text->size() > 8) all.emplace_back("aaaa");
    } else if (const auto* items = value.array()) {
        for (std::size_t i = 0; i < items->size(); ++i) {
            auto fewer = *items;
            fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
            all.emplace_back(std::move(fewer));
        }
        for (std::size_t i = 0; i < items->size(); ++i)
            for (auto& inner : simpler((*items)[i])) {
                auto changed = *items;
                changed[i] = std::move(inner);
                all.emplace_back(std::move(changed));
            }
    } else if (const auto* members = value.members()) {
        for (const auto& member : *members) {
            auto fewer = value;
            fewer.erase(member.name);
            all.push_back(std::move(fewer));
            for (auto& inner : simpler(member.value)) {
                auto changed = value;
                changed.set(member.name, std::move(inner));
                all.push_back(std::move(changed));
            }
        }
    }
    return all;
}

/// Replaces `from` by `to` at the beginning of all keys.
Records renamed(const Records& before, const std::string& from, const std::string& to) {
    Records after;
    for (const auto& key : before.keys()) {
        auto other = key;
        if (other.key.starts_with(from)) other.key = to + other.key.substr(from.size());
        after.put(other, *base::parse_json(*before.get(key)));
    }
    return after;
}

/// Adds all strings in a value to the list.
void add_strings(const Json& value, std::vector<std::string>& strings) {
    if (const auto* text = value.string()) strings.push_back(*text);
    if (const auto* items = value.array())
        for (const Json& item : *items) add_strings(item, strings);
    if (const auto* members = value.members())
        for (const auto& member : *members) add_strings(member.value, strings);
}

/// Returns the value with all strings `from` replaced by `to`.
Json replaced(const Json& value, const std::string& from, const std::string& to) {
    if (const auto* text = value.string()) return Json{*text == from ? to : *text};
    if (const auto* items = value.array()) {
        auto changed = *items;
        for (Json& item : changed) item = replaced(item, from, to);
        return Json{std::move(changed)};
    }
    auto changed = value;
    if (const auto* members = value.members())
        for (const auto& member : *members)
            changed.set(member.name, replaced(member.value, from, to));
    return changed;
}

/// Removes and simplifies arguments and records while the call still fails at the same instruction.
void shrink(FuzzFailure& failure, const contract::Function& function) {
    const auto pc = failure.report.result.pc;
    const auto try_call = [&](const Json& action, const Records& before) {
        if (!contract::check_arguments(function, action)) return false;
        auto report = call(function, action, failure.caller, {}, before);
        if (!has_stopped(report) || report.result.pc != pc) return false;
        failure.action = action;
        failure.before = before;
        failure.report = std::move(report);
        return true;
    };
    for (bool smaller = true; smaller;) {
        smaller = false;
        for (auto action : simpler(failure.action)) {
            action.set("action", function.name);
            if (action != failure.action && try_call(action, failure.before)) {
                smaller = true;
                break;
            }
        }
        // A string in the arguments can be the key of a record, so it is replaced in both.
        std::vector<std::string> strings;
        add_strings(failure.action, strings);
        for (const auto& text : strings) {
            if (text.size() < 2 || text == function.name) continue;
            auto action = replaced(failure.action, text, "a");
            action.set("action", function.name);
            if (try_call(action, renamed(failure.before, text, "a"))) smaller = true;
        }
        for (const auto& key : failure.before.keys()) {
            auto fewer = failure.before;
            fewer.apply({{key, std::nullopt}});
            if (try_call(failure.action, fewer)) smaller = true;
        }
    }
}

}  // namespace

void run_random_calls(const lang::Contract& contract, std::int64_t calls, std::uint64_t seed,
                      const std::function<bool(const RandomCall&)>& visit) {
    RandomArguments random{seed};
    std::vector<contract::Function> functions;
    functions.reserve(contract.actions.size());
    for (const auto& action : contract.actions) functions.push_back(make_function(action));
    Records records;
    for (std::int64_t number = 1; number <= calls; ++number) {
        const auto& function = functions[random.below(functions.size())];
        auto action = random.arguments(function.params.document());
        if (!action) continue;
        action->set("action", function.name);
        Caller caller{test_wallet_id(kCallers.at(random.below(kCallers.size()))), {}};
        if (!random.one_in(8)) caller.roles = function.roles;
        if (!contract.file.name.empty() && !random.one_in(8))
            caller.organisation = random.one_in(4) ? "beta" : "alpha";
        const auto report = call(function, *action, caller, {}, records);
        if (!visit({*action, caller, records, report, number})) return;
        records.apply(report.result.diff);
        if (records.size() > 200 || random.one_in(100)) records = {};
    }
}

std::optional<FuzzFailure> fuzz(const lang::Contract& contract, std::int64_t calls,
                                std::uint64_t seed) {
    std::optional<FuzzFailure> failure;
    run_random_calls(contract, calls, seed, [&](const RandomCall& call) {
        if (has_stopped(call.report))
            failure = FuzzFailure{call.action, call.caller, call.before, call.report, call.number};
        return !failure;
    });
    if (!failure) return std::nullopt;
    const auto name = *failure->action.find("action")->string();
    shrink(*failure,
           make_function(*std::ranges::find(contract.actions, name, &lang::CompiledAction::name)));
    return failure;
}

}  // namespace workbench
