// SPDX-License-Identifier: Apache-2.0
// unit_tests [OPTION…] [PATH…]: the unit tests of all modules in one program.  The options are
// those of GoogleTest.  With paths, it runs only the cases whose file has one of them in its path.
#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <string>
#include <string_view>
#include <vector>

namespace {

/// Returns a filter for GoogleTest, which is empty if no case matches.
std::string name_cases(const std::vector<std::string_view>& paths) {
    const auto& all = *testing::UnitTest::GetInstance();
    std::string filter;
    for (int i = 0; i < all.total_test_suite_count(); ++i) {
        const auto& suite = *all.GetTestSuite(i);
        for (int j = 0; j < suite.total_test_count(); ++j) {
            const auto& test = *suite.GetTestInfo(j);
            const std::string_view file = test.file();
            if (std::ranges::any_of(paths, [&](auto path) { return file.contains(path); }))
                filter += std::string{suite.name()} + '.' + test.name() + ':';
        }
    }
    return filter;
}

}  // namespace

int main(int argc, char** argv) {
    testing::InitGoogleTest(&argc, argv);
    if (argc > 1) {
        const auto filter = name_cases({argv + 1, argv + argc});
        if (filter.empty()) {
            std::cerr << "No file with unit tests has such a path.\n";
            return 2;
        }
        GTEST_FLAG_SET(filter, filter);
    }
    return RUN_ALL_TESTS();
}
