// SPDX-License-Identifier: Apache-2.0
#include "workbench/shrink.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "contract/formats.hpp"
#include "workbench/random_values.hpp"

namespace workbench {

using base::Json;

namespace {

constexpr std::size_t kShrinkCallsMax = 200'000;
constexpr std::array<std::string_view, 4> kSimpleTexts{"a", "b", "c", "aaaa"};

/// Gets a simpler value, and returns true to end the search.
using TrySimpler = std::function<bool(Json)>;

std::vector<Json> list_simpler_scalars(const Json& value) {
    std::vector<Json> all;
    const auto* text = value.string();
    auto number = text == nullptr ? std::nullopt : Value::of_decimal(*text);
    if (value.integer() != nullptr) number = Value::of_json(value);
    if (number) {
        const auto one = contract::power_of_ten(number->decimals);
        const auto word = number->word;
        std::vector<std::int64_t> others{0, one, word - (word % one)};
        for (auto step = word / one / 2; step != 0; step /= 2)
            others.push_back(word - (step * one));
        for (const auto other : others)
            if (std::abs(other) < std::abs(word))
                all.push_back(Value::of_number(other, number->decimals).to_json());
    } else if (text != nullptr && !std::ranges::contains(kSimpleTexts, *text)) {
        all.assign(kSimpleTexts.begin(), kSimpleTexts.end());
    }
    return all;
}

bool try_simpler_items(const Json::Array& items, const TrySimpler& attempt);

/// Offers values that are simpler than this one.  Those that do not fit the schema will be refused.
bool try_simpler(const Json& value, const TrySimpler& attempt) {
    if (const auto* items = value.array()) return try_simpler_items(*items, attempt);
    if (value.members() == nullptr)
        return std::ranges::any_of(list_simpler_scalars(value), attempt);
    return std::ranges::any_of(*value.members(), [&](const base::JsonMember& member) {
        auto changed = value;
        changed.erase(member.name);
        return attempt(changed) || try_simpler(member.value, [&](Json simpler) {
                   changed.set(member.name, std::move(simpler));
                   return attempt(changed);
               });
    });
}

bool try_simpler_items(const Json::Array& items, const TrySimpler& attempt) {
    for (auto count = std::ssize(items); count > 0; count /= 2)
        for (std::ptrdiff_t from = 0; from + count <= std::ssize(items); from += count) {
            auto fewer = items;
            fewer.erase(fewer.begin() + from, fewer.begin() + from + count);
            if (attempt(std::move(fewer))) return true;
        }
    for (std::size_t i = 0; i < items.size(); ++i) {
        auto changed = items;
        const auto replace = [&](Json simpler) {
            changed[i] = std::move(simpler);
            return attempt(changed);
        };
        if (try_simpler(items[i], replace)) return true;
    }
    return false;
}

/// Calls `change` for each string in the value.
void change_strings(Json& value, const std::function<void(Json&)>& change) {
    if (value.string() != nullptr) change(value);
    if (auto* items = value.array())
        for (Json& item : *items) change_strings(item, change);
    if (value.members() == nullptr) return;
    auto members = *value.members();
    for (auto& member : members) change_strings(member.value, change);
    value = Json::object_of(std::move(members)).value();
}

class Shrinker {
  public:
    Shrinker(const Session& start, Counterexample example)
        : start_{start}, best_{std::move(example)} {}

    Counterexample run() {
        while (remove_calls() || rename_string() || simplify_calls()) continue;
        return std::move(best_);
    }

  private:
    /// Keeps the series if it shows the defect, without refused calls and those after the defect.
    bool try_series(Series series) {
        Session session = start_;
        Series kept;
        for (auto& plan : series) {
            if (++calls_ > kShrinkCallsMax) return false;
            auto made = make_planned_call(session, plan);
            auto defect = find_defect(session, made);
            if (defect || made.report.refusal.empty()) kept.push_back(std::move(plan));
            if (!defect) continue;
            if (defect->identity != best_.defect.identity) return false;
            best_ = {std::move(kept), std::move(made), std::move(*defect)};
            return true;
        }
        return false;
    }

