// SPDX-License-Identifier: Apache-2.0
#include "setup/network_template.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "client/changes/compared_contract.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "os/whole_file.hpp"
#include "tests/source_tree.hpp"
#include "tests/support/temporary_folder.hpp"

namespace setup {

namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;
using testing::ThrowsMessage;

std::string_view source_of(const char* name) {
    return templates::find_built_in(name)->sources.at(0).text;
}

NetworkTemplate load_source(const std::string& text, std::int64_t protocol_version = 4) {
    const TemporaryFolder folder;
    os::write_file(folder / "own.jot", text, 0600);
    return NetworkTemplate{folder / "own.jot", protocol_version};
}

TEST(NetworkTemplate, calibration_has_at_most_100_lines_without_its_tests) {
    const auto source = source_of("calibration");
    const auto register_part = source.substr(0, source.find("\ntest "));
    EXPECT_LE(std::ranges::count(register_part, '\n'), 100);
    const auto alone = lang::compile(register_part).value();
    const auto whole = lang::compile(source).value();
    EXPECT_EQ(alone.description, whole.description);
    EXPECT_EQ(alone.expansion, whole.expansion);
    EXPECT_EQ(alone.actions.size(), whole.actions.size());
}

TEST(NetworkTemplate, the_registers_have_views_and_german_labels_and_no_warnings) {
    for (const char* name : {"calibration", "custody", "faculty", "membership", "notary"}) {
        const auto contract = lang::compile(source_of(name)).value();
        // Handwritten actions of the faculty write to tables that rights depend on.
        EXPECT_THAT(contract.warnings, SizeIs(contract.file.name == "faculty" ? 19 : 0)) << name;
        EXPECT_FALSE(client::list_of(contract.description, "views").empty()) << name;
        const auto& labels =
            client::member_of(client::member_of(contract.description, "labels"), "de");
        for (const auto& [collection, entry] : client::members_of(contract.collections)) {
            if (entry.find("singular") == nullptr) continue;  // the compiler has generated it
            EXPECT_NE(labels.find(collection), nullptr) << collection;
            for (const auto& member : client::texts_of(entry, "members"))
                EXPECT_TRUE(member == "id" || member == "owner" || member == "revision" ||
                            labels.find((collection + '.').append(member)))
                    << collection << '.' << member;
        }
    }
}

TEST(NetworkTemplate, gives_an_admin_only_the_roles_that_it_lacks) {
    EXPECT_EQ(
        list_template_names(),
        "faculty, buttons, calibration, custody, documents, incidents, membership, notary, none");
    EXPECT_THAT(NetworkTemplate{"university"}.admin_roles(),
                ElementsAre("reads_certificates", "reads_grades", "reads_students"));
    EXPECT_THAT(NetworkTemplate{"membership"}.admin_roles(),
                ElementsAre("reads_members", "secretary", "treasurer"));
    EXPECT_THAT(NetworkTemplate{"none"}.admin_roles(), IsEmpty());
    EXPECT_THAT(load_source("action a() by miner {} action b() by cook, witness {}").admin_roles(),
                ElementsAre("cook"));
    std::string many;
    for (char letter = 'a'; letter < 'p'; ++letter)
        many += std::string{"action do_"} + letter + "() by role_" + letter + " {}\n";
    EXPECT_THAT(load_source(many).admin_roles(), SizeIs(15));
    EXPECT_THAT(load_source(many, 3).admin_roles(), SizeIs(13));
    EXPECT_THAT(load_source(many, 3).surplus_roles(), ElementsAre("role_n", "role_o"));
}

TEST(NetworkTemplate, says_what_it_needs) {
    EXPECT_TRUE(NetworkTemplate{"calibration"}.needs_organisation());
    EXPECT_FALSE(NetworkTemplate{"membership"}.needs_organisation());
    EXPECT_NO_THROW(NetworkTemplate{"university"}.check_version(1));
    EXPECT_THAT([] { NetworkTemplate{"membership"}.check_version(1); },
                ThrowsMessage<client::UsageError>(HasSubstr("needs protocol version 2")));
    EXPECT_THAT([] { (void)NetworkTemplate("custody", 2); },
                ThrowsMessage<client::UsageError>(HasSubstr("needs a later protocol version")));
}

TEST(NetworkTemplate, can_follow_the_version_that_a_network_of_protocol_2_has) {
    for (const std::string name : {"calibration", "membership"}) {
        const auto stored = client::compile_template(
            name, source_tree::read("tests/contracts/" + name + "_protocol_2.jot"), {}, 2);
        const auto present =
            client::compile_template(name, source_of(name.c_str()), {}, lang::kGeneration);
        EXPECT_THAT(client::ComparedContract(stored, present).difference.obstacles, IsEmpty());
    }
}

TEST(NetworkTemplate, refuses_an_unknown_name_and_a_faulty_file) {
    EXPECT_THAT([] { NetworkTemplate{"calibrations"}; },
                ThrowsMessage<client::UsageError>(HasSubstr("faculty, buttons")));
    for (const char* source : {"action a( {}", "collection c: int;",
                               R"(action a() { fail("no"); } test "t" { a() by "x"; })"})
        EXPECT_THROW(load_source(source), client::RefusedError) << source;
}

}  // namespace

}  // namespace setup
