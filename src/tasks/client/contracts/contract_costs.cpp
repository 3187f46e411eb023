// SPDX-License-Identifier: Apache-2.0
#include "client/contracts/contract_costs.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <map>

#include "client/contract_source.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "text/input_limits.hpp"
#include "text/saved_text.hpp"
#include "workbench/coverage.hpp"
#include "workbench/testing.hpp"

namespace client {

namespace {

struct Cost {
    std::int64_t gas = 0;
    std::int64_t instructions = 0;
    bool operator==(const Cost&) const = default;
};

/// Removes a number and the spaces before it from the line.  Returns false if there is none.
bool read_cost_number(std::string_view& line, std::int64_t& number) {
    line.remove_prefix(std::min(line.find_first_not_of(' '), line.size()));
    const auto read = std::from_chars(line.data(), line.data() + line.size(), number);
    if (read.ec != std::errc{}) return false;
    line.remove_prefix(static_cast<std::size_t>(read.ptr - line.data()));
    return line.starts_with(' ');
}

std::map<std::string, Cost> read_costs(const std::string& file) {
    if (!std::filesystem::exists(file))
        throw RefusedError{file + " does not exist. Create it with --write."};
    const auto text = text::decode_saved_text(read_bytes(file, text::kCostsLimit));
    std::map<std::string, Cost> costs;
    int number = 0;
    for (std::string_view rest = text; !rest.empty();) {
        auto line = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(std::min(line.size() + 1, rest.size()));
        ++number;
        line = text::trim_blanks(line);
        if (line.empty() || line.starts_with('#')) continue;
        Cost cost;
        const bool valid =
            read_cost_number(line, cost.gas) && read_cost_number(line, cost.instructions);
        const auto name = line.substr(std::min(line.find_first_not_of(' '), line.size()));
        if (!valid || name.empty())
            throw RefusedError{
                fmt::format("{}:{}: this line is not GAS INSTRUCTIONS CALL", file, number)};
        if (!costs.emplace(name, cost).second)
            throw RefusedError{fmt::format("{}:{}: this call is listed twice", file, number)};
    }
    return costs;
}

std::string describe_cost_change(const char* unit, std::int64_t before, std::int64_t now) {
    if (before == now) return fmt::format("{} {}", unit, now);
    return fmt::format("{} {} -> {} ({:+})", unit, before, now, now - before);
}

}  // namespace

std::string costs_file(const std::string& source) {
    return std::filesystem::path{source}.replace_extension(".gas").string();
}

std::vector<workbench::CallCost> measure_calls(const Source& source) {
    const auto tests = workbench::run_tests(source.contract);
    for (const auto& test : tests)
        if (test.failure)
            throw RefusedError{"The test \"" + test.name +
                               "\" fails. See `jotchain contract test " + source.file + "`."};
    return workbench::measure(source.contract, tests);
}

void write_costs(const Source& source, const std::vector<workbench::CallCost>& calls) {
    const auto file = costs_file(source.file);
    std::string text =
        fmt::format("# gas, instructions, call; written by: jotchain contract gas {} "
                    "--write\n",
                    std::filesystem::path{source.file}.filename().string());
    for (const auto& call : calls)
        text += fmt::format("{:>7} {:>6}  {}\n", call.gas, call.instructions, call.name);
    write_text(file, text);
}

void check_costs(const Source& source, const std::vector<workbench::CallCost>& calls) {
    const auto file = costs_file(source.file);
    auto costs = read_costs(file);
    std::string differences;
    std::size_t count = 0;
    const auto add = [&](const std::string& call, const std::string& change) {
        ++count;
        differences += '\n' + call + ": " + change;
    };
    for (const auto& call : calls) {
        const auto before = costs.extract(call.name);
        const Cost now{call.gas, call.instructions};
        if (!before)
            add(call.name,
                fmt::format("new call: gas {}, instructions {}", now.gas, now.instructions));
        else if (before.mapped() != now)
            add(call.name, describe_cost_change("gas", before.mapped().gas, now.gas) + ", " +
                               describe_cost_change("instructions", before.mapped().instructions,
                                                    now.instructions));
    }
    for (const auto& [name, cost] : costs)
        add(name,
            fmt::format("no longer called: gas {}, instructions {}", cost.gas, cost.instructions));
    if (count > 0)
        throw RefusedError{
            fmt::format("{} call{} differ{} from {}. To accept the new costs, run the "
                        "command with --write.{}",
                        count, count == 1 ? "" : "s", count == 1 ? "s" : "", file, differences)};
}

}  // namespace client
