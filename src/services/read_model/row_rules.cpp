// SPDX-License-Identifier: Apache-2.0
#include "read_model/row_rules.hpp"

#include <algorithm>
#include <utility>

#include "read_model/schema.hpp"

namespace read_model {

RowRules::RowRules(Collection collection, const api::ReadRights& rights, PathSelector paths)
    : collection_{std::move(collection)}, rights_{rights}, paths_{std::move(paths)} {
    collection_.reads_common = collection_.reads_own = true;
    collection_.may_read = [](const ledger::ValueId&) { return true; };
    for (const auto& held : rights.rules()) {
        const api::RecordQuery query{.collection = {}, .filters = held.filters};
        Rule rule{make_filters(collection_.database, query, *collection_.description)};
        rule.has_paths = held.has_links();
        rule.is_indexed = !refuse_members(collection_, query, rule.filters, "");
        for (const auto& filter : rule.filters)
            rule.is_private |= collection_.is_private(filter.member);
        rules_.push_back(std::move(rule));
    }
}

bool RowRules::leaves_out_rows() const { return std::ranges::all_of(rules_, &Rule::has_condition); }

std::optional<SortKeyFilter> RowRules::join_filters() const {
    std::optional<SortKeyFilter> joined;
    for (const auto& rule : rules_) {
        if (rule.filters.size() != 1 || rule.has_paths || rule.is_private || !rule.is_indexed)
            return std::nullopt;
        if (!joined) joined = rule.filters[0];
        if (joined->index != rule.filters[0].index) return std::nullopt;
        joined->widen(rule.filters[0].ranges);
    }
    return joined;
}

std::int64_t RowRules::estimate_count() {
    std::int64_t sum = 0;
    for (std::size_t i = 0; i < rules_.size(); ++i) {
        const auto& by_paths = select_by_paths(i);
        auto fewest = by_paths ? std::ssize(*by_paths) : kRecordsPerCollection;
        for (const auto& filter : rules_[i].filters)
            fewest = std::min(fewest, collection_.count(filter).value_or(fewest));
        sum += fewest;
    }
    return sum;
}

RecordIds RowRules::select(const std::optional<RecordIds>& selected) {
    const auto number_of = [this](std::int64_t record) {
        return static_cast<std::size_t>(record - first_record_);
    };
    RecordIds all;
    for (std::size_t i = 0; i < rules_.size(); ++i) {
        auto& rule = rules_[i];
        if (!rule.has_condition() || !rule.is_indexed || collection_.members.empty()) continue;
        const auto& by_paths = select_by_paths(i);
        auto ids = apply_filters(collection_, by_paths ? intersect(selected, *by_paths) : selected,
                                 rule.filters)
                       .value();
        const api::RecordFacts* testable = nullptr;  // neighbours share their facts
        if (rule.is_private)
            std::erase_if(ids, [&](std::int64_t record) {
                const auto* facts = collection_.private_terms->with_facts()
                                        .at(number_of(record))
                                        .find_facts(rights_.columns());
                if (facts == nullptr) return true;
                if (facts != testable && rights_.may_test(rights_.rules()[i], *facts))
                    testable = facts;
                return facts != testable;
            });
        rule.passed.assign(ids.empty() ? 0 : number_of(ids.back()) + 1, false);
        for (const auto record : ids) rule.passed[number_of(record)] = true;
        all = all.empty() ? std::move(ids) : unite(all, ids);
    }
    has_selected_ = true;
    return all;
}

const std::optional<RecordIds>& RowRules::select_by_paths(std::size_t number) {
    auto& selected = rules_[number].by_paths;
    if (!selected) selected = paths_.select(collection_, rights_.rules()[number]);
    return selected;
}

const RowRules::Decision& RowRules::decide(std::int64_t record, const PrivateTerms& terms) {
    if (!has_selected_) select(std::nullopt);
    const auto number = static_cast<std::size_t>(record - first_record_);
    api::RuleSet passed;
    for (std::size_t i = 0; const auto& rule : rules_)
        passed[i++] = (number < rule.passed.size() && rule.passed[number]) || !rule.has_condition();
    const auto* facts = terms.find_facts(rights_.columns());
    if (last_decision_ && last_decision_->facts == facts && last_decision_->passed == passed)
        return *last_decision_;
    for (auto [known, end] = decisions_.equal_range(facts); known != end; ++known) {
        last_decision_ = &known->second;
        if (last_decision_->passed == passed) return *last_decision_;
    }
    Decision decision{facts, passed};
    for (std::size_t column = 0; facts != nullptr && column < facts->cells.size(); ++column) {
        const auto cell = facts->cells[column];
        const bool is_public = !cell.has_common && !cell.has_own;
        decision.shown.push_back(is_public || rights_.opens(*facts, passed, column, cell));
    }
    decision.shows_all = facts != nullptr && !std::ranges::contains(decision.shown, false);
    last_decision_ = &decisions_.emplace(facts, std::move(decision))->second;
    return *last_decision_;
}

bool RowRules::shows(std::int64_t record, const PrivateTerms& terms, const std::string& member) {
    if (member != last_member_) {
        last_member_ = member;
        last_column_ = rights_.columns().find_number(member);
    }
    const auto& decision = decide(record, terms);
    return decision.facts != nullptr && last_column_ && decision.shown[*last_column_];
}

bool RowRules::shows_text(std::int64_t record, const PrivateTerms& terms, std::string_view text) {
    const auto& decision = decide(record, terms);
    if (decision.shows_all || decision.facts == nullptr) return decision.shows_all;
    for (std::size_t first = 0, index = 0; index < terms.column_count; ++index) {
        const auto [column, end] = terms.column(index);
        const auto words = terms.words().substr(first, end + 1 - first);  // with the next space
        if (decision.shown[column] && words.contains(text)) return true;
        first = end;
    }
    return false;
}

}  // namespace read_model
