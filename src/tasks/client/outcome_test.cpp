// SPDX-License-Identifier: Apache-2.0
#include "client/outcome.hpp"

#include <gtest/gtest.h>

#include <map>
#include <string>

#include "client/client.hpp"
#include "tests/source_tree.hpp"

namespace client {

TEST(Outcome, is_that_of_the_cases_which_the_libraries_share) {
    const std::map<std::string, Outcome> names{
        {"waiting", Outcome::waiting}, {"saved", Outcome::saved},     {"final", Outcome::final},
        {"refused", Outcome::refused}, {"dropped", Outcome::dropped}, {"lost", Outcome::lost}};
    const auto cases = base::parse_json(source_tree::read("tests/contracts/outcomes.json")).value();
    for (const auto& one : *cases.array())
        EXPECT_EQ(decide_outcome(member_of(one, "transaction")), names.at(text_of(one, "outcome")))
            << text_of(one, "case");
}

}  // namespace client
