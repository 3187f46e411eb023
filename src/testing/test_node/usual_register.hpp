// SPDX-License-Identifier: Apache-2.0
// The register that most users have: one table with a dozen private columns and a history.
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace test_node {

inline constexpr const char* kUsualSource = R"(contract club version 1;

collection people keep history 10 years {
    key id: string(1..20);
    section: string("rowing", "sailing");
    name: private string(1..100);
    born?: private date;
    fee?: private decimal(2);
    street?: private string(1..100);
    postcode?: private string(1..10);
    town?: private string(1..100);
    email?: private string(1..100);
    phone?: private string(1..30);
    joined?: private date;
    locker?: private int(1..9999);
    tariff?: private string("full", "reduced");
    remarks?: private string(1..1000);
    create, update, delete by clerk;
    erase by officer;
}
)";

/// By default, this describes the usual register.
struct Register {
    std::string source = kUsualSource;
    /// The roles of each user, whose name is that of a key in tests/keys.  There is always also
    /// `founder`, who is the only admin, runs the node and may read all private values.
    std::map<std::string, std::set<std::string>> users = {
        {"alice", {"clerk", "reads_people"}}, {"bob", {"officer", "reads_people"}}, {"carol", {}}};
    /// The staff of each organisation, of whom the first is its manager.  The node belongs to the
    /// organisation of `founder`, who must be the first.
    std::map<std::string, std::vector<std::string>> organisations = {};
    std::int64_t protocol_version = 4;
};

/// Returns a CSV file with all columns of `people`.  Row 7 has the key P0007 and the name Person 7.
std::string make_people_csv(int rows);

}  // namespace test_node
