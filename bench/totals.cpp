// SPDX-License-Identifier: Apache-2.0
// Compares grouped totals of 100,000 records, or of as many as the argument says, with the same
// query in SQLite.  The target is a ratio of at most 2 to the plain table.
//
// SQLite has two sources.  `plain` is a table in a file of its own, with a typed column for each
// member and cents as integers.  `current` is the view of read_model.db, whose values are JSON.
// As in a node, each query opens its file.  No time includes HTTP.
//
// It also measures what the table of the web application reads: windows of 100 rows at any offset,
// and the keys of all matches.
#include <fmt/core.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "base/assert.hpp"
#include "contract/formats.hpp"
#include "read_model/pages.hpp"
#include "read_model/schema.hpp"
#include "read_model/totals.hpp"
#include "read_model/writer.hpp"

namespace {

using namespace read_model;
using Filters = registers::Conditions;

constexpr std::size_t kRounds = 7;
constexpr double kRatioMax = 2;

constexpr const char* kDescription = R"({"singular":"fee","schema":{"type":"object","properties":{
    "id":{"type":"string"},"kind":{"type":"string"},"person":{"type":"string","format":"ref:people"},
    "day":{"type":"string","format":"date"},"fee":{"type":"string","format":"decimal:2"},
    "hours":{"type":"integer"},"note":{"type":"string"},"revision":{"type":"integer"}}}})";

/// Gives the columns of the plain table, from the records of the read model.
constexpr const char* kJsonFees =
    "CREATE TEMP VIEW fees AS SELECT value ->> 'kind' AS kind, value ->> 'person' AS person, value "
    "->> 'day' AS day, CAST(replace(value ->> 'fee', '.', '') AS INTEGER) AS fee, value ->> "
    "'hours' "
    "AS hours FROM current WHERE collection = 'fees'";

/// No member follows the order of the keys, or that of another member.
constexpr const char* kRows =
    "CREATE TEMP TABLE made AS WITH n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n LIMIT ?) "
    "SELECT "
    "i, printf('F%07d', i) AS id, 'kind ' || (i * 7919 % 10007 % 8) AS kind, printf('P%04d', i * "
    "6007 % 10009 % 500) AS person, date((20000 + i * 4001 % 10037 % 1096) * 86400, 'unixepoch') "
    "AS "
    "day, i * 9973 % 100003 AS fee, i * 211 % 10039 % 40 AS hours, 'Paid at the desk' AS note FROM "
    "n";

struct Files {
    std::string model;
    std::string plain;
};

void fill(const Files& files, std::int64_t size) {
    Database plain{files.plain, Database::Mode::write};
    plain.run(kRows, {size});
    plain.execute("CREATE TABLE fees (id TEXT PRIMARY KEY, kind TEXT, person TEXT, day TEXT, fee "
                  "INTEGER, hours INTEGER, note TEXT);"
                  "INSERT INTO fees SELECT id, kind, person, day, fee, hours, note FROM made");
    {
        const Writer creates_the_tables{files.model};
    }
    Database database{files.model, Database::Mode::write};
    database.execute("PRAGMA synchronous = OFF; PRAGMA cache_size = -262144; BEGIN");
    database.run(kRows, {size});
    database.run("INSERT INTO collections (id, name, count) VALUES (1, 'fees', ?)", {size});
    RecordIndex index{database};
    index.describe(1, base::parse_json(kDescription).value());
    database.run("INSERT INTO records SELECT ? + i, 1, id FROM made", {kRecordsPerCollection});
    database.run("INSERT INTO stored_versions (id, record, position, actions, value) SELECT NULL, "
                 "? + i, 0, NULL, json_object('day', day, 'fee', "
                 "printf('%d.%02d', fee / 100, fee % 100), 'hours', hours, 'id', id, 'kind', kind, "
                 "'note', note, 'person', person, 'revision', 1) FROM made",
                 {kRecordsPerCollection});
    database.run("INSERT INTO sort_keys SELECT (SELECT id FROM members WHERE name = ''), "
                 "CAST(key AS BLOB), id, NULL FROM records");
    for (const char* member : {kCollatedKey, "kind", "person", "day", "fee", "hours"})
        index.add_sorting(1, {member});
    database.execute("COMMIT; PRAGMA wal_checkpoint(TRUNCATE)");
}

/// Returns milliseconds of the processor, so that other programs change the result less.
double time_query(const std::string& path, const std::function<void(Database&)>& query) {
    const auto start = std::clock();
    Database database{path, Database::Mode::read};
    database.run("BEGIN");
    query(database);
    return 1e3 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
}

double find_median(std::vector<double> times) {
    std::ranges::sort(times);
    return times[times.size() / 2];
}

struct TotalsCase {
    const char* group;
    const char* group_in_sql;
    std::vector<std::string> of;  // the first is `fee`
    Filters filters = {};
    const char* filter_in_sql = "true";
};

/// The count and the sum of the fees of each group, in any order.
using Answer = std::vector<std::pair<std::int64_t, std::int64_t>>;

