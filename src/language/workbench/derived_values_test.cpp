// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "workbench/source_fixture.hpp"

namespace workbench {

TEST(DerivedValues, can_be_expected_in_a_test) {
    const auto contract = compile_contract_source(R"(
collection bills {
    key id: int; fee: private decimal(2); due?: private date; create;
    derived open = fee - sum(payments.amount by bill);
    derived late = due < today;
    derived each = fee / count(payments by bill);
}
collection payments { key id: int; bill: ref bills; amount: private int; create; }
test "passes" {
    create_bill({ id: 1, fee: 10.50 }) by "ann";
    create_payment({ id: 1, bill: "1", amount: 4 }) by "ann";
    expect bills[1].open == 6.50;
    expect exists(bills[1].open) && !exists(bills[1].late);
}
test "fails" {
    create_bill({ id: 1, fee: 10.50 }) by "ann";
    expect bills[1].each == 0;
})");
    const auto results = run_tests(contract);
    EXPECT_FALSE(results.at(0).failure) << results[0].failure->message;
    EXPECT_EQ(results.at(1).failure.value().message,
              R"(bills["1"].each has no result: division_by_zero)");
}

}  // namespace workbench
