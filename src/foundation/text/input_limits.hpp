// SPDX-License-Identifier: Apache-2.0
// The limit of each kind of file that users pass.  LIMITS.md states them.  They count the bytes
// of the file as it was saved, so they leave room for UTF-16 and wrapped lines.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace text {

struct InputLimit {
    std::size_t bytes;
    std::string_view kind;  // completes "the limit for"
    std::string_view advice = "Check that it is the right file.";
};

inline constexpr std::size_t kKiB = 1024;
inline constexpr std::size_t kMiB = 1024 * kKiB;
inline constexpr std::size_t kGiB = 1024 * kMiB;

inline constexpr InputLimit kAnswerLimit{kKiB, "an answer", "In a script, pass it as an option."};
inline constexpr InputLimit kPassphraseLimit{kKiB, "a passphrase, PIN or recovery code"};
inline constexpr InputLimit kKeyFileLimit{64 * kKiB, "a wallet or key file"};
inline constexpr InputLimit kLineLimit{64 * kKiB, "a line in a file of the data directory"};
inline constexpr InputLimit kWalletTokenLimit{kMiB, "a wallet token"};
inline constexpr InputLimit kTrustFileLimit{kMiB, "a trust file"};
inline constexpr InputLimit kSettingsLimit{kMiB, "a file of settings"};
inline constexpr InputLimit kTlsFileLimit{kMiB, "a TLS certificate or key"};
inline constexpr InputLimit kContractLimit{kMiB, "the file of a contract"};
inline constexpr InputLimit kTorrentLimit{4 * kMiB, "a .torrent file or a link"};
inline constexpr InputLimit kActionsLimit{4 * kMiB, "the actions of a transaction",
                                          "Split the list, or use `jotchain import`."};
inline constexpr InputLimit kCostsLimit{16 * kMiB, "a file of gas costs"};
inline constexpr InputLimit kRecordsLimit{32 * kMiB, "the records of a trial call"};
inline constexpr InputLimit kTableLimit{32 * kMiB, "a table", "Split it into several files."};
inline constexpr InputLimit kProofLimit{64 * kMiB, "a proof"};
inline constexpr InputLimit kProgramLimit{64 * kMiB, "a subleq program"};
inline constexpr InputLimit kSiteFileLimit{256 * kMiB, "a file of the site"};
inline constexpr InputLimit kCopiedBlocksLimit{
    4 * kGiB, "blocks from a pipe or an editor",
    "Pass the name of a file that `jotchain block export` has written."};
inline constexpr InputLimit kBlocksLimit{1024 * kGiB, "a file of blocks"};

/// Returns `64 KiB`, or `65537 bytes` if no larger unit is exact.
std::string describe_size(std::size_t bytes);

/// Returns the message that refuses the input `name`.  The size of a pipe is not known.
std::string describe_excess(std::string_view name, const InputLimit& limit,
                            std::optional<std::size_t> size = std::nullopt);

}  // namespace text
