// SPDX-License-Identifier: Apache-2.0
// Copies the vouchers of other members, one after the other in the order of their files.  Any
// message may be lost, because each offer makes the receiver continue.
#pragma once
#include "vouchers/voucher_file.hpp"

namespace vouchers {

/// The state of one connection with a member.  SPEC, section 9, "Services" has the messages.
class VoucherExchange {
  public:
    VoucherExchange(VoucherFile& file, std::string wallet)
        : file_{file}, member_{false, std::move(wallet)} {}

    /// Returns the message that says how many vouchers the file has.
    static std::string offer(const VoucherFile& file);
    /// Returns the answer, if there is one.
    std::optional<base::Json> receive(std::string_view message, const chain::ValidBlock& tip);

  private:
    std::optional<base::Json> take_ids(const base::Json& ids);
    std::optional<base::Json> take_voucher(const base::Json& message, const chain::ValidBlock& tip);

    VoucherFile& file_;
    Supplier member_;
    std::int64_t next_ = 0;  // the first index in the member's file that is not dealt with
    bool has_forged_ = false;
};

}  // namespace vouchers
