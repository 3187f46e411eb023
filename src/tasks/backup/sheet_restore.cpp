// SPDX-License-Identifier: Apache-2.0
#include "backup/sheet_restore.hpp"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <system_error>
#include <utility>

#include "backup/backup_key.hpp"
#include "backup/encryption/sealed_file.hpp"
#include "backup/increment_restore.hpp"
#include "backup/repository.hpp"
#include "backup/restore.hpp"
#include "backup/stream.hpp"
#include "client/clock.hpp"
#include "client/errors.hpp"
#include "client/home_owner.hpp"
#include "client/user_files.hpp"
#include "store/data_dir.hpp"
#include "wallet/recovery_code.hpp"

namespace backup {

namespace {

Restored complete_restore(RestoredHome& restored, const std::string& name, std::string_view code,
                          Restored result, bool needs_passphrase) {
    auto& output = restored.output();
    const auto sheet = read_own_file(output.folder(), kSheetFile).value_or("");
    if (auto passphrase = wallet::decrypt_passphrase(sheet, code)) {
        result.passphrase = std::make_shared<client::PassphraseText>(std::move(*passphrase));
        output.write_text(kKeyFile, make_key_replacement(output.folder(), sheet, code).new_text);
    } else if (needs_passphrase) {
        throw client::RefusedError{"The recovery sheet was replaced while " + name +
                                   " was made. Nothing was restored. Use another backup."};
    }
    if (!result.place.location.empty())
        output.write_text(kPlaceFile, base::write_json(write_place(result.place)) + '\n');
    restored.complete(result.manifest, result.manifest.contains("wallet.jwe"));
    return result;
}

Restored restore_from_repository(const Repository& repository, const std::string& home,
                                 std::string_view code, const RestorePoint& point) {
    const auto& day = point.day;
    const auto snapshots = repository.list();
    const auto line = choose_line(repository, snapshots, day, point.line.value_or(0));
    const auto chosen =
        line ? line->backup : choose_snapshot(snapshots, name_sheet(derive_password(code)), day);
    auto place = repository.place();
    place.days = std::min(snapshots.back().days, kDaysMax);
    place.writer = make_writer_name();
    place.since = client::now();
    RestoredHome restored{home};
    const auto [manifest, is_damaged, warning] =
        line ? unpack_line(repository, *line, restored.output())
             : unpack_backup(repository, snapshots, chosen, day, restored.output());
    return complete_restore(restored, "the backup at " + place.location, code,
                            {manifest, nullptr, place, is_damaged, warning}, day.empty());
}

Restored restore_from_place(Place place, const std::string& home, std::string_view code,
                            const RestorePoint& point) {
    ask_for_login(place);
    store::create_data_dir(home);
    // ssh uses files of the data directory.  A local repository may belong to a lost account.
    std::optional<client::ActingAsOwner> owner;
    const auto own = place.kind() == Place::Kind::local ? home : owner.emplace(home).home();
    Restored result;
    Repository{own, place, derive_password(code)}.read_with_cache([&](const Repository& reader) {
        result = restore_from_repository(reader, own, code, point);
    });
    return result;
}

}  // namespace

bool needs_recovery_code(const std::string& source) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(source, ignored)) return names_repository(source);
    const client::InputFile file{source};
    require_sealed_file(std::bind_front(&client::InputFile::read_piece, &file), source);
    return true;
}

Restored restore_with_code(const std::string& source, const std::string& home,
                           std::string_view code, const RestorePoint& point) {
    require_empty_home(home);
    if (names_repository(source)) return restore_from_place(parse_place(source), home, code, point);
    if (!needs_recovery_code(source))
        throw client::UsageError{source +
                                 " is neither a place with backups nor a downloaded file."};
    const client::InputFile file{source};
    Unsealer unsealer{code, std::bind_front(&client::InputFile::read_piece, &file), source};
    RestoredHome restored{home};
    const auto manifest =
        unpack_stream(std::bind_front(&Unsealer::read, &unsealer), source, restored.output());
    return complete_restore(restored, source, code, {manifest, nullptr, {}}, true);
}

}  // namespace backup
