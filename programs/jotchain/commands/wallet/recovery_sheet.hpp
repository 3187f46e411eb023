// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "backup/place.hpp"
#include "cli/command_line.hpp"
#include "client/wallets/passphrases.hpp"
#include "wallet/replace_files.hpp"

namespace programs {

/// Where the recovery sheet goes.  By default, that is stderr, which must then be a terminal.
struct SheetOptions {
    std::string file;
    bool none = false;
};
void add_sheet_options(cli::Command& command, SheetOptions& options);
/// Returns false if a sheet could only go to a log.
bool can_show_sheet(const SheetOptions& options);
/// Throws UsageError in that case, unless the user wants no sheet.
void require_sheet_choice(const SheetOptions& options);
/// Throws UsageError if the user expects a sheet in a file.
void refuse_sheet_for_hsm(const SheetOptions& options);

void add_code_option(cli::Command& command, std::string& file);
/// Reads the code from this file, or else asks for it.  The caller must wipe the result.
std::string read_recovery_code(const std::string& file);

/// A new recovery code for a passphrase.  That of a node's wallet also opens its backups.
class RecoverySheet {
  public:
    /// Writes the file of --recovery-sheet, so that a wrong path ends the command before a key file
    /// changes.  The destructor deletes this file unless `print` was called.  Without `place`, the
    /// sheet names that of the node.  With `code`, it repeats an existing sheet.
    RecoverySheet(const SheetOptions& options, const std::filesystem::path& key_file,
                  const backup::Place* place = nullptr, std::string_view code = {});
    ~RecoverySheet();
    RecoverySheet(const RecoverySheet&) = delete;
    RecoverySheet& operator=(const RecoverySheet&) = delete;

    /// The changes that make this sheet valid, and the old one invalid.  With --no-recovery-sheet,
    /// they delete the recovery file.
    void add_replacements(const client::Passphrase& passphrase,
                          std::vector<wallet::Replacement>& files) const;
    /// Makes only these changes, for a new wallet.
    void save(const client::Passphrase& passphrase) const;
    /// Call this when the changes are on the disk.
    void print();
    void save_and_print(const client::Passphrase& passphrase) {
        save(passphrase);
        print();
    }
    [[nodiscard]] std::string_view code() const { return code_.bytes; }
    /// Returns true if the sheet opens the backups at a place.
    [[nodiscard]] bool has_place() const { return !place_.location.empty(); }

  private:
    [[nodiscard]] bool is_of_node() const;
    [[nodiscard]] std::string make_text() const;

    SheetOptions options_;
    std::filesystem::path key_file_;
    backup::Place place_;
    jose::Secret code_;
    bool is_valid_ = false;
};

}  // namespace programs
