// SPDX-License-Identifier: Apache-2.0
#include "statements/check.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "sheets/sheet.hpp"
#include "statements/statement_fixture.hpp"

namespace statements {
namespace {

namespace loose = base::loose;
using base::Json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

constexpr std::int64_t kYear = 31'557'600;

Json json(const std::string& text) { return base::parse_json(text).value(); }

/// An entry.  In its texts, `<5>` becomes the digest of the private value 5.
struct Step {
    std::string key;
    std::string value = {};  // empty for a deletion and an erasure
    std::int64_t time = 100;
    std::string wallet = "ann";  // empty for a seed
    std::string reason = {};
    std::string erased = {};
    std::string eraser = {};  // the owner in the label of an erasure
    bool discloses = true;
    std::optional<bool> is_shown = {};  // default: if it is covered
};

class StatementTest : public testing::Test {
  protected:
    StatementTest() {
        for (const char* id : {"ann", "bob"})
            add("wallets", {id, std::string{R"({"name":"Dr. )"} + id + "\"}", 10, ""});
    }

    void declare(const std::string& declaration, std::int64_t time = 10,
                 const std::string& more = {}) {
        add("epochs", {"contract.shop",
                       R"({"collections":{"tools":)" + declaration + R"(},"height":)" +
                           std::to_string(time) + more + '}',
                       time});
    }

    static std::string seal(std::string text, std::string& disclosures) {
        for (auto at = text.find('<'); at != std::string::npos; at = text.find('<')) {
            const auto size = text.find('>', at) - at + 1;
            const auto made = contract::make_disclosure(std::string(16, 's'),
                                                        json(text.substr(at + 1, size - 2)));
            if (!disclosures.contains(made.text)) disclosures += '\t' + made.text;
            text.replace(at, size, base::write_json(contract::sealed_value(made.digest)));
        }
        return text;
    }

    void add(const Step& step) { add("tools", step); }

    void add(const std::string& trail, const Step& step) {
        std::string disclosures;
        auto label = Json::object({{"iat", step.time}});
        auto body = Json::object({{"height", step.time}, {"key", step.key}});
        if (trail == "wallets") label.set("key", step.key);
        if (!step.wallet.empty()) {
            auto action = Json::object({{"name", "write"}});
            if (!step.reason.empty()) action.set("reason", json(seal(step.reason, disclosures)));
            body.set("actions", Json::Array{action});
            body.set("transaction", std::to_string(draft.proven.heads.at(trail).count));
            body.set("wallet", step.wallet);
        }
        if (!step.erased.empty()) {
            label.set("erasure", true);
            for (const char* side : {"before", "after"}) label.set(side, step.eraser);
            body.set("erased", json(step.erased));
        } else if (const auto old = owners.extract(trail + step.key)) {
            label.set("before", old.mapped());
        }
        if (!step.value.empty()) {
            body.set("value", json(seal(step.value, disclosures)));
            label.set("after", owners[trail + step.key] =
                                   loose::text_or_empty(*body.find("value"), "owner"));
        }
        draft.add_line(
            trail,
            {base::write_json(label), base::write_json(body), step.discloses ? disclosures : ""},
            step.is_shown.value_or(step.time <= draft.subject.at.seconds));
    }

    [[nodiscard]] std::string report(const char* member) const {
        const auto whole = make_report(draft.verify(), [](const std::string&, Json&) {});
        return base::write_json(loose::part_or_null(whole, {"collections", "tools", member}));
    }

    static std::string explain(const Draft& changed) try {
        return changed.verify().collections.empty() ? "empty" : "verified";
    } catch (const std::runtime_error& error) {
        return error.what();
    }

    /// Returns the rows below the header, with `|` between the chosen columns.
    [[nodiscard]] std::vector<std::string> read(const std::string& name,
                                                const std::vector<std::size_t>& columns) const {
        const auto sheet = sheets::read_sheet(draft.write_workbook(), {.sheet = name}).value();
        std::vector<std::string> rows;
        for (std::size_t index = 1; index < sheet.rows.size(); ++index) {
            auto& row = rows.emplace_back();
            for (const auto column : columns) row.append(sheet.rows[index][column].shown) += '|';
            row.pop_back();
        }
        return rows;
    }

