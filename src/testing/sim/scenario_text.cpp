// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "sim/scenario.hpp"

namespace sim {

namespace {

/// With one decimal.
std::string seconds(std::int64_t milliseconds) {
    const auto tenths = (milliseconds + 50) / 100;
    return std::to_string(tenths / 10) + '.' + std::to_string(tenths % 10) + " s";
}

struct Spread {
    std::string median = "-";
    std::string worst = "-";
};
Spread spread(std::vector<std::int64_t> values) {
    if (values.empty()) return {};
    std::ranges::sort(values);
    return {seconds(values[values.size() / 2]), seconds(values.back())};
}

/// The measurements of several runs together.
struct Summary {
    Spread to_final;
    Spread to_recover;
    Spread to_exclude;
    std::size_t transactions = 0;
    std::size_t excluded = 0;
    std::size_t runs_with_faults = 0;
    std::int64_t deepest = 0;
    std::int64_t attacks = 0;
};
Summary summarise(const std::vector<Measurements>& runs) {
    Summary summary;
    std::vector<std::int64_t> to_final;
    std::vector<std::int64_t> to_recover;
    std::vector<std::int64_t> to_exclude;
    for (const auto& run : runs) {
        to_final.insert(to_final.end(), run.to_final.begin(), run.to_final.end());
        to_recover.insert(to_recover.end(), run.to_recover.begin(), run.to_recover.end());
        to_exclude.insert(to_exclude.end(), run.to_exclude.begin(), run.to_exclude.end());
        summary.runs_with_faults += run.faults.empty() ? 0U : 1U;
        summary.deepest = std::max(summary.deepest, run.deepest);
        summary.attacks += run.attacks;
    }
    summary.transactions = to_final.size();
    summary.excluded = to_exclude.size();
    summary.to_final = spread(std::move(to_final));
    summary.to_recover = spread(std::move(to_recover));
    summary.to_exclude = spread(std::move(to_exclude));
    return summary;
}

std::string spread_text(const Spread& spread) {
    return spread.median + " (worst " + spread.worst + ')';
}

std::string measurements_text(const Summary& summary) {
    auto text = std::to_string(summary.transactions) + " transactions final after " +
                spread_text(summary.to_final) + ", recovered after " +
                spread_text(summary.to_recover) + ", deepest reorganisation " +
                std::to_string(summary.deepest);
    if (summary.attacks > 0) text += ", attacks " + std::to_string(summary.attacks);
    if (summary.excluded > 0)
        text += ", witnesses excluded " + std::to_string(summary.excluded) + ", after " +
                spread_text(summary.to_exclude);
    return text;
}

}  // namespace

std::string run_text(const Scenario& scenario, std::uint64_t seed, const Measurements& run) {
    return scenario.name + ", seed " + std::to_string(seed) + ": " +
           measurements_text(summarise({run})) + ", height " + std::to_string(run.height) +
           ", final " + std::to_string(run.final) + ", head " + run.head.substr(0, 16);
}

std::string summary_text(const Scenario& scenario, const std::vector<Measurements>& runs) {
    const auto summary = summarise(runs);
    return scenario.name + ", " + std::to_string(runs.size()) + " seeds, " +
           std::to_string(summary.runs_with_faults) + " with faults: " + measurements_text(summary);
}

std::string timing_text(const std::vector<Measurements>& runs) {
    std::vector<std::int64_t> to_block;
    std::vector<std::int64_t> to_final;
    std::int64_t mined = 0;
    std::int64_t lost = 0;
    for (const auto& run : runs) {
        to_block.insert(to_block.end(), run.to_block.begin(), run.to_block.end());
        to_final.insert(to_final.end(), run.to_final.begin(), run.to_final.end());
        mined += run.mined;
        lost += run.lost;
    }
    const auto percentile_95 = [](std::vector<std::int64_t>& values) {
        if (values.empty()) return std::string{"-"};
        std::ranges::sort(values);
        return seconds(values[values.size() * 95 / 100]);
    };
    return "95 of 100 transactions are in a block after " + percentile_95(to_block) +
           " and final after " + percentile_95(to_final) + ". Of " + std::to_string(mined) +
           " blocks, " + std::to_string(lost) + " were lost.";
}

std::string table_header() {
    return "| scenario | failure or attack | seeds | faults | to final, median | worst | "
           "recovered, median | worst | deepest | attacks | excluded | after, median | worst |\n"
           "|---|---|---|---|---|---|---|---|---|---|---|---|---|";
}

std::string table_row(const Scenario& scenario, const std::vector<Measurements>& runs) {
    const auto summary = summarise(runs);
    std::string row = "| `" + scenario.name + '`';
    for (const auto& cell :
         {scenario.description, std::to_string(runs.size()),
          std::to_string(summary.runs_with_faults), summary.to_final.median, summary.to_final.worst,
          summary.to_recover.median, summary.to_recover.worst, std::to_string(summary.deepest),
          std::to_string(summary.attacks), std::to_string(summary.excluded),
          summary.to_exclude.median, summary.to_exclude.worst})
        row += " | " + cell;
    return row + " |";
}

}  // namespace sim
