// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <map>
#include <string>

#include "lang/compiler.hpp"

namespace lang {

TEST(WholeQuotients, get_a_warning_where_decimals_are_expected) {
    for (const auto& [member, count] :
         std::map<std::string, std::size_t>{{"a: decimal(2) = round(km / 4, 2)", 1},
                                            {"a: decimal(2) = km / 4", 1},
                                            {"a = (km / 4 + 1) * 0.5", 1},
                                            {"a = km / 4", 0},
                                            {"a = round(km, 2) / 4", 0}}) {
        const auto compiled = compile(
            "contract c version 1; collection trips { key km: int; create; " + member + "; }");
        EXPECT_EQ(compiled.value().warnings.size(), count) << member;
    }
}

}  // namespace lang