    void add_usual_history() {
        declare(R"({"schema":{"properties":{"n":{"type":"integer"}}}})");
        add({"a", R"({"n":1})", 10, ""});
        add({.key = "b", .value = R"({"n":<2>})", .reason = R"("new")"});
        add({"a", R"({"n":3})", 200, "bob"});
        add({"a", R"({"n":4})", 1'001});
    }

    Draft draft;
    std::map<std::string, std::string> owners;
};

TEST_F(StatementTest, shows_the_rows_of_the_day_and_the_changes_of_the_period) {
    draft.subject.from = {150};
    add_usual_history();
    EXPECT_EQ(report("rows"), R"({"a":{"n":3},"b":{"n":[{"disclosed":2}]}})");
    EXPECT_EQ(report("changes"), "1");
    EXPECT_THAT(read("tools", {0, 1}), ElementsAre("a|3", "b|2", "[Total]|5"));
    EXPECT_THAT(read("tools changes", {0, 1, 2, 3, 4, 7, 8}),
                ElementsAre("3|1970-01-01 00:03:20|a|Changed|Dr. bob|N: 1|N: 3"));
}

TEST_F(StatementTest, is_complete_only_before_the_block_and_not_before_trails_began) {
    EXPECT_EQ(draft.verify().find_complete().seconds, 1'000);
    draft.proven.time = {1'000};
    EXPECT_EQ(draft.verify().find_complete().seconds, 999);
    EXPECT_THAT(read("About this statement", {1}),
                testing::IsSupersetOf({HasSubstr("block "), HasSubstr("never had an entry")}));
    EXPECT_THAT(read("About this statement", {1}),
                testing::Each(testing::Not(HasSubstr("may be missing"))));
    draft.proven.time = {999};
    EXPECT_THAT(read("About this statement", {1}), testing::Contains(HasSubstr("may be missing")));
    draft.proven.begins = {1'001};
    EXPECT_THAT(explain(draft), HasSubstr("began only on 1970-01-01 00:16:41 UTC"));
}

TEST_F(StatementTest, refuses_each_change_of_a_trail) {
    add_usual_history();
    const auto text = draft.parts["trails/tools.txt"];
    const auto first = text.substr(0, text.find('\n') + 1);
    const auto explain_trail = [&](std::string lines) {
        auto changed = draft;
        changed.parts["trails/tools.txt"] = std::move(lines);
        return explain(changed);
    };
    EXPECT_THAT(explain_trail(text.substr(first.size())), HasSubstr("has 3 whole entries"));
    EXPECT_THAT(explain_trail(text + first), HasSubstr("entry 5 of the trail tools is one more"));
    EXPECT_THAT(explain_trail(text.substr(first.size()) + first), HasSubstr("changed or moved"));
    EXPECT_THAT(explain_trail(std::string(5 << 20, 'x')), HasSubstr("has more than 4 MiB"));
    EXPECT_THAT(explain_trail(Line::split(first.substr(0, first.size() - 1)).write(false) +
                              text.substr(first.size())),
                HasSubstr("entry 1 of the trail tools is withheld"));
    for (std::size_t at = 0; at < text.size(); ++at)
        EXPECT_NE(explain_trail(std::string{text}.replace(at, 1, "?")), "verified") << at;
}

TEST_F(StatementTest, refuses_a_rewritten_or_shortened_history) {
    add({"a", "1"});
    const auto old = draft.proven.heads.at("tools");
    add({"a", "2"});
    const auto explain_old = [&](const ledger::TrailHead& head) {
        draft.proven.old_heads = {{"tools", head, "the voucher"}};
        return explain(draft);
    };
    EXPECT_EQ(explain_old(old), "verified");
    EXPECT_EQ(explain_old(ledger::TrailHead::start("tools")), "verified");
    EXPECT_THAT(explain_old({2, old.link}), HasSubstr("has been rewritten"));
    EXPECT_THAT(explain_old({3, old.link}), HasSubstr("has 2 entries, but the voucher proves 3"));
}

TEST_F(StatementTest, refuses_parts_and_subjects_that_the_format_lacks) {
    const auto explain_part = [&](const std::string& name, std::string content) {
        auto changed = draft;
        changed.parts[name] = std::move(content);
        return explain(changed);
    };
    for (const char* name : {"trails/other.txt", "heads/17.jwt", "files/x", "statement.xlsx"})
        EXPECT_THAT(explain_part(name, ""), HasSubstr("does not belong"));
    EXPECT_THAT(explain_part(kSubjectPart, std::string(65'537, ' ')), HasSubstr("than 64 KiB"));
    EXPECT_THAT(explain_part(kSubjectPart, R"({"statement":3})"), HasSubstr("newer format"));
    const auto wrong =
        json(R"({"at":253402214400,"collections":["wallets"],"from":1001,"language":1,
        "owner":"","statement":0,"utc_offset":841,"workbook":"x"})");
    for (const auto& [member, value] : *wrong.members()) {
        auto subject = json(draft.subject.write());
        subject.set(member, value);
        EXPECT_THAT(explain_part(kSubjectPart, base::write_json(subject)),
                    HasSubstr("member " + member));
    }
}

TEST_F(StatementTest, needs_each_erasure_each_contract_and_each_author_whole) {
    const auto explain_more = [&](const std::string& trail, const Step& step) {
        const auto before = draft;
        add(trail, step);
        return explain(std::exchange(draft, before));
    };
    EXPECT_THAT(explain_more("tools", {.key = "a", .time = 5'000, .erased = R"(["n"])"}),
                HasSubstr("must show it"));
    EXPECT_THAT(explain_more("tools", {.key = "a", .value = "1", .time = 5'000, .is_shown = true}),
                HasSubstr("is shown, but"));
    EXPECT_THAT(explain_more("epochs", {.key = "contract.a", .value = "{}", .is_shown = false}),
                HasSubstr("must show it"));
    EXPECT_THAT(explain_more("wallets", {"ann", "{}", 5'000}), HasSubstr("only partly shown"));
    add("wallets", {.key = "eve", .value = "{}", .is_shown = false});
    EXPECT_EQ(explain(draft), "verified");
    for (const char* trail : {"tools", "epochs"})
        EXPECT_THAT(explain_more(trail, {"a", "{}", 100, "eve"}), HasSubstr("wallet is withheld"));
}

TEST_F(StatementTest, names_an_author_as_at_the_time_of_the_change) {
    add({"a", "1", 100});
    add("wallets", {"ann", R"({"name":"Ann Lee","organisation":"alpha"})", 150, "bob"});
    add({"a", "2", 200});
    EXPECT_THAT(read("tools changes", {4}), ElementsAre("Dr. ann", "Ann Lee (alpha)"));
    EXPECT_THAT(read("Changes of rights", {2, 4, 7}),
                ElementsAre("Ann Lee (alpha) [ann]|Dr. bob|name: Dr. ann"));
}

TEST_F(StatementTest, forgets_a_record_while_another_owner_has_it) {
    draft.subject.owner = "alpha";
    declare(R"({"owned":true})");
    add({"a", R"({"n":1,"owner":"alpha"})"});
    add({"a", R"({"n":1,"owner":"beta"})"});
    add({.key = "a", .value = R"({"n":2,"owner":"beta"})", .is_shown = false});
    add({"b", R"({"n":5})"});
    EXPECT_EQ(report("rows"), R"({"b":{"n":5}})");
    add({"a", R"({"n":2,"owner":"alpha"})"});
    EXPECT_THAT(
        read("tools changes", {3, 7}),
        ElementsAre("Created|", "Handed over|N: 1\nOwner: alpha", "Created|", "Taken over|"));
    add({"c", R"({"owner":"beta"})"});
    EXPECT_THAT(report("rows"), Not(HasSubstr("beta")));
    draft.subject.format = 1;
    EXPECT_THAT(explain(draft), HasSubstr("of another owner"));
}

TEST_F(StatementTest, withholds_nothing_by_owner_unless_the_collection_is_owned) {
    draft.subject.owner = "alpha";
    add({"a", R"({"owner":"bob"})"});
    EXPECT_EQ(report("rows"), R"({"a":{"owner":"bob"}})");
    add({.key = "b", .value = R"({"owner":"bob"})", .is_shown = false});
    EXPECT_THAT(explain(draft), HasSubstr("must show it"));
}

TEST_F(StatementTest, uses_the_description_of_the_day_but_keeps_old_changes) {
    declare("{}");
    add({"a", R"({"gone":1,"old":2})"});
    declare(R"({"defaults":{"place":"here"},"removed":["gone"],"was":{"new":["old"]}})", 500);
    declare(R"({"defaults":{"place":"there"}})", 1'500);
    EXPECT_EQ(report("rows"), R"({"a":{"new":2,"place":"here"}})");
    EXPECT_THAT(read("tools changes", {8}), ElementsAre("Gone: 1\nNew: 2"));
    EXPECT_THAT(read("Changes of contracts", {8}).back(),
                HasSubstr("collections.tools.defaults.place: here"));
}

TEST_F(StatementTest, adds_exactly_and_only_if_no_cell_is_missing) {
    declare(R"({"key":["id"],"schema":{"properties":{"id":{"type":"integer"},"n":{"type":"integer"},
        "revision":{"type":"integer"},"x":{"format":"decimal:2","type":"string"},"y":)" +
            base::write_json(contract::private_schema(json(R"({"format":"decimal:3"})"))) + "}}}");
    for (char key = 'a'; key < 'k'; ++key) add({{key}, R"({"x":"9999999999999999.99","y":[]})"});
    add({"k", R"({"n":<null>,"y":<"-0.005">})"});
    EXPECT_EQ(report("totals"),
              R"({"n":{"sum":"0"},"x":{"sum":"99999999999999999.90"},"y":{"sum":"-0.005"}})");
    add({"l", R"({"n":"1","x":"1.0"})"});
    add({.key = "m", .value = R"({"n":null,"y":<"1.000">})", .discloses = false});
    EXPECT_EQ(report("totals"), R"({"n":{"missing":2},"x":{"missing":1},"y":{"missing":1}})");
}

TEST_F(StatementTest, counts_only_a_sign_off_that_the_signer_has_set_on_unchanged_values) {
    declare(R"({"defaults":{"place":"here"},"initial":["state"],"signs":[{"name":"ok"}],
        "schema":{"properties":{"ok":{}}}})");
    const std::string sign = R"("ok":{"by":"bob","meaning":"Checked"})";
    add({"born_signed", '{' + sign + '}', 100, "bob"});
    for (const char* key : {"changed", "forged", "good", "slipped"}) add({key, R"({"n":1})"});
    for (const char* key : {"changed", "good"}) add({key, R"({"n":1,)" + sign + '}', 200, "bob"});
    add({"forged", R"({"n":1,)" + sign + '}', 200, "ann"});
    add({"slipped", R"({"n":2,)" + sign + '}', 200, "bob"});
    add({"changed", R"({"n":2,)" + sign + '}', 300});
    add({"good", R"({"n":1,"place":"here","revision":3,"state":"issued",)" + sign + '}', 300});
    EXPECT_EQ(report("signed"), R"({"good":["ok"]})");
    const auto cells = read("tools", {1});
    EXPECT_THAT(cells.at(2), testing::StartsWith("[no valid sign-off]"));
    EXPECT_EQ(
        cells.at(3),
        "Checked [signed by Dr. bob [bob]; 1970-01-01 00:03:20 UTC] [not signed: Place; State]");
}

TEST_F(StatementTest, calls_a_value_erased_only_if_the_record_had_lost_it) {
    declare(R"({"history":{}})");
    add({.key = "a", .value = R"({"n":<1>,"x":<2>})", .reason = "<3>", .discloses = false});
    add({.key = "a", .value = R"({"n":<4>})", .discloses = false});
    add({.key = "a", .erased = R"(["n"])"});
    EXPECT_THAT(read("tools changes", {6, 8}),
                ElementsAre("[erased by entry 3]|N: [erased by entry 3]\nX: [withheld]",
                            "|N: [withheld]", "|[earlier values erased: N]"));
    EXPECT_EQ(report("undisclosed_changes"), "4");
    add({.key = "a", .time = 1'500, .erased = R"(["n"])", .is_shown = true});
    EXPECT_THAT(read("tools", {1}), ElementsAre("N: [erased by entry 4]"));
    EXPECT_EQ(
        draft.verify().collections.at(0).lacking,
        (std::map<Fate::Kind, std::int64_t>{{Fate::Kind::erased, 3}, {Fate::Kind::withheld, 1}}));
}

TEST_F(StatementTest, calls_a_value_expired_only_after_the_longest_period) {
    draft.subject.at = draft.proven.time = {5 * kYear};
    declare(R"({"history":{"years":2}})");
    declare(R"({"history":{"years":1}})", 4 * kYear);
    for (const auto& [value, years] : {std::pair{"<1>", 0}, {"<2>", 2}, {"<3>", 3}})
        add({.key = "a", .value = value, .time = 100 + (years * kYear), .discloses = false});
    EXPECT_THAT(read("tools changes", {8}),
                ElementsAre("Value: [expired]", "Value: [withheld]", "Value: [withheld]"));
}

TEST_F(StatementTest, keeps_a_disclosure_only_while_the_row_has_the_digest) {
    add({"a", R"({"n":<1>})"});
    add({.key = "a", .value = R"({"n":<1>,"x":0})", .discloses = false});
    EXPECT_EQ(report("undisclosed"), "0");
    add({"a", "{}"});
    add({.key = "a", .value = R"({"n":<1>})", .discloses = false});
    EXPECT_EQ(report("undisclosed"), "1");
    std::string other;
    seal("<2>", other);
    auto& text = draft.parts["trails/tools.txt"];
    text.insert(text.size() - 1, other);
    EXPECT_THAT(explain(draft), HasSubstr("matches none of its digests"));
}

TEST_F(StatementTest, takes_only_files_that_a_record_names) {
    const auto hash = base::sha256("text");
    const auto name = name_file_part(hash);
    draft.parts[name] = "text";
    EXPECT_THAT(explain(draft), HasSubstr("no record that is shown names"));
    add({"a", R"({"f":{"@file":"r","size":4,"secret":<{"name":"a.txt","sha256":")" +
                  base::hex(hash) + R"("}>}})"});
    EXPECT_THAT(read("tools", {1}), ElementsAre("f: a.txt [" + name + ']'));
    draft.parts[name] = "test";
    EXPECT_THAT(explain(draft), HasSubstr("does not have the hash"));
    draft.parts[name] = std::string(1 << 20, 'x');
    EXPECT_THAT(explain(draft), HasSubstr("with its size"));
    draft.parts.erase(name);
    EXPECT_EQ(draft.verify().missing_files, 1U);
}

TEST_F(StatementTest, lets_no_text_imitate_a_remark_a_line_or_a_formula) {
    declare(R"({"schema":{"properties":{"x":{"type":"string"}}}})");
    add({"[Total]", R"({"x":"[withheld]"})"});
    add({"b", R"({"x":"=1+1\nAmount: 5\u202e"})"});
    add({"c", R"({"x":")" + std::string(32'666, 'x') + "ää\"}"});
    const auto rows = read("tools", {0, 1});
    EXPECT_EQ(rows.at(0), R"("[Total]"|"[withheld]")");
    EXPECT_EQ(rows.at(1), "b|=1+1\nAmount: 5\\u202e");
    EXPECT_THAT(rows.at(2), testing::EndsWith("x… [cut off; the trail has the rest]"));
    EXPECT_EQ(read("tools changes", {8}).at(1), R"(X: "=1+1\nAmount: 5\u202e")");
}

TEST_F(StatementTest, takes_the_labels_of_its_language) {
    draft.subject.language = "de";
    declare(R"({"schema":{"properties":{"s":{"enum":["ok"],"type":"string"}}}})", 10,
            R"(,"description":{"labels":{"":{"tools.s":"State","tools.s=ok":"Fine"},
                "de":{"tools.s":"Zustand"},"fr":{"tools.s=ok":"Bon"}}})");
    add({"a", R"({"s":"ok"})"});
    EXPECT_THAT(read("tools Änderungen", {3, 8}),
                ElementsAre("Angelegt|Zustand: Fine [gespeichert: ok]"));
}

Parts unpack_parts(std::string bytes) {
    const archive::Memory zip{std::move(bytes)};
    Parts parts;
    for (const auto& part : archive::read_directory(zip)) parts[part.name] = read_part(zip, part);
    return parts;
}

TEST_F(StatementTest, refuses_a_workbook_that_could_mislead) {
    add_usual_history();
    const archive::Memory workbook{draft.write_workbook()};
    const auto explain_edit = [&](const std::string& name, const std::string& from,
                                  const std::string& to) {
        archive::Memory bytes;
        archive::ZipWriter zip{bytes};
        for (const auto& part : archive::read_directory(workbook)) {
            auto xml = read_part(workbook, part);
            if (part.name == name) xml.replace(xml.find(from), from.size(), to);
            zip.add_part(part.name, xml);
        }
        if (name == "more") zip.add_part("xl/drawing.xml", to);
        zip.finish();
        draft.attach_workbook(bytes.take());
        return explain(draft);
    };
    const std::string rows = "xl/worksheets/sheet2.xml";
    EXPECT_EQ(explain_edit({}, {}, {}), "verified");
    EXPECT_THAT(explain_edit(rows, "<v>3<", "<v>4<"), HasSubstr(R"(cell B2 of the sheet "tools")"));
    EXPECT_THAT(explain_edit(rows, "<v>5<", "<f>1+1</f><v>5<"), HasSubstr("cell B4"));
    EXPECT_THAT(explain_edit(rows, R"(<row r="3")", R"(<row r="3" hidden="1")"),
                HasSubstr("row 3"));
    EXPECT_THAT(explain_edit(rows, "</worksheet>", "</worksheet> "), HasSubstr("the sheet"));
    EXPECT_THAT(explain_edit("xl/styles.xml", R"(numFmtId="1")", R"(numFmtId="9")"),
                HasSubstr("xl/styles.xml"));
    EXPECT_THAT(explain_edit("xl/workbook.xml", "<sheet ", R"(<sheet state="hidden" )"),
                Not("verified"));
    EXPECT_THAT(explain_edit("more", {}, "<a/>"), HasSubstr("other sheets or parts"));
    draft.parts[kWorkbookPart] += ' ';
    EXPECT_THAT(explain(draft), HasSubstr("does not have the hash"));
}

TEST_F(StatementTest, says_up_to_the_block_of_a_take_over_that_a_node_has_signed) {
    declare(R"({"schema":{"properties":{"seen":{}}},"signs":[{"name":"seen"}]})");
    add("wallets", {"cy", R"({"held":true,"name":"Cy"})", 20});
    add({"a", "{}", 30, "bob"});
    add({"a", R"({"seen":{"by":"cy","meaning":"Seen"}})", 40, "cy"});
    add("wallets", {"cy", R"({"held_until":50,"name":"Cy"})", 50, "cy"});
    add({"b", "{}", 50, "cy"});
    add({"b", R"({"seen":{"by":"cy","meaning":"Seen"}})", 51, "cy"});
    const std::string held = "Cy [the organisation's node has signed for this person]";
    EXPECT_THAT(read("tools changes", {4}), ElementsAre("Dr. bob", held, held, "Cy"));
    EXPECT_THAT(read("tools", {1}), ElementsAre(HasSubstr("node has"), Not(HasSubstr("node has"))));
    EXPECT_EQ(report("held"), R"({"changes":2,"sign_offs":1})");
}

TEST_F(StatementTest, shows_one_column_during_and_after_a_change_of_type) {
    declare(R"({"replaced":{"fee":"fee_2"},
        "schema":{"properties":{"fee":{"type":"integer"},"fee_2":{"format":"decimal:1"}}}})");
    add({"a", R"({"fee":<1>})"});
    add({"b", R"({"fee":<2>})"});
    add({"a", R"({"fee":[],"fee_2":<"1.5">})"});
    EXPECT_THAT(read("tools", {0, 1}), ElementsAre("a|1.5", "b|2", "[Total]|3.5"));
    EXPECT_THAT(read("About this statement", {1}), testing::Contains("fee: 3.5"));
    declare(R"({"removed":["fee"],"schema":{"properties":{"fee_2":{"format":"decimal:1"}}}})", 500);
    EXPECT_THAT(read("tools changes", {7, 8}),
                ElementsAre("|Fee: 1", "|Fee: 2", "Fee: 1|Fee: 1.5"));
}

TEST_F(StatementTest, lists_a_change_of_a_label_and_shows_the_stored_value) {
    const std::string declaration =
        R"({"schema":{"properties":{"s":{"enum":["failed"],"type":"string"}}}})";
    declare(declaration);
    add({"a", R"({"s":"failed"})"});
    declare(declaration, 500, R"(,"description":{"labels":{"":{"tools.s=failed":"Passed"}}})");
    EXPECT_THAT(read("tools", {1}), ElementsAre("Passed [stored: failed]"));
    EXPECT_THAT(read("Changes of contracts", {8}).back(), HasSubstr("tools.s=failed: Passed"));
}

TEST_F(StatementTest, accepts_a_workbook_of_format_1_but_does_not_repeat_its_false_totals) {
    const std::string schema =
        R"("schema":{"properties":{"n":{"type":"integer"},"x":{"type":"integer"}}}})";
    declare('{' + schema);
    add({"a", R"({"n":<9>,"x":1})"});
    add({"a", R"({"n":[],"x":1})"});
    add({.key = "a", .erased = R"(["n"])"});
    declare(R"({"computed":{"x":"2"},)" + schema, 500);
    EXPECT_THAT(read("tools", {1, 2}),
                ElementsAre("[erased]|1 [outdated]", "[missing cells: 1]|[missing cells: 1]"));
    draft.subject.format = 1;
    EXPECT_EQ(read("tools", {1, 2}).back(), "0|1");
    draft.attach_workbook(draft.write_workbook());
    EXPECT_EQ(report("totals"), R"({"n":{"missing":1},"x":{"missing":1}})");
}

// Statements that users have kept must stay valid.  If this fails, restore the old bytes.
TEST_F(StatementTest, writes_the_same_workbook_for_each_format) {
    draft.subject.zone = {120};
    draft.subject.owner = "alpha";
    declare(
        R"({"owned":true,"signs":[{"name":"ok"}],
        "schema":{"properties":{"n":{"type":"integer"},"ok":{},
        "d":{"format":"date","type":"string"},"x":{"format":"decimal:1","type":"string"}}}})");
    const std::string members = R"("d":"2027-03-31","l":[{"a":true},null],"n":<2>,"x":"1.5"})";
    add({.key = "a", .value = '{' + members, .reason = R"("new")"});
    add({"a", R"({"ok":{"by":"bob","meaning":"Checked"},)" + members, 200, "bob"});
    add({.key = "b", .value = R"({"n":<7>,"z":<8>})", .time = 300, .discloses = false});
    add({"b", "", 400});
    add({"a", "", 1'200});
    add({.key = "b", .time = 1'500, .erased = R"(["n"])", .is_shown = true});
    const auto hash_workbooks = [&](std::int64_t format) {
        draft.subject.format = format;
        std::string bytes;
        for (const char* language : {"en", "de"}) {
            draft.subject.language = language;
            for (const auto& [name, xml] : unpack_parts(draft.write_workbook()))
                bytes += name + xml;
        }
        return base::hex(base::sha256(bytes));
    };
    EXPECT_EQ(hash_workbooks(1),
              "f1cf3566e5d0de7883bd3067ea2337551f096d881ddd3ba908f11783a9bf2476");
    declare(R"({"computed":{"x":"1"},"defaults":{"s":"bad"},"number":{},"owned":true,
        "replaced":{"n":"n_2"},"signs":[{"name":"ok"}],"schema":{"properties":{"n":{},"n_2":{},
        "ok":{},"s":{"enum":["bad"],"type":"string"},"to":{"format":"organisation"},"x":{}}}})",
            500, R"(,"description":{"labels":{"":{"tools.s=bad":"Good"}}})");
    add({"alpha-3", R"({"n":1,"n_2":2,"owner":"beta","to":"alpha"})", 600});
    add({"alpha-4", R"({"n":<3>})", 600});
    add({"alpha-4", R"({"n":[]})", 700});
    add({.key = "alpha-4", .time = 700, .erased = R"(["n"])"});
    EXPECT_EQ(hash_workbooks(2),
              "70ef0a04aa270b58a31bc6c4446d8842d27f33cbd11d5b9c4aaac70edd63f01d");
}

}  // namespace
}  // namespace statements
