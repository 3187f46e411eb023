// SPDX-License-Identifier: Apache-2.0
#include <fcntl.h>

#include <functional>

#include "backup/increments_fixture.hpp"

namespace backup {

namespace {

/// Each block replaces the value and the file of one record, and the node deletes the old ones.
class OvertakenBackup : public ContinuedBackup {
  protected:
    using Event = std::function<void()>;
    using BackUp = void (OvertakenBackup::*)(const Event& on_write);

    /// Lets the events come during consecutive writes of a backup, from each of its writes on, and
    /// checks the restored record.
    void check_each_moment(const std::vector<Event>& events) {
        for (const BackUp back_up : {&OvertakenBackup::run_daily, &OvertakenBackup::run_increment})
            for (std::size_t moment = 0, writes = 1; moment < std::min(writes, kMomentsMax);
                 ++moment) {
                std::filesystem::resize_file(home_ / "blocks.log", 0);
                replace_record();
                writes = 0;
                (this->*back_up)([&] {
                    if (writes >= moment && writes - moment < events.size())
                        events[writes - moment]();
                    ++writes;
                });
                ASSERT_TRUE(restore());
                const int number = number_at(manifest_.height);
                EXPECT_TRUE(has_value(number)) << moment;
                EXPECT_EQ(read_restored(files_.at(number)), "scan") << moment;
            }
    }

    void replace_record() {
        const int old = number_at(tip_->height());
        add_value(old + 1);
        files_[old + 1] = add_file(old + 1);
        mine_transaction();
        disk_.open("blocks.log")->append(make_record(*tip_));
        if (!files_.contains(old)) return;
        delete_value(old);
        std::filesystem::remove(home_ / files_.at(old));
    }

    void compact_log() {
        const os::File log{home_ / "private.log", O_RDONLY};
        store_->close();
        disk_.open("private.log")->append(std::string(20'000, ' ') + '\n');
        open_store();
        EXPECT_TRUE(is_replaced(log, home_.path()));
    }

    const Event replace_ = [this] { replace_record(); };

  private:
    /// The later writes are those of the blocks.
    static constexpr std::size_t kMomentsMax = 10;

    static int number_at(base::Height height) { return 100 + static_cast<int>(height.value); }

    static Sink watch(const Sink& to, const Event& on_write) {
        return [to, on_write](std::string_view bytes) {
            to(bytes);
            on_write();
        };
    }

    void run_daily(const Event& on_write) {
        daily_.clear();
        StreamOutput output{watch([this](std::string_view bytes) { daily_ += bytes; }, on_write)};
        write_backup(home_.path(), output, {});
    }

    void run_increment(const Event& on_write) {
        writer_->write([&](const Increment& one, const Output::Fill& fill) {
            keep(one, [&](const Sink& to) { fill(watch(to, on_write)); });
        });
    }

    std::map<int, std::string> files_;
};

TEST_F(OvertakenBackup, has_the_value_and_the_file_of_its_last_block) {
    check_each_moment({replace_});
}

TEST_F(OvertakenBackup, has_a_file_that_is_added_and_erased_meanwhile) {
    check_each_moment({replace_, replace_});
}

TEST_F(OvertakenBackup, has_a_value_that_is_erased_before_the_log_is_compacted) {
    check_each_moment({[this] {
        replace_record();
        compact_log();
    }});
}

}  // namespace

}  // namespace backup
