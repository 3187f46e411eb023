// SPDX-License-Identifier: Apache-2.0
// Compares the first page of a range filter among 1,000,000 records with that among 100,000.  The
// target is a ratio of at most 2.
//
// As in a node, each query opens the file, and its page has the number of all matches.  The time
// does not include HTTP, which would bring the ratio closer to 1.  The records are written with
// SQL, without blocks and search words, and the code of the node makes their sort keys.
#include <fmt/core.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <filesystem>
#include <vector>

#include "base/assert.hpp"
#include "contract/formats.hpp"
#include "read_model/pages.hpp"
#include "read_model/schema.hpp"
#include "read_model/writer.hpp"

namespace {

using namespace read_model;

constexpr std::array<std::int64_t, 2> kSizes{100'000, 1'000'000};
constexpr std::int64_t kDays = 10'000;  // the dates are spread over these, without an order
constexpr std::size_t kRounds = 41;
constexpr double kRatioMax = 2;

constexpr const char* kDescription = R"({"singular":"calibration","schema":{"type":"object",
    "properties":{"id":{"type":"string"},"instrument":{"type":"string"},"state":{"type":"string"},
    "revision":{"type":"integer"},"valid_until":{"type":"string","format":"date"}}}})";

void fill(const std::string& path, std::int64_t size) {
    {
        const Writer creates_the_tables{path};
    }
    Database database{path, Database::Mode::write};
    database.execute("PRAGMA synchronous = OFF; PRAGMA cache_size = -262144; BEGIN");
    database.run("INSERT INTO collections (id, name, count) VALUES (1, 'calibrations', ?)", {size});
    RecordIndex index{database};
    index.describe(1, base::parse_json(kDescription).value());
    database.run("WITH n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n LIMIT ?) "
                 "INSERT INTO records SELECT ? + i, 1, printf('C%07d', i) FROM n",
                 {size, kRecordsPerCollection});
    database.run(
        "INSERT INTO stored_versions (id, record, position, actions, value) "
        R"(SELECT NULL, id, 0, NULL, printf('{"id":"%s",)"
        R"("instrument":"A%d","revision":1,"state":"issued","valid_until":"%s"}', key, id % 1000, )"
        "date(id * 7919 % ? * 86400, 'unixepoch')) FROM records NOT INDEXED",
        {kDays});
    database.run("INSERT INTO sort_keys SELECT (SELECT id FROM members WHERE name = ''), "
                 "CAST(key AS BLOB), id, NULL FROM records");
    index.add_sorting(1, {"valid_until"});
    database.execute("COMMIT; PRAGMA wal_checkpoint(TRUNCATE)");
}

/// Returns milliseconds of the processor, so that other programs change the result less.
double time_first_page(const std::string& path, std::int64_t size, std::int64_t matches,
                       const char* sort) {
    constexpr std::int64_t kFirstDay = 3'000;
    const auto date = [](std::int64_t day) { return contract::write_date(day).value(); };
    const api::RecordQuery query{
        .collection = "calibrations",
        .filters = {{"valid_until", registers::Operator::ge, date(kFirstDay)},
                    {"valid_until", registers::Operator::lt,
                     date(kFirstDay + (matches * kDays / size))}},
        .sort = sort};
    const auto start = std::clock();
    Database database{path, Database::Mode::read};
    database.run("BEGIN");
    const auto page = read_page({database, 1}, query).value();
    const auto took = std::clock() - start;
    JOT_ASSERT(page.total == matches && std::ssize(page.rows) == query.limit);
    return 1e3 * static_cast<double>(took) / CLOCKS_PER_SEC;
}

struct RangeCase {
    const char* name;
    std::array<std::int64_t, 2> matches;
};

/// The two files answer in turn.  Prints the medians, and returns their ratio.
double compare(const std::array<std::string, 2>& paths, const RangeCase& range, const char* sort) {
    std::array<std::vector<double>, 2> times;
    for (std::size_t round = 0; round < kRounds; ++round)
        for (const std::size_t i : {0U, 1U})
            times.at(i).push_back(
                time_first_page(paths.at(i), kSizes.at(i), range.matches.at(i), sort));
    for (auto& own : times) std::ranges::sort(own);
    const auto small = times[0][kRounds / 2];
    const auto large = times[1][kRounds / 2];
    fmt::print("{:14}{:14}{:12.2f}{:14.2f}{:8.2f}\n", range.name, *sort == '\0' ? "key" : sort,
               small, large, large / small);
    return large / small;
}

}  // namespace

int main() {
    const auto folder =
        std::filesystem::temp_directory_path() / fmt::format("jotchain-ranges-{}", getpid());
    std::filesystem::create_directory(folder);
    const std::array<std::string, 2> paths{folder / "small.db", folder / "large.db"};
    for (const std::size_t i : {0U, 1U}) fill(paths.at(i), kSizes.at(i));
    fmt::print("{:14}{:14}{:>12}{:>14}{:>8}\n", "matches", "order", "100,000, ms", "1,000,000, ms",
               "ratio");
    double worst = 0;
    for (const char* sort : {"valid_until", ""})
        for (const auto& range :
             {RangeCase{"500 records", {500, 500}}, RangeCase{"0.1 %", {100, 1'000}},
              RangeCase{"0.3 %", {300, 3'000}}, RangeCase{"0.7 %", {700, 7'000}},
              RangeCase{"1 %", {1'000, 10'000}}, RangeCase{"3 %", {3'000, 30'000}},
              RangeCase{"10 %", {10'000, 100'000}}, RangeCase{"50 %", {50'000, 500'000}}})
            worst = std::max(worst, compare(paths, range, sort));
    std::filesystem::remove_all(folder);
    fmt::print("The highest ratio is {:.2f}; the target is at most {}.\n", worst, kRatioMax);
    return worst <= kRatioMax ? 0 : 1;
}
