// SPDX-License-Identifier: Apache-2.0
// tests/vectors has the other rules.  These limits need too many bytes for a vector.
#include "ledger/contracts/part_registration.hpp"

#include <gmock/gmock.h>

#include "ledger/contracts/part_uploads.hpp"
#include "ledger/organisations/consortium_fixture.hpp"

namespace ledger {

namespace {

/// Applies the actions without blocks.
class LargeParts : public Consortium {
  protected:
    LargeParts() : Consortium{4} {}

    std::string store(const Json& part) {
        EXPECT_TRUE(store_uploaded_part(part, context, changes).has_value());
        return contract::identify_part(part);
    }
    std::string store_function(int number, std::size_t bytes) {
        auto function = writer("f" + std::to_string(number), 1);
        for (const char* member : {"iat", "source", "version"}) function.erase(member);
        function.find_mutable("params")->set("title", std::string(bytes, 'x'));
        return store(function);
    }
    /// Each description part has `bytes` of text, and 400 of the functions.
    std::string register_with(int parts, std::size_t bytes, const std::vector<std::string>& ids) {
        Json::Array part_ids;
        for (std::size_t next = 0; std::ssize(part_ids) < parts;) {
            auto functions = Json::object();
            for (const auto end = std::min(next + 400, ids.size()); next < end; ++next)
                functions.set("f" + std::to_string(next), ids[next]);
            const auto text = std::to_string(part_ids.size()) + std::string(bytes, 'x');
            part_ids.emplace_back(store(Json::object({{"collections", Json::object()},
                                                      {"description", Json::object({{"a", text}})},
                                                      {"functions", functions},
                                                      {"name", "office"}})));
        }
        const auto payload =
            Json::object({{"name", "office"},
                          {"parts", part_ids},
                          {"source", base::hex(base::sha256(""))},
                          {"source_parts", Json::Array(1, store(Json::object({{"source", ""}})))},
                          {"version", 1}});
        Overlay attempt{&changes};
        ContractChange change{"office", context, attempt};
        const auto done = register_parts({payload, context.sender, ""}, change, context, attempt);
        return done ? "" : done.error().detail;
    }

    const Params params = {};
    const State before = state();
    TxContext context{.network = net.network(),
                      .height = {9},
                      .time = {testnet::kStart},
                      .params = params,
                      .before = before,
                      .sender = id("founder")};
    Overlay changes{&before};
};

}  // namespace

TEST_F(LargeParts, have_at_most_4_mib_of_descriptions) {
    const std::vector ids{store_function(0, 0)};
    EXPECT_EQ(register_with(100, 41'800, ids), "");
    EXPECT_THAT(register_with(101, 41'800, ids), testing::HasSubstr("4 MiB"));
}

TEST_F(LargeParts, have_at_most_1024_functions) {
    std::vector<std::string> ids;
    while (ids.size() < 1'024) ids.push_back(store_function(static_cast<int>(ids.size()), 0));
    EXPECT_EQ(register_with(3, 0, ids), "");
    ids.push_back(store_function(1'024, 0));
    EXPECT_THAT(register_with(3, 0, ids), testing::HasSubstr("1,024 functions"));
}

TEST_F(LargeParts, are_registered_with_at_most_16_mib) {
    std::vector<std::string> ids;
    while (ids.size() < 360) ids.push_back(store_function(static_cast<int>(ids.size()), 47'000));
    EXPECT_THAT(register_with(1, 0, ids), testing::HasSubstr("16 MiB"));
    ids.resize(340);
    EXPECT_EQ(register_with(1, 0, ids), "");
}

TEST_F(LargeParts, an_admin_uploads_at_most_64_mib) {
    const auto upload = [&](std::size_t number, std::size_t bytes) {
        const auto text = std::to_string(number) + std::string(bytes, 'x');
        return store_uploaded_part(Json::object({{"source", text}}), context, changes);
    };
    EXPECT_EQ(upload(0, contract::kPartBytesMax).fault(), Fault::bad_arguments);
    std::size_t count = 0;
    while (upload(count, 49'000)) ++count;
    EXPECT_EQ(upload(count, 49'000).fault(), Fault::uploads_full);
    EXPECT_GT(read_uploaded_totals(changes, base::text(context.sender)).bytes,
              kUploadedBytesMax - 50'000);
}

}  // namespace ledger
