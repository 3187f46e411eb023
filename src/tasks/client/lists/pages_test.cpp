// SPDX-License-Identifier: Apache-2.0
#include "client/lists/pages.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <semaphore>
#include <string>
#include <vector>

#include "client/client.hpp"
#include "client/errors.hpp"

namespace client {

using base::Json;
using testing::ElementsAre;

namespace {

struct ThreePages : testing::Test {
    std::vector<std::string> requested;
    std::counting_semaphore<> requests{0};
    const RequestPage request = [this](const std::string& after) {
        requested.push_back(after);
        auto page = Json::object({{"number", std::ssize(requested)}});
        if (requested.size() < 3) page.set("next", std::ssize(requested));
        requests.release();
        return page;
    };
};

}  // namespace

TEST_F(ThreePages, requests_the_next_one_while_a_page_is_in_use) {
    std::vector<std::int64_t> used;
    const auto use = [&](const Json& page) {
        if (used.empty()) requests.acquire();
        if (page.find("next") != nullptr) requests.acquire();
        used.push_back(number_of(page, "number"));
        return true;
    };
    for_each_page(request, use, true);
    EXPECT_THAT(used, ElementsAre(1, 2, 3));
    EXPECT_THAT(requested, ElementsAre("", "&after=1", "&after=2"));
}

TEST_F(ThreePages, requests_no_unwanted_page_unless_it_reads_ahead) {
    for_each_page(request, [](const Json&) { return false; }, false);
    EXPECT_THAT(requested, ElementsAre(""));
}

TEST_F(ThreePages, passes_on_the_refusal_of_a_later_page) {
    const auto refuse_second = [this](const std::string& after) {
        if (!after.empty()) throw RefusedError{"The role was taken."};
        return request(after);
    };
    EXPECT_THROW(
        for_each_page(refuse_second, [](const Json&) { return true; }, true), RefusedError);
}

}  // namespace client
