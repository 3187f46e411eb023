// SPDX-License-Identifier: Apache-2.0
// unit_tests [OPTION…] [PATH…]: the unit tests of all modules in one program.  The options are
// those of GoogleTest.  With paths, it runs only the cases whose file has one of them in its path.
#include <gtest/gtest.h>

#include <iostream>
#include <string>
#include <string_view>

namespace {

/// Returns a filter for GoogleTest, which is empty if no case matches.
std::string name_cases(std::string_view path) {
    if (path.starts_with("./")) path.remove_prefix(2);
    const auto& all = *testing::UnitTest::GetInstance();
    std::string filter;
    for (int i = 0; i < all.total_test_suite_count(); ++i) {
        const auto& suite = *all.GetTestSuite(i);
        for (int j = 0; j < suite.total_test_count(); ++j)
            if (const auto& test = *suite.GetTestInfo(j);
                std::string_view{test.file()}.contains(path))
                filter += std::string{suite.name()} + '.' + test.name() + ':';
    }
    return filter;
}

}  // namespace

int main(int argc, char** argv) {
    testing::InitGoogleTest(&argc, argv);
    if (argc == 1) return RUN_ALL_TESTS();
    if (GTEST_FLAG_GET(filter) != "*") {
        std::cerr << "Give either paths or --gtest_filter.\n";
        return 2;
    }
    std::string filter;
    for (int i = 1; i < argc; ++i) {
        const auto cases = name_cases(argv[i]);
        if (cases.empty()) {
            std::cerr << "No case is in a file whose path contains " << argv[i] << ".\n";
            return 2;
        }
        filter += cases;
    }
    GTEST_FLAG_SET(filter, filter);
    return RUN_ALL_TESTS();
}
