// SPDX-License-Identifier: Apache-2.0
#include "backup/disks.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>

#include "tests/support/temporary_folder.hpp"

namespace backup {

namespace {

/// Only root can mount disks, so these tests read a copy of the layout of sysfs.
class Mounts : public testing::Test {
  protected:
    Mounts() {
        for (const std::filesystem::path device :
             {"sda/sda1", "sda/sda2", "sdb", "sdc", "dm-0", "loop0"})
            link("class/block", device);
        write("devices/sda/sda1/partition", "1");
        write("devices/sda/sda2/partition", "2");
    }

    void link(const std::string& folder, const std::filesystem::path& device) const {
        std::filesystem::create_directories(sys_ / "devices" / device);
        std::filesystem::create_directories(sys_ / folder);
        std::filesystem::create_symlink(sys_ / "devices" / device,
                                        sys_ / folder / device.filename());
    }
    void write(const std::string& name, const std::string& line) const {
        std::filesystem::create_directories((sys_ / name).parent_path());
        std::ofstream{sys_ / name} << line << '\n';
    }
    [[nodiscard]] bool share_disk(const std::string& first, const std::string& second) const {
        const auto disks = find_disks_of_mount("30 1 0:9001 /@ / rw shared:1 - " + first, sys_);
        return std::ranges::any_of(find_disks_of_mount("31 30 0:9002 / /srv rw - " + second, sys_),
                                   [&](const auto& one) { return disks.contains(one); });
    }

    TemporaryFolder folder_;
    std::filesystem::path sys_{folder_.path()};
};

TEST_F(Mounts, of_btrfs_are_on_all_disks_of_their_volume) {
    EXPECT_TRUE(share_disk("btrfs /dev/sda1 rw,subvol=/@", "btrfs /dev/sda1 rw,subvol=/@srv"));
    EXPECT_TRUE(share_disk("btrfs /dev/sda1 rw", "ext4 /dev/sda2 rw"));
    EXPECT_FALSE(share_disk("btrfs /dev/sdb rw", "ext4 /dev/sda2 rw"));
    link("fs/btrfs/uuid/devices", "sdb");
    link("fs/btrfs/uuid/devices", "sda/sda1");
    EXPECT_TRUE(share_disk("btrfs /dev/sdb rw", "ext4 /dev/sda2 rw"));
    EXPECT_FALSE(share_disk("btrfs /dev/sdb rw", "btrfs /dev/sdc rw"));
}

TEST_F(Mounts, of_an_encrypted_volume_are_on_the_disk_below_it) {
    write("devices/dm-0/dm/name", "office_crypt");
    link("devices/dm-0/slaves", "sda/sda1");
    EXPECT_TRUE(share_disk("btrfs /dev/mapper/office_crypt rw", "ext4 /dev/sda2 rw"));
    EXPECT_FALSE(share_disk("btrfs /dev/mapper/office_crypt rw", "ext4 /dev/sdb rw"));
}

TEST_F(Mounts, of_one_pool_are_on_one_disk) {
    EXPECT_TRUE(share_disk("zfs tank/root rw", "zfs tank/backups rw"));
    EXPECT_FALSE(share_disk("zfs tank/root rw", "zfs usb/backups rw"));
    EXPECT_TRUE(share_disk("bcachefs /dev/sdb:/dev/sda1 rw", "ext4 /dev/sda2 rw"));
    EXPECT_FALSE(share_disk("tmpfs tmpfs rw", "tmpfs tmpfs rw"));
}

TEST_F(Mounts, of_an_image_or_an_overlay_are_where_their_files_are) {
    const auto overlay = "overlay overlay rw,upperdir=" + sys_.string() + ",workdir=/none";
    EXPECT_FALSE(share_disk("ext4 /dev/loop0 rw", overlay));
    write("devices/loop0/loop/backing_file", sys_ / "class");
    EXPECT_TRUE(share_disk("ext4 /dev/loop0 rw", overlay));
}

}  // namespace

}  // namespace backup
