// SPDX-License-Identifier: Apache-2.0
#include "test_node/usual_register.hpp"

#include <fmt/core.h>

namespace test_node {

std::string make_people_csv(int rows) {
    std::string text =
        "id,section,name,born,fee,street,postcode,town,email,phone,joined,locker,tariff,remarks\n";
    for (int row = 1; row <= rows; ++row)
        text += fmt::format("P{0:04},{1},Person {0},1980-05-17,{0}.50,Quay {0},24103,Kiel,"
                            "p{0}@example.org,0431 {0},2020-01-31,{0},full,Has a key\n",
                            row, row % 2 == 1 ? "rowing" : "sailing");
    return text;
}

}  // namespace test_node
