// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/enrolment_counts.hpp"

#include <cstdint>
#include <map>
#include <string>

#include "client/client.hpp"
#include "client/lists/pages.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct EnrolmentCount {
    std::int64_t stored = 0;
    std::int64_t actual = 0;
};

/// `use` gets each row that the collection had after the block at this height.
void for_each_row_at(const Node& node, const std::string& collection, std::int64_t height,
                     const auto& use) {
    const auto path = "/v1/records/" + collection + "?limit=1000&at=" + std::to_string(height);
    for_each_page([&](const std::string& after) {
        auto page = node.get(path + after);
        for (const Json& row : list_of(page, "records")) use(row);
        return page;
    });
}

/// Reads all records at one height, because clerks may go on working.
std::map<std::string, EnrolmentCount> count_enrolments(const Node& node) {
    const auto height = number_of(node.get("/v1/status"), "height");
    std::map<std::string, EnrolmentCount> counts;  // by student
    std::map<std::string, std::string> courses;    // by the key of the enrolment
    for_each_row_at(node, "enrolment_counts", height, [&](const Json& row) {
        counts[text_of(row, "key")].stored = number_of(row, "value");
    });
    for_each_row_at(node, "enrolments", height, [&](const Json& row) {
        const auto& enrolment = member_of(row, "value");
        courses[text_of(row, "key")] = text_of(enrolment, "course");
        ++counts[text_of(enrolment, "student")].actual;
    });
    // Version 1 could put a grade under the key of another pair, so that it has no enrolment.
    for_each_row_at(node, "grades", height, [&](const Json& row) {
        const auto& grade = member_of(row, "value");
        const bool is_erased = member_of(grade, "grade") == Json{Json::Array{}};
        if (!is_erased && courses[text_of(row, "key")] != text_of(grade, "course"))
            ++counts[text_of(grade, "student")].actual;
    });
    return counts;
}

}  // namespace

bool needs_enrolment_counts(const Json& payload) {
    return text_of(payload, "name") == "register_student";
}

std::vector<Json> list_count_corrections(const Node& node) {
    const auto function = node.find("/v1/state/functions/correct_enrolment_count");
    if (!function || function->find("retired") != nullptr) return {};
    std::vector<Json> actions;
    for (const auto& [student, count] : count_enrolments(node))
        if (count.stored != count.actual)
            actions.push_back(Json::object({{"action", "correct_enrolment_count"},
                                            {"student", student},
                                            {"old_count", count.stored},
                                            {"new_count", count.actual}}));
    return actions;
}

}  // namespace programs
