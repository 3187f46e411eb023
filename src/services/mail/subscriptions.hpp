// SPDX-License-Identifier: Apache-2.0
// Who gets the daily mail, and which mails are due.  It has no clock and no disk of its own.
//
// A member can name any address, so the node first sends a code to it.  That alone could flood a
// stranger's mailbox.  So the codes of the last 24 hours are counted for each wallet, for each
// mailbox and for the node, and this list is saved with the subscriptions.  An address that is not
// confirmed is only in memory.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"

namespace mail {

inline constexpr const char* kSubscribersFile = "mail.txt";
inline constexpr std::size_t kSubscribersMax = 1'000;
inline constexpr std::int64_t kCodesPerMailboxMax = 3;
inline constexpr std::int64_t kCodesPerWalletMax = 5;
inline constexpr std::int64_t kCodesPerNodeMax = 500;
inline constexpr std::int64_t kCodeSeconds = 3'600;
inline constexpr std::int64_t kGuessesMax = 5;
/// An address is deleted when its wallet has not had the right to get mail for so long.
inline constexpr std::int64_t kBarredDaysMax = 30;
inline constexpr std::size_t kSavedBytesMax = 1 << 20;

/// The pause between failed attempts doubles from 2 seconds to 15 minutes.
class Backoff {
  public:
    void add_failure(base::Time now);
    /// A clock that was set back ends the pause.
    [[nodiscard]] bool is_over(base::Time now) const {
        return now < failed_ || now.seconds >= failed_.seconds + pause_seconds_;
    }

  private:
    base::Time failed_;
    std::int64_t pause_seconds_ = 0;
};

struct Recipient {
    base::WalletId wallet;
    std::string address;
    std::string language;
    std::string code = {};  // empty for the daily mail
};

/// What a person sees in the settings.
struct Subscription {
    std::string address;  // empty if none is confirmed
    std::string language;
    std::string unconfirmed_address;
    bool is_refused = false;  // the server has not accepted the last mail
};

/// Any thread may call it.  Days are counted from 1970-01-01.
class Subscriptions {
  public:
    enum class Refusal : std::uint8_t { too_many_codes, full, no_code, wrong_code };
    enum class Result : std::uint8_t {
        done,      // it was sent, may have been sent, or is not needed
        deferred,  // try again after a pause
        rejected,  // do not try this mail again
    };
    /// Stores the text.  If it throws, so does the function that has called it, and nothing
    /// changes.
    using Save = std::function<void(const std::string&)>;
    /// `saved` is the last text that `save` received.  Damaged lines are ignored.
    Subscriptions(std::string_view saved, Save save);

    [[nodiscard]] Subscription find(const base::WalletId& wallet, base::Time now) const;
    /// For the confirmed address of the wallet, it only sets the language.  Another address gets
    /// the code, and the old one stays until then.
    std::optional<Refusal> subscribe(const Recipient& recipient, base::Time now);
    std::optional<Refusal> confirm(const base::WalletId& wallet, std::string_view code,
                                   base::Time now);
    void unsubscribe(const base::WalletId& wallet);

    /// Returns a code, or else a daily mail if there is a `day`.
    [[nodiscard]] std::optional<Recipient> find_due(base::Time now,
                                                    std::optional<std::int64_t> day) const;
    /// Saves that the mail of this day is sent, before it is, so that no crash repeats it.  Returns
    /// false if the person has ended it or changed the address meanwhile.
    bool reserve_day(const Recipient& recipient, std::int64_t day);
    /// Undoes this for a mail that the server has certainly not taken.
    void release_day(const base::WalletId& wallet);
    void record_right(const base::WalletId& wallet, bool has_right, std::int64_t day);
    void record_result(const Recipient& recipient, Result result, base::Time now, std::int64_t day);

    struct Counts {
        std::int64_t subscribers = 0;
        std::int64_t refused = 0;
    };
    [[nodiscard]] Counts count() const;

  private:
    struct Subscriber {
        std::string address;  // empty after the end; `sent_day` still counts
        std::string language;
        std::int64_t sent_day = 0;
        std::int64_t barred_day = 0;  // since which the wallet has had no right; 0 if it has
    };
    struct IssuedCode {
        base::WalletId wallet;
        std::string mailbox;  // a hash
        base::Time time;
    };
    struct Saved {
        std::map<base::WalletId, Subscriber> subscribers;
        std::vector<IssuedCode> codes;
    };
    struct Attempts {
        std::int64_t done_day = 0;
        Backoff backoff = {};
        bool is_refused = false;
    };
    struct OpenCode {
        Recipient recipient;
        base::Time issued;
        std::int64_t guesses = 0;
        Attempts attempts = {};

        [[nodiscard]] bool is_valid(base::Time now) const;
    };

    void load_line(std::string_view line);
    void replace(Saved next);
    void replace(const base::WalletId& wallet, Subscriber subscriber);
    [[nodiscard]] Subscriber find_subscriber(const base::WalletId& wallet) const;
    [[nodiscard]] bool has_room_for(const base::WalletId& wallet) const;

    const Save save_;
    mutable std::mutex mutex_;  // guards the rest, and is held while `save_` runs
    Saved saved_;
    std::map<base::WalletId, OpenCode> open_codes_;
    std::map<base::WalletId, Attempts> daily_;
};

}  // namespace mail
