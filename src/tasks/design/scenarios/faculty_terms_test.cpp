// SPDX-License-Identifier: Apache-2.0
// Compares the credits and averages of the template `faculty` with a plain model.  The faculty
// begins with the version for protocol 3, and is upgraded after its first results.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "sim/random.hpp"
#include "templates/catalog.hpp"
#include "test_node/test_node.hpp"

namespace design {

namespace {

constexpr int kModelledStudents = 3;
constexpr std::array kUsualCredits{3, 5, 9};  // of each course
constexpr int kPassingTenths = 40;

struct ModelledAttempt {
    int credits;
    int term;  // in which its seat was taken
    int tenths = 0;
    bool is_annulled = false;
    int revision = 1;
};

std::string write_hundredths(int dividend, int divisor) {
    if (divisor == 0) return {};
    const int rounded = (dividend * 20 + divisor) / (2 * divisor);
    return fmt::format("{}.{:02}", rounded / 100, rounded % 100);
}

class ModelledFaculty {
  public:
    explicit ModelledFaculty(std::uint64_t seed) : random_{seed} {
        for (int i = 0; i < kModelledStudents; ++i)
            submit(fmt::format(R"("action":"register_student","student":{{"id":"{}","name":"N",)"
                               R"("department":"D"}})",
                               i));
        for (const int credits : kUsualCredits) {
            submit(fmt::format(R"("action":"create_course","record":{{"id":"{}","name":"N",)"
                               R"("department":"D","credits":{}}})",
                               offered_.size(), credits));
            offered_.push_back(credits);
        }
    }

    void upgrade() const {
        node_.user("founder").change_register("faculty", {{{}, UpgradeTemplate{}}});
    }

    void begin_term() {
        submit(fmt::format(R"("action":"begin_term","name":"Term {}")", ++term_));
        for (std::size_t course = 0; course < offered_.size(); ++course) {
            offered_[course] = draw(0, 12);
            submit(fmt::format(R"("action":"offer_course","course":"{}","credits":{})", course,
                               offered_[course]));
        }
    }

    /// Adds a graded attempt, annuls one, or takes an annulment back.
    void take_step() {
        const Enrolment who{draw(0, 2), draw(0, kModelledStudents - 1)};
        const int count = static_cast<int>(attempts_[who].size());
        if (count == 0 || (count < 3 && draw(0, 1) == 0)) return add_attempt(who);
        const int number = draw(1, count);
        auto& attempt = attempts_[who].at(static_cast<std::size_t>(number - 1));
        if (attempt.is_annulled && term_ == 0) return;
        attempt.is_annulled = !attempt.is_annulled;
        update(who, number, attempt.is_annulled ? R"("state":"annulled")" : R"("state":"final")");
    }

    void compare() const {
        const auto exported = node_.user("alice").export_table(
            "students", {"id", "credits", "average", "weighted_average"});
        for (int student = 0; student < kModelledStudents; ++student)
            EXPECT_THAT(exported, testing::HasSubstr('\n' + expect_line(student) + '\n'));
    }

  private:
    using Enrolment = std::pair<int, int>;  // a course and a student

    int draw(int from, int to) { return static_cast<int>(random_.between(from, to)); }

    void submit(const std::string& members) const {
        node_.user("alice").submit("[{" + members + "}]");
    }

    void update(Enrolment who, int number, const std::string& members) {
        submit(fmt::format(R"("action":"update_result","reason":"R","revision":{},)"
                           R"("record":{{"course":"{}","student":"{}","attempt":{},{}}})",
                           attempts_[who].at(static_cast<std::size_t>(number - 1)).revision++,
                           who.first, who.second, number, members));
    }

    /// A student can take a course again in a later term.  A resit keeps the credits.
    void add_attempt(Enrolment who) {
        auto& attempts = attempts_[who];
        if (attempts.empty() || (attempts.back().term < term_ && draw(0, 1) == 0)) {
            submit(fmt::format(R"("action":"enrol_student","course":"{}","student":"{}")",
                               who.first, who.second));
            attempts.push_back({offered_.at(static_cast<std::size_t>(who.first)), term_});
        } else {
            submit(fmt::format(R"("action":"allow_resit","result":"[\"{}\",\"{}\",{}]")", who.first,
                               who.second, attempts.size()));
            attempts.push_back({attempts.back().credits, attempts.back().term});
        }
        const int tenths = attempts.back().tenths = 10 * draw(1, 5);
        update(who, static_cast<int>(attempts.size()),
               fmt::format(R"("state":"final","grade":"{}.0")", tenths / 10));
    }

    [[nodiscard]] std::string expect_line(int student) const {
        int courses = 0;
        int credits = 0;
        int grades = 0;
        int weighted = 0;
        for (const auto& [who, attempts] : attempts_) {
            const ModelledAttempt* best = nullptr;
            for (const auto& one : attempts)
                if (!one.is_annulled && one.tenths <= kPassingTenths &&
                    (best == nullptr || one.tenths < best->tenths ||
                     (one.tenths == best->tenths && one.credits > best->credits)))
                    best = &one;
            if (who.second != student || best == nullptr) continue;
            ++courses;
            credits += best->credits;
            grades += best->tenths;
            weighted += best->tenths * best->credits;
        }
        return fmt::format("{},{},{},{}", student, credits, write_hundredths(grades, courses),
                           write_hundredths(weighted, credits));
    }

    test_node::TestNode node_{{templates::find_built_in("faculty")->upgrades.front().earlier_source,
                               {{"alice", {"registrar", "reads_results", "reads_students"}}}}};
    sim::Random random_;
    int term_ = 0;
    std::vector<int> offered_;  // the credits of each course in this term
    std::map<Enrolment, std::vector<ModelledAttempt>> attempts_;
};

TEST(FacultyTerms, give_the_credits_and_averages_of_the_best_attempts) {
    ModelledFaculty faculty{1};
    for (int step = 0; step < 8; ++step) faculty.take_step();
    faculty.upgrade();
    faculty.compare();
    for (int step = 0; step < 48; ++step) {
        if (step % 12 == 0) faculty.begin_term();
        faculty.take_step();
        if (step % 4 == 3) faculty.compare();
    }
}

}  // namespace

}  // namespace design
