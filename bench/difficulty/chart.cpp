// SPDX-License-Identifier: Apache-2.0
// The charts have no background and use medium tones, so they can be read on light and dark pages.
#include "bench/difficulty/chart.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cmath>

#include "bench/difficulty/study.hpp"

namespace bench {

namespace {

constexpr int kRuns = 101;
constexpr double kTop = 40;
constexpr double kHeight = 250;

/// The area of one chart.  The x axis is linear, the y axis logarithmic.
struct Chart {
    double left;
    double width;
    double x_max;
    double y_min;
    double y_max;

    [[nodiscard]] double x(double value) const { return left + width * value / x_max; }
    [[nodiscard]] double y(double value) const {
        const double shown = std::clamp(value, y_min, y_max);
        return kTop + kHeight * std::log2(y_max / shown) / std::log2(y_max / y_min);
    }
};

std::string label(double x, double y, const char* anchor, const std::string& text,
                  const char* fill = "#808080") {
    return fmt::format("<text x=\"{:.0f}\" y=\"{:.0f}\" text-anchor=\"{}\" fill=\"{}\">{}</text>\n",
                       x, y, anchor, fill, text);
}

/// Draws the title, the grid and the numbers on the axes.
std::string axes(const Chart& chart, const std::string& title, const std::string& x_label,
                 double x_step) {
    std::string out = label(chart.left, 20, "start", title);
    for (double value = chart.y_min; value <= chart.y_max; value *= 2) {
        out += fmt::format("<path d=\"M{:.0f} {:.1f}h{:.0f}\" stroke=\"#808080\" "
                           "stroke-opacity=\".25\"/>\n",
                           chart.left, chart.y(value), chart.width);
        out += label(chart.left - 6, chart.y(value) + 4, "end",
                     value < 1 ? fmt::format("1/{:.0f}", 1 / value) : fmt::format("{:.0f}", value));
    }
    for (double value = 0; value <= chart.x_max; value += x_step)
        out += label(chart.x(value), kTop + kHeight + 18, "middle", fmt::format("{:.0f}", value));
    return out + label(chart.left + chart.width / 2, kTop + kHeight + 36, "middle", x_label);
}

/// Draws a curve and writes its name next to the point at `name_at`, `shift` pixels below it.
std::string curve(const Chart& chart, const std::vector<double>& values, double x_step,
                  const char* colour, const std::string& name, double name_at, double shift) {
    std::string path;
    for (std::size_t i = 0; i < values.size(); ++i) {
        const double x = static_cast<double>(i) * x_step;
        if (x > chart.x_max) break;
        path += fmt::format("{}{:.1f} {:.1f}", i == 0 ? "M" : "L", chart.x(x), chart.y(values[i]));
    }
    const auto value_there = values.at(static_cast<std::size_t>(name_at / x_step));
    return fmt::format("<path d=\"{}\" fill=\"none\" stroke=\"{}\" stroke-width=\"2\"/>\n", path,
                       colour) +
           label(chart.x(name_at) + 4, chart.y(value_there) + shift, "start", name, colour);
}

std::vector<double> medians(const std::vector<Run>& runs, std::vector<double> Run::* values,
                            std::size_t every) {
    std::vector<double> out;
    for (std::size_t i = 0; i < (runs.front().*values).size(); i += every)
        out.push_back(quantile(runs, 0.5, [&](const Run& run) { return (run.*values)[i]; }));
    return out;
}

/// The left chart.
std::string recovery() {
    const Chart chart{50, 300, 60, 1 / 16.0, 128};
    std::string out =
        axes(chart, "expected interval / target", "minutes after the disturbance", 10);
    out += fmt::format("<rect x=\"{:.0f}\" y=\"{:.1f}\" width=\"{:.0f}\" height=\"{:.1f}\" "
                       "fill=\"#808080\" fill-opacity=\".3\"/>\n",
                       chart.left, chart.y(1.15), chart.width, chart.y(0.85) - chart.y(1.15));
    const auto params = study_params(300, 12);
    const auto add = [&](Disturbance disturbance, const char* colour, const char* name, double at,
                         double shift) {
        const auto runs = run_all(scenario(disturbance), params, kRuns);
        out += curve(chart, medians(runs, &Run::intervals, 3), 0.5, colour, name, at, shift);
    };
    add(Disturbance::hash_rate_hundredth, "#b45cb5", "hash rate /100", 14, -6);
    add(Disturbance::hash_rate_tenth, "#d9722e", "/10", 10, -4);
    add(Disturbance::hash_rate_10_times, "#3b82c4", "x10", 2, 22);
    add(Disturbance::occasional_miner, "#2f9e6e", "occasional miner leaves", 26, -8);
    return out;
}

/// The right chart.
std::string quiet_day() {
    const Chart chart{420, 260, 24, 1 / 16.0, 2};
    std::string out = axes(chart, "relative difficulty, one transaction every 30 s", "hours", 6);
    for (const auto& [gap_max, colour] :
         {std::pair{12, "#d9722e"}, std::pair{2, "#3b82c4"}, std::pair{3, "#2f9e6e"}}) {
        const auto runs = run_all(scenario(Disturbance::transaction_every_30_s),
                                  study_params(300, gap_max), kRuns / 5);
        out += curve(chart, medians(runs, &Run::difficulties, 1), 1 / 6.0, colour,
                     fmt::format("gap_max {}", gap_max), 17, -8);
    }
    return out;
}

}  // namespace

std::string draw_charts() {
    return "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 700 340\" "
           "font-family=\"sans-serif\" font-size=\"12\">\n"
           "<title>How the difficulty reacts to disturbances</title>\n" +
           recovery() + quiet_day() + "</svg>\n";
}

}  // namespace bench