Answer ask_node(Database& database, const TotalsCase& one) {
    const api::TotalsQuery query{api::RecordQuery{.collection = "fees", .filters = one.filters},
                                 api::Grouping::parse(one.group), one.of};
    const auto totals = read_totals({database, 1}, query, [] {}).value();
    Answer answer;
    for (const auto& group : totals.groups)
        answer.emplace_back(group.count,
                            contract::parse_decimal(*group.members[0].sum.string(), 2).value());
    return answer;
}

Answer ask_sqlite(Database& database, const TotalsCase& one) {
    std::string columns;
    for (const auto& member : one.of)
        columns += fmt::format(", sum({0}), count({0}), avg({0}), min({0}), max({0})", member);
    const auto sql = fmt::format("SELECT count(*){0}, {1} FROM fees WHERE {2} GROUP BY {1}",
                                 columns, one.group_in_sql, one.filter_in_sql);
    Answer answer;
    for (auto row = database.query(sql.c_str()); row.next();)  // the connection is used only once
        answer.emplace_back(row.integer(0), row.integer(1));
    return answer;
}

/// The three answer in turn.  Prints the medians, and returns the ratio to the plain table.
double compare(const Files& files, const TotalsCase& one) {
    std::array<std::vector<double>, 3> times;
    std::array<Answer, 3> answers;
    for (std::size_t round = 0; round < kRounds; ++round) {
        times[0].push_back(
            time_query(files.model, [&](Database& file) { answers[0] = ask_node(file, one); }));
        times[1].push_back(
            time_query(files.plain, [&](Database& file) { answers[1] = ask_sqlite(file, one); }));
        times[2].push_back(time_query(files.model, [&](Database& file) {
            file.execute(kJsonFees);
            answers[2] = ask_sqlite(file, one);
        }));
    }
    JOT_ASSERT(std::ranges::is_permutation(answers[0], answers[1]) && answers[1] == answers[2]);
    const auto ratio = find_median(times[0]) / find_median(times[1]);
    fmt::print("{:10}{:8}{:9}  {:22}{:8.1f}{:8.1f}{:9.1f}{:7.2f}\n", one.group, answers[0].size(),
               one.of.size(), one.filter_in_sql, find_median(times[0]), find_median(times[1]),
               find_median(times[2]), ratio);
    return ratio;
}

/// Prints the median times of windows at the start, in the middle and at the end, and of all keys.
void measure_windows(const Files& files, const char* sort, const char* name,
                     const Filters& filters) {
    api::RecordQuery query{.collection = "fees", .filters = filters, .sort = sort, .limit = 100};
    const auto measure = [&](const std::function<void(Database&)>& read) {
        std::vector<double> times(kRounds);
        for (auto& time : times) time = time_query(files.model, read);
        return find_median(times);
    };
    std::int64_t total = 0;
    const auto keys =
        measure([&](Database& file) { total = read_keys({file, 1}, query).value().total.value(); });
    fmt::print("{:10}{:22}", *sort == '\0' ? "(none)" : sort, name);
    for (const auto offset : {std::int64_t{0}, total / 2, total - query.limit}) {
        query.offset = offset;
        fmt::print("{:8.1f}", measure([&](Database& file) {
                       JOT_ASSERT(std::ssize(read_page({file, 1}, query).value().rows) ==
                                  query.limit);
                   }));
    }
    fmt::print("{:10.1f}\n", keys);
}

}  // namespace

int main(int count, char** arguments) {
    const auto size = count > 1 ? std::stoll(arguments[1]) : 100'000;
    const auto folder =
        std::filesystem::temp_directory_path() / fmt::format("jotchain-totals-{}", getpid());
    std::filesystem::create_directory(folder);
    const Files files{folder / "read_model.db", folder / "plain.db"};
    fill(files, size);
    const Filters recent{{"day", registers::Operator::ge, "2026-04-01"}};  // about half
    fmt::print("{} records, in ms\n{:10}{:>8}{:>9}  {:22}{:>8}{:>8}{:>9}{:>7}\n", size, "group",
               "groups", "members", "filter", "node", "plain", "current", "ratio");
    double worst = 0;
    for (const auto& one :
         {TotalsCase{"kind", "kind", {"fee"}}, TotalsCase{"person", "person", {"fee"}},
          TotalsCase{"month:day", "substr(day, 1, 7)", {"fee"}},
          TotalsCase{"kind", "kind", {"fee", "hours"}},
          TotalsCase{"kind", "kind", {"fee"}, recent, "day >= '2026-04-01'"}})
        worst = std::max(worst, compare(files, one));
    fmt::print("\n{:10}{:22}{:>8}{:>8}{:>8}{:>10}\n", "order", "filter", "first", "middle", "last",
               "all keys");
    for (const char* sort : {"", "key", "fee"}) {
        measure_windows(files, sort, "true", {});
        measure_windows(files, sort, "day >= '2026-04-01'", recent);
    }
    std::filesystem::remove_all(folder);
    fmt::print("The highest ratio is {:.2f}; the target is at most {}.\n", worst, kRatioMax);
    return worst <= kRatioMax ? 0 : 1;
}
