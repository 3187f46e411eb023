// SPDX-License-Identifier: Apache-2.0
#include "templates/adaptations.hpp"

#include <algorithm>
#include <string_view>

namespace templates {

namespace {

void replace_in_source(std::string& source, std::string_view old, std::string_view next) {
    for (auto at = source.find(old); at != std::string::npos;
         at = source.find(old, at + next.size()))
        source.replace(at, old.size(), next);
}

/// Returns the text of the present template from `first` up to `end`.
std::string quote_custody(std::string_view first, std::string_view end) {
    auto text = find_built_in("custody")->sources.front().text;
    text.remove_prefix(text.find(first));
    return std::string{text.substr(0, text.find(end))};
}

}  // namespace

std::string avoid_taken_names(const std::string& contract, std::string source,
                              const ActionOwners& find_owner) {
    if (!source.contains("action withdraw(") ||
        find_owner("withdraw").value_or(contract) == contract)
        return source;
    const std::string name = contract == "custody" ? " withdraw_offer" : " withdraw_" + contract;
    for (const char next : {'(', ':', '.'})
        replace_in_source(source, std::string{" withdraw"} + next, name + next);
    return source;
}

std::optional<std::string> protect_prices(std::string source) {
    constexpr std::string_view kRight =
        R"(erase by clerk if state != "open", "this offer is still open";)";
    if (!source.contains(kRight) || !source.contains("collection offers ") ||
        !source.contains("by clerk for buyer "))
        return std::nullopt;
    replace_in_source(source, kRight, quote_custody("erasable?: bool", "\n}"));
    // Its test must still compile and pass.
    replace_in_source(source, R"(]) by "fay")", R"(], "Expired") by "fay")");
    replace_in_source(source, R"(fails "this offer is still open")",
                      quote_custody(R"(fails "the offer must)", ";"));
    return source + '\n' + quote_custody("// Lets the seller", "\n\n") + '\n';
}

std::vector<KnownFault> find_inherited_faults(const std::string& contract,
                                              const std::string& source, int generation) {
    const auto* origin = find_built_in(contract);
    if (origin == nullptr || generation < 3) return {};
    std::vector<KnownFault> faults;
    for (const auto& fault : origin->faults)
        if (!fault.replacements.empty() && source.contains(fault.replacements.front().before))
            faults.push_back(fault);
    return faults;
}

std::string correct_inherited_fault(const KnownFault& fault, std::string source) {
    for (const auto& [before, after] : fault.replacements) replace_in_source(source, before, after);
    return source;
}

const Upgrade* find_upgrade(const std::string& contract, const std::vector<std::string>& actions) {
    const auto* origin = find_built_in(contract);
    if (origin == nullptr) return nullptr;
    const auto found = std::ranges::find_if(origin->upgrades, [&](const Upgrade& one) {
        return std::ranges::contains(actions, one.kept_action) &&
               !std::ranges::contains(actions, one.new_action);
    });
    return found == origin->upgrades.end() ? nullptr : &*found;
}

}  // namespace templates
