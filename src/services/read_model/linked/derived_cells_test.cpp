// SPDX-License-Identifier: Apache-2.0
#include "read_model/linked/derived_cells.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/records/private_values.hpp"
#include "base/loose_json.hpp"
#include "chain/test_network.hpp"
#include "contract/disclosure.hpp"
#include "lang/compiler.hpp"
#include "private_data/snapshot.hpp"
#include "read_model/reader.hpp"
#include "read_model/records_fixture.hpp"
#include "registers/parser/parser.hpp"

namespace read_model {

namespace {

constexpr const char* kDerivedFeesSource = R"(contract club version 1;
collection fees {
    key id: string(1..9);
    net: int;
    gross = net * 2;
    bonus?: private int;
    size_2?: int;
    size?: string replaced by size_2;
    derived total = gross + bonus + size_2;
    create, update;
})";

struct DerivedFees : testing::Test, RecordsFixture {
    DerivedFees() : RecordsFixture{"null"} {
        index.describe(1, registers::extract_table(club, "fees"));
        put("plain", R"({"gross":2,"net":1,"size":"5"})");
    }

    /// Begins a request.
    void open_cells() {
        index.write();
        cells.reset();
        linked.emplace(reader, query,
                       [this](const api::RecordQuery&) { return Collection{database, 1}; });
        cells.emplace(*linked, query, registers::parse_register(club)->formulas,
                      std::vector<std::string>{"total"});
    }
    /// Returns the total, or the cause of its mark.
    std::string show(const std::string& key) {
        const auto row = cells.value().describe(key);
        const auto& total = base::loose::member_or_null(row, "total");
        return total.integer() != nullptr ? base::write_json(total)
                                          : base::loose::text_or_empty(total, "missing");
    }

    base::Json club =
        lang::contract_payload(lang::compile(kDerivedFeesSource).value(), kDerivedFeesSource, {});
    chain::TestNetwork net;
    chain::ValidBlockPtr tip = net.chain->tip();
    PrivateIndex private_index;
    Reader reader{database, *tip, tip->height(), private_index};
    api::RecordQuery query{.collection = "fees", .today = 0};
    std::optional<LinkedTables> linked;
    std::optional<DerivedCells> cells;
};

TEST_F(DerivedFees, have_a_mark_if_an_input_is_outdated_or_not_converted) {
    put("old", R"({"gross":3,"net":1})");
    database.run("INSERT INTO outdated VALUES (?)", {ids.at("old")});
    put("vague", R"({"gross":2,"net":1,"size":"about 5"})");
    open_cells();
    EXPECT_EQ(show("plain"), "7");
    EXPECT_EQ(show("old"), "outdated");
    EXPECT_EQ(show("vague"), "not_converted");
}

TEST_F(DerivedFees, tell_only_a_reader_that_an_input_was_not_delivered) {
    const auto digest = contract::make_disclosure(std::string(16, 's'), 4).digest;
    put("unsent",
        base::write_json(base::Json::object({{"bonus", contract::sealed_value(digest)}})));
    open_cells();
    EXPECT_EQ(show("unsent"), "withheld");
    engine::View view;
    view.tip = tip;
    view.private_values = std::make_shared<private_data::Snapshot>();
    const api::PrivateReader values{view, {}, "fees"};
    query.find_reader = [&](const std::string&) { return &values; };
    open_cells();
    EXPECT_EQ(show("unsent"), "not_delivered");
}

TEST_F(DerivedFees, give_no_partial_result_beyond_the_limit_of_a_request) {
    open_cells();
    EXPECT_EQ(show("plain"), "7");
    const auto spare = linked.value().budget().left;
    for (const int excess : {0, 1}) {
        open_cells();
        linked.value().budget().spend(spare + excess);
        EXPECT_EQ(show("plain"), excess == 0 ? "7" : "too_many");
    }
    const auto record = ids.at("plain");
    EXPECT_THROW(cells.value().compute_column("total", RecordIds{record}), TooManyCells);
    EXPECT_THROW(cells.value().test(record, {{"total", "total", {}}}), TooManyCells);
}

}  // namespace

}  // namespace read_model
