// SPDX-License-Identifier: Apache-2.0
// A data directory with values and blocks, whose backup and increments stay in memory.
#pragma once

#include <gtest/gtest.h>

#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "backup/increment_restore.hpp"
#include "backup/increment_writer.hpp"
#include "backup/output_fixture.hpp"
#include "backup/stream.hpp"
#include "chain/test_network.hpp"
#include "chain_store/block_records.hpp"
#include "client/errors.hpp"
#include "client/user_files.hpp"
#include "os/random.hpp"
#include "os/whole_file.hpp"
#include "private_data/store_fixture.hpp"
#include "store/system_disk.hpp"
#include "tests/support/temporary_folder.hpp"

namespace backup {

class ContinuedBackup : public testing::Test {
  protected:
    ContinuedBackup() {
        open_store();
        for (int number = 1; number <= 20; ++number) add_value(number);
        store_->close();
        client::write_text(home_ / "blocks.log", make_record(*tip_));
        begin_series();
    }

    BackupResult write_daily() {
        daily_.clear();
        StreamOutput output{[this](std::string_view bytes) { daily_ += bytes; }};
        return write_backup(home_.path(), output, {});
    }

    void begin_series() {
        note_base(home_.path(), place_, {}, write_daily());
        restart();
    }

    void put(const std::string& name, const std::string& text) {
        std::filesystem::create_directories(std::filesystem::path{home_ / name}.parent_path());
        os::write_file(home_ / name, text, 0600);
    }

    static std::string make_record(const chain::ValidBlock& block) {
        const auto lines = block.text_at(block.height());
        return chain_store::make_record_frame(lines) + lines;
    }
    static base::ValueId id_of(int number) { return {base::sha256(std::to_string(number))}; }

    void open_store() {
        store_.emplace(disk_, private_data::make_test_keys('k'), os::random_bytes,
                       private_data::Store::Options{});
    }
    void restart() {
        open_store();
        writer_.emplace(home_.path(), read_base(home_.path(), place_).value(),
                        [this] { return tip_; });
    }
    void add_value(int number) {
        store_->add(private_data::Content::of_value(id_of(number), {}, "a secret", {}, true));
        store_->write();
    }
    void delete_value(int number) {
        store_->erase_with_note(store_->items().find_value(id_of(number)).value());
        store_->write();
    }
    std::string add_file(int number) {
        auto name = attachments::relative_path({id_of(number).hash, 4});
        std::filesystem::create_directories(std::filesystem::path{home_ / name}.parent_path());
        client::write_text(home_ / name, "scan");
        return name;
    }
    void mine_transaction() {
        const auto seq = ledger::last_seq(tip_->state, {net_.key("founder").id().hash}).seq + 1;
        tip_ = net_.mine({net_.tx("founder", seq, {net_.set_roles("alice", {})})}).value();
    }

    void keep(Increment increment, const Output::Fill& fill) {
        increment.id = increment.name;
        fill([&](std::string_view bytes) { streams_[increment.id] += bytes; });
        source_.series.push_back(increment);
    }
    /// Returns the bytes that were sent.
    std::string& send() {
        EXPECT_TRUE(writer_->has_changes());
        writer_->write([this](const Increment& one, const Output::Fill& fill) { keep(one, fill); });
        EXPECT_FALSE(writer_->has_changes());
        return streams_.at(source_.series.back().id);
    }

    /// Returns false if the restore reports a loss.
    bool restore() {
        OutputFolder output{target_.emplace().path()};
        manifest_ = unpack_stream(read_from(daily_), "daily", output);
        source_.open = [this](const Increment& one) {
            ++reads_;
            return read_from(streams_.at(one.id));
        };
        const auto lost = apply_increments(source_, output, manifest_);
        unpack_attempt_lines(output.folder());
        output.keep();
        EXPECT_FALSE(std::filesystem::exists(*target_ / "increments"));
        return !lost;
    }
    std::string read_restored(const std::string& name) {
        return os::read_file(*target_ / name, 1 << 20).value_or("");
    }
    bool has_value(int number) {
        return read_restored("private.log")
            .contains(id_of(number).hex().substr(0, private_data::kNameDigits));
    }

    TemporaryFolder home_;
    store::SystemDisk disk_{home_.path()};
    std::optional<private_data::Store> store_;
    chain::TestNetwork net_{{}, 3};
    chain::ValidBlockPtr tip_ = net_.chain->tip();
    Place place_{.location = "/mnt/place", .writer = "w"};
    std::optional<IncrementWriter> writer_;

    std::string daily_;
    std::map<std::string, std::string> streams_;
    IncrementSource source_;
    std::optional<TemporaryFolder> target_;
    BackupManifest manifest_;
    int reads_ = 0;
};

}  // namespace backup