    /// Also tries all pairs, because a call such as `delete` can undo an earlier one.
    bool remove_calls() {
        const auto size = std::ssize(best_.series);
        for (auto count = size / 2; count > 0; count /= 2)
            for (std::ptrdiff_t from = 0; from + count <= size; from += count) {
                auto fewer = best_.series;
                fewer.erase(fewer.begin() + from, fewer.begin() + from + count);
                if (try_series(std::move(fewer))) return true;
            }
        for (std::ptrdiff_t second = 1; second < size && calls_ <= kShrinkCallsMax; ++second)
            for (std::ptrdiff_t first = 0; first < second; ++first) {
                auto fewer = best_.series;
                fewer.erase(fewer.begin() + second);
                fewer.erase(fewer.begin() + first);
                if (try_series(std::move(fewer))) return true;
            }
        return false;
    }

    /// A string can be the key of a record, so it is replaced in all calls at once.
    bool rename_string() {
        std::set<std::string> texts;
        for (auto plan : best_.series)
            change_strings(plan.invocation.arguments,
                           [&](const Json& text) { texts.insert(*text.string()); });
        for (const auto& from : texts)
            for (const auto to : kSimpleTexts) {
                if (from == to) break;
                auto renamed = best_.series;
                for (auto& plan : renamed)
                    change_strings(plan.invocation.arguments, [&](Json& text) {
                        if (*text.string() == from) text = to;
                    });
                if (try_series(std::move(renamed))) return true;
            }
        return false;
    }

    /// `change` returns false if it has nothing to simplify.
    bool try_change(std::size_t index, const std::function<bool(PlannedCall&)>& change) {
        if (index >= best_.series.size() || calls_ > kShrinkCallsMax) return false;
        auto series = best_.series;
        return change(series[index]) && try_series(std::move(series));
    }

    bool simplify_arguments(std::size_t index) {
        if (index >= best_.series.size()) return false;
        const auto plan = best_.series[index];
        const Json& arguments = plan.invocation.arguments;
        return try_simpler(arguments, [&](Json simpler) {
            if (plan.has_right_revision) simpler.set("revision", *arguments.find("revision"));
            return simpler != arguments && try_change(index, [&](PlannedCall& changed) {
                       changed.invocation.arguments = std::move(simpler);
                       return true;
                   });
        });
    }

    bool simplify_calls() {
        bool is_simpler = false;
        for (std::size_t i = 0; i < best_.series.size(); ++i) {
            const auto earlier = i == 0 ? start_.block.time : best_.series[i - 1].time;
            is_simpler |= try_change(
                i, [&](PlannedCall& plan) { return std::exchange(plan.time, earlier) != earlier; });
            is_simpler |= try_change(i, [](PlannedCall& plan) {
                return std::exchange(plan.invocation.wallet, kRandomWallets[0]) !=
                       kRandomWallets[0];
            });
            is_simpler |= try_change(i, [](PlannedCall& plan) {
                return !std::exchange(plan.invocation.organisation, "").empty();
            });
            is_simpler |= simplify_roles(i);
            while (simplify_arguments(i)) is_simpler = true;
        }
        return is_simpler;
    }

    bool simplify_roles(std::size_t index) {
        for (std::size_t role = 0;
             index < best_.series.size() && role < best_.series[index].invocation.roles.size();
             ++role) {
            const auto remove = [&](PlannedCall& plan) {
                auto& roles = plan.invocation.roles;
                roles.erase(roles.begin() + static_cast<std::ptrdiff_t>(role));
                return true;
            };
            if (try_change(index, remove)) return true;
        }
        return false;
    }

    const Session& start_;
    Counterexample best_;
    std::size_t calls_ = 0;
};

}  // namespace

Counterexample shrink(const Session& start, Counterexample example) {
    return Shrinker{start, std::move(example)}.run();
}

}  // namespace workbench
