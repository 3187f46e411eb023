// SPDX-License-Identifier: Apache-2.0
// The file `vouchers.txt` of a data directory.  It only grows, and a damaged line costs only its
// own voucher, which members then send again.  Memory holds only where each line is.
#pragma once
#include <memory>
#include <set>

#include "disk/disk.hpp"
#include "vouchers/voucher.hpp"

namespace vouchers {

inline constexpr const char* kVoucherFile = "vouchers.txt";
/// Of the vouchers that one member has sent.
inline constexpr std::uint64_t kMemberVoucherBytesMax = std::uint64_t{256} << 20U;
/// In one proof, each outsider gets a place before any gets two.  Renewing it adds later outsiders.
inline constexpr std::size_t kOutsiderVouchersMax = 4;
inline constexpr std::size_t kMemberSourcesMax = 256;

/// Where a voucher has come from.
struct Supplier {
    bool is_own = false;  // this node has asked for it
    std::string name;     // of the authority or the witness in the settings, or a member's wallet
    auto operator<=>(const Supplier&) const = default;
};

/// One thread at a time may use it.  All functions throw as the disk and the archive do.
class VoucherFile {
  public:
    explicit VoucherFile(disk::Disk& disk);

    /// Drops the voucher of a member that has reached a limit, or if the file has one of this
    /// source for the block.  Returns when the voucher is on the disk.
    void add(const Voucher& voucher, const Supplier& supplier);

    [[nodiscard]] std::size_t count() const { return lines_.size(); }
    /// The same on all nodes.
    [[nodiscard]] const std::string& id_at(std::size_t index) const { return lines_[index].id; }
    [[nodiscard]] bool has(const std::string& id) const { return ids_.contains(id); }
    /// Returns nullopt if the line was damaged after the file was opened.
    [[nodiscard]] std::optional<Voucher> read(std::size_t index) const;
    [[nodiscard]] std::optional<Voucher> last_from(const Supplier& supplier) const;

    /// Returns for up to 16 sources the earliest voucher that covers this block of the chain.  The
    /// node's own sources come first, and then the older ones, so a member cannot displace them.
    [[nodiscard]] std::vector<Voucher> find(const chain::ValidBlock& tip, base::Height at) const;
    /// Returns the height of the last voucher of each source.
    [[nodiscard]] std::set<base::Height> last_heights() const;

  private:
    struct Line {
        std::uint64_t offset = 0;
        std::size_t bytes = 0;
        std::string id;
    };
    struct Source {
        bool is_own = false;
        std::size_t first_line = 0;
        std::multimap<base::Height, std::size_t> lines = {};
        std::string outsider = {};  // the same for the sources of one authority
    };
    struct Supplied {
        std::uint64_t bytes = 0;
        std::size_t sources = 0;
        std::size_t last_line = 0;
    };
    /// Returns the first voucher of each source for this block or a later one, the earliest first.
    [[nodiscard]] std::vector<Voucher> find_earliest(const std::vector<const Source*>& sources,
                                                     const chain::ValidBlock& tip,
                                                     base::Height at) const;
    void index(const Voucher& voucher, const Supplier& supplier, std::uint64_t offset,
               std::size_t bytes);

    disk::Disk& disk_;
    std::unique_ptr<disk::File> file_;  // null until the first voucher
    std::vector<Line> lines_;
    std::set<std::string> ids_;
    std::map<std::string, Source> sources_;
    std::map<Supplier, Supplied> suppliers_;
};

}  // namespace vouchers
