// SPDX-License-Identifier: Apache-2.0
#include "zones/zones.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <array>
#include <cstdint>
#include <fstream>
#include <random>
#include <string>

namespace zones {

namespace {

constexpr std::int64_t kJuly2025 = 1'751'371'200;
constexpr std::int64_t kJuly2100 = 4'118'126'400;
constexpr std::int64_t kHourSeconds = 3'600;

struct ZoneFolders : testing::Test {
    ~ZoneFolders() override { std::filesystem::remove_all(root); }

    /// Makes a database in which Own/City and its link Own/Town have the rules of `model`.
    [[nodiscard]] std::filesystem::path make(const std::string& version, const char* model) const {
        const auto folder = root / version;
        std::filesystem::create_directories(folder / "Own");
        for (const char* name : {"Own/City", "Own/Unlisted"})
            std::filesystem::copy(std::filesystem::path{"/usr/share/zoneinfo"} / model,
                                  folder / name);
        std::ofstream{folder / "tzdata.zi"} << "# version " << version
                                            << "\nZ Own/City 0 - X\nL Own/City Own/Town\n"
                                               "Z Own/Lost 0 - X\n";
        return folder;
    }

    std::filesystem::path root = testing::TempDir() + "zones_" + std::to_string(::getpid());
};

TEST(Zones, have_the_rules_that_came_after_2022) {
    EXPECT_EQ(find("America/Mexico_City")(kJuly2025), -6 * kHourSeconds);
    EXPECT_EQ(find("Asia/Almaty")(kJuly2025), 5 * kHourSeconds);
    EXPECT_EQ(find("Africa/Cairo")(kJuly2025), 3 * kHourSeconds);
    EXPECT_TRUE(is_known_name("America/Ciudad_Juarez"));
}

TEST(Zones, continue_their_last_rule_and_take_any_instant) {
    const auto berlin = find("Europe/Berlin");
    EXPECT_EQ(berlin(kJuly2100), 2 * kHourSeconds);
    EXPECT_EQ(berlin(253'402'300'799), kHourSeconds);
    EXPECT_EQ(berlin(-62'135'596'800), 3'208);  // the local mean time
}

TEST(Zones, include_each_name_that_icu_knows) {
    const auto names = text::list_icu_zones();
    ASSERT_GT(names.size(), 600U);
    for (const auto& name : names)
        EXPECT_EQ(is_known_name(name), name.contains('/') || name == "UTC") << name;
    EXPECT_EQ(find("Mexico/General")(kJuly2025), -6 * kHourSeconds);
    EXPECT_EQ(find("US/Pacific-New")(kJuly2025), -7 * kHourSeconds);
    EXPECT_EQ(find("SystemV/EST5")(kJuly2025), -5 * kHourSeconds);
}

TEST(Zones, can_be_offsets_but_no_abbreviations_or_other_files) {
    EXPECT_EQ(find("UTC+05:30")(0), 19'800);
    EXPECT_EQ(find("-01:00")(0), -kHourSeconds);
    EXPECT_FALSE(is_known_name("+01:00"));
    for (const char* name :
         {"", "CET", "europe/berlin", "Europe/", "Europe//Berlin", "./Europe/Berlin",
          "Asia/../Europe/Berlin", "/usr/share/zoneinfo/Europe/Berlin", "right/Europe/Berlin",
          "posix/Europe/Berlin", "file:Europe/Berlin", "Fixed/UTC+01:00:00"})
        EXPECT_FALSE(find(name)) << name;
    EXPECT_FALSE(find(std::string{"Europe/Berlin"} + '\0'));
}

TEST(Zones, find_each_instant_by_its_local_time) {
    std::mt19937_64 random{51};
    for (const char* name : {"Europe/Berlin", "Australia/Lord_Howe", "America/Santiago"}) {
        const auto zone = find(name);
        for (int round = 0; round < 20'000; ++round) {
            const auto instant = static_cast<std::int64_t>(random() % 2'000'000'000);
            ASSERT_THAT(text::list_instants(zone, instant + zone(instant)),
                        testing::Contains(instant));
        }
    }
}

TEST_F(ZoneFolders, give_only_listed_names_and_need_no_file_for_a_link) {
    const Database database{std::array{make("2030a", "Asia/Tokyo")}};
    EXPECT_EQ(database.find("Own/Town")(kJuly2025), 9 * kHourSeconds);
    EXPECT_FALSE(database.find("Own/Unlisted"));
    EXPECT_FALSE(database.find("Own/Lost"));
}

TEST_F(ZoneFolders, give_way_to_the_one_with_the_newest_version) {
    const Database database{std::array{root / "missing", make("2030a", "Asia/Tokyo"),
                                       make("2031b", "Asia/Dubai"), make("2030c", "Asia/Dhaka")}};
    EXPECT_EQ(database.find("Own/City")(kJuly2025), 4 * kHourSeconds);
}

TEST_F(ZoneFolders, can_be_chosen_only_if_they_have_a_list) {
    const auto own = make("2001a", "Asia/Tokyo");
    EXPECT_TRUE(Database{list_folders(own.c_str())}.find("Own/City"));
    const Database usual{list_folders(root.c_str())};
    EXPECT_EQ(usual.find("America/Mexico_City")(kJuly2025), -6 * kHourSeconds);
}

TEST_F(ZoneFolders, are_replaced_by_the_rules_of_icu_if_none_exists) {
    const Database database{std::array{root / "missing"}};
    EXPECT_EQ(database.find("Europe/Berlin")(kJuly2025), 2 * kHourSeconds);
}

}  // namespace

}  // namespace zones
