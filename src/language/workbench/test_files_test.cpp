// SPDX-License-Identifier: Apache-2.0
// The types `file` and `private file`, from their source to their results.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "contract/file_schema.hpp"
#include "lang/format.hpp"
#include "workbench/fuzz.hpp"
#include "workbench/testing.hpp"

namespace workbench {

namespace {

constexpr const char* kSourceWithFiles = R"(contract lab version 1;

collection jobs owned {
    key id: string(1..8);
    photo?: file(2 MB, "image/*", "application/pdf");
    report?: private(owner) file(20 MB, "application/pdf");
    scans?: [private(owner) file](0..3);
    check photo.size > 10 || photo.name == "dot.png", "the photo is too small";
    create, update by clerk;
}
collection notes: { scan: file(1 KiB); };

action note(scan: file("text/*")) { notes[scan.type] = { scan }; }
action weigh(scan: private file(1 KB)) { emit("size", scan.size); }
)";

lang::Contract compile_with_files(const std::string& more) {
    const auto source = kSourceWithFiles + more;
    auto contract = lang::compile(source);
    if (!contract)
        ADD_FAILURE() << lang::format_diagnostic(contract.error().front(), source, "lab");
    return std::move(contract).value();
}

}  // namespace

TEST(FileTypes, keep_their_limits_and_stay_until_they_are_removed_or_erased) {
    const auto contract = compile_with_files(R"(
test "limits" {
    create_job({ id: "A", photo: file("a.png", "image/png", 2_000_001) }) by "ann" of "x" as clerk
        fails "/record/photo/size: maximum is 2000000";
    create_job({ id: "A", photo: file("a", "a/b", 11) }) by "ann" of "x" as clerk
        fails "jobs[\"A\"].photo must have the media type image/* or application/pdf";
    create_job({ id: "A", photo: file("a.png", "image/png") }) by "ann" of "x" as clerk
        fails "the photo is too small";
    create_job({ id: "A", photo: { size: 20 } }) by "ann" of "x" as clerk
        fails "/record/photo/@file: is missing";
    note(file("a.png", "image/png")) by "ann" fails "scan must have the media type text/*";
    note(file("a.txt", "text/plain", 1025)) by "ann"
        fails "notes[\"text/plain\"].scan is larger than 1 KiB";
    weigh(file("a", "a/b", 1000)) by "ann";
    expect event "size", 1000;
}
test "update and erase" {
    let photo = file("a.png", "image/png", 500);
    let report = file("r.pdf", "application/pdf", 900);
    create_job({ id: "A", photo, report, scans: [report] }) by "ann" of "x" as clerk;
    update_job({ id: "A" }, 1) by "ann" of "x" as clerk;
    expect jobs["A"].photo == photo && jobs["A"].report == report && jobs["A"].scans == [report];
    expect jobs["A"].report.secret.name == "r.pdf";
    erase_job("A", ["report", "scans"]) by "ann" of "x" as clerk;
    expect jobs["A"].report.secret == none && jobs["A"].report != report && jobs["A"].scans == [];
    update_job({ id: "A", remove_files: ["photo", "report"] }, 3) by "ann" of "x" as clerk;
    expect !exists(jobs["A"].photo) && !exists(jobs["A"].report);
    given jobs["B"] = { id: "B", report };
    expect jobs["B"].report == report;
})");
    EXPECT_THAT(contract.warnings, testing::IsEmpty());
    for (const auto& result : run_tests(contract))
        if (result.failure)
            ADD_FAILURE() << result.failure->message << ' ' << result.failure->hint << " in line "
                          << result.failure->position.line;
}

TEST(FileTypes, show_their_limits_in_the_schema_and_survive_formatting) {
    const auto contract = compile_with_files("");
    const auto& members = *contract.collections.find("jobs")->find("schema")->find("properties");
    EXPECT_EQ(contract::read_file_limits(*members.find("report")).value().to_source(),
              R"(private file(20 MB, "application/pdf"))");
    EXPECT_EQ(contract::read_file_limits(*members.find("photo")).value().to_source(),
              R"(file(2 MB, "image/*", "application/pdf"))");
    EXPECT_FALSE(contract::read_file_limits(*members.find("id")));
    EXPECT_EQ(lang::format_source(kSourceWithFiles).value(), kSourceWithFiles);
}

TEST(FileTypes, get_random_values_that_a_printed_test_repeats) {
    const auto report = fuzz(compile_with_files(""), 400, 1);
    EXPECT_FALSE(report.failure);
    EXPECT_THAT(report.never_applied, testing::IsEmpty());

    const std::string invariant =
        R"(invariant "no report" { expect count(j in jobs where exists(j.report)) == 0; })";
    const auto failure = fuzz(compile_with_files(invariant), 400, 1).failure.value();
    EXPECT_THAT(failure.test, testing::HasSubstr("report: file("));
    const auto results = run_tests(compile_with_files(invariant + failure.test));
    EXPECT_THAT(results.at(0).failure.value().message, testing::HasSubstr("no report"));
}

TEST(FileTypes, explain_mistakes) {
    for (const auto& [source, words] : std::vector<std::pair<std::string, std::string>>{
             {"action a(f: file(20)) {}", "a whole number with a unit"},
             {"action a(f: file(1.5 MB)) {}", "a whole number with a unit"},
             {"action a(f: file(2000 GB)) {}", "from 1 byte to 2 GiB"},
             {R"(action a(f: file("PDF")) {})", "not a media type"},
             {R"(action a(f: file("a/b\"")) {})", "not a media type"},
             {"action a(f: private [file]) {}", "as in `[private file]`"},
             {"action a(f: file) { f.size = 1; }", "cannot be changed"},
             {"action a(f: file) { let g = f with { size: 1 }; }", "cannot be changed"},
             {"action a(f: private file) { f = none; }", "`f.secret = none`"},
             {R"(action a(f: private file) { emit("", f.name); })", "only the `size`"},
             {"action a(f: file, g: private file) { g = f; }", "either public or private"},
             {"collection file { n: int; } action a(f: file(1 MB)) {}", "hides the built-in"},
             {"collection file { key n: int; create; } action a(f: file) { f.n = 1; }", "none"}}) {
        const auto contract = lang::compile("contract c; " + source);
        EXPECT_THAT(contract ? "none" : contract.error()[0].message + contract.error()[0].hint,
                    testing::HasSubstr(words));
    }
    EXPECT_THAT(lang::compile("action a(f: file) {}").error()[0].message,
                testing::HasSubstr("only a contract"));
}

}  // namespace workbench
