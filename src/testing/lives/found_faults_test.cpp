// SPDX-License-Identifier: Apache-2.0
// Faults that need a rare order of steps.  Seeds change, so each has a fixed story here.
#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "base/json.hpp"
#include "design/edit.hpp"
#include "lives/product.hpp"
#include "lives/readings.hpp"

namespace lives {

using base::Json;

TEST(FoundFaults, an_erased_cell_stays_missing_after_a_change_of_type) {
    Register declared;
    declared.columns.push_back({.id = "fee", .type = Type::integer, .is_private = true});
    const Product product{declared};
    const Act act{"alice", "alpha", "R1"};
    ASSERT_EQ(product.create(act, {{"fee", "9"}}), std::nullopt);
    ASSERT_EQ(product.call(act, "erase_item", Json::object({{"erased", Json::Array{"fee"}}})),
              std::nullopt);
    auto& fee = declared.column("fee");
    fee.type = Type::decimal;
    fee.name = product.begin_conversion(fee);
    product.edit(design::RemoveColumn{"fee"});
    ASSERT_EQ(product.update(act, {}), std::nullopt);
    EXPECT_TRUE(read_list(product, declared, 0).totals.at(fee.name).is_marked);
}

TEST(FoundFaults, an_erased_cell_of_a_required_column_needs_no_value_after_a_change_of_type) {
    Register declared;
    declared.columns.push_back(
        {.id = "fee", .type = Type::integer, .is_private = true, .is_required = true});
    declared.sign_offs.push_back({.name = "checked"});
    const Product product{declared};
    const Act act{"alice", "alpha", "R1"};
    ASSERT_EQ(product.create(act, {{"fee", "9"}}), std::nullopt);
    auto& fee = declared.column("fee");
    fee.type = Type::decimal;
    fee.name = product.begin_conversion(fee);
    EXPECT_EQ(product.update(act, {}), std::nullopt) << "it need not be converted yet";
    EXPECT_NE(product.create({"alice", "alpha", "R2"}, {}), std::nullopt);
    ASSERT_EQ(product.call(act, "erase_item", Json::object({{"erased", Json::Array{"fee"}}})),
              std::nullopt);
    EXPECT_EQ(product.update(act, {}), std::nullopt);
    product.edit(design::RemoveColumn{"fee"});
    EXPECT_EQ(product.update(act, {}), std::nullopt);
    EXPECT_EQ(product.sign(act, "sign", "checked"), std::nullopt);
    EXPECT_NE(product.create({"alice", "alpha", "R2"}, {}), std::nullopt);
}

TEST(FoundFaults, a_locked_record_stays_outdated_after_a_hand_over) {
    Register declared;
    declared.is_owned = true;
    declared.columns.push_back({.id = "amount", .type = Type::integer});
    declared.columns.push_back(
        {.id = "total", .type = Type::integer, .input = "amount", .factor = 2});
    declared.sign_offs.push_back({.name = "checked", .locks = true});
    const Product product{declared};
    const Act act{"alice", "alpha", "R1"};
    ASSERT_EQ(product.create(act, {{"amount", "9"}}), std::nullopt);
    ASSERT_EQ(product.sign(act, "sign", "checked"), std::nullopt);
    EXPECT_FALSE(read_list(product, declared, 0).totals.at("total").is_marked);
    product.store_formula("total", "amount * 3", false);
    ASSERT_EQ(product.call(act, "hand_over", Json::object({{"to", "beta"}})), std::nullopt);
    EXPECT_TRUE(read_list(product, declared, 0).totals.at("total").is_marked);
}

TEST(FoundFaults, a_signed_table_can_have_many_columns_that_name_readers) {
    Register declared;
    declared.is_owned = true;
    declared.readers = Readers::owner_and_buyer;
    declared.sign_offs.push_back({"checked", true, true});
    declared.columns.push_back({.id = "buyer", .type = Type::organisation, .is_required = true});
    for (int number = 1; number <= 18; ++number)
        declared.columns.push_back({.id = "text" + std::to_string(number), .is_private = true});
    const Product product{declared};
    const Act act{"alice", "alpha", "R1"};
    ASSERT_EQ(product.create(act, {{"buyer", "beta"}, {"text18", "9"}}), std::nullopt);
    EXPECT_NE(product.update(act, {{"buyer", "alpha"}}), std::nullopt);
    EXPECT_EQ(product.update(act, {{"buyer", "alpha"}, {"text18", "9"}}), std::nullopt);
}

}  // namespace lives
