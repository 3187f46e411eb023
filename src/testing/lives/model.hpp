// SPDX-License-Identifier: Apache-2.0
// What the users of a register believe that it holds.  The model uses no code of the product, and
// knows nothing of digests, stored forms or versions of the contract.
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "lives/register.hpp"

namespace lives {

/// Texts by the id of their column.  An empty text means no value.
using Values = std::map<std::string, std::string>;

/// A private value or reason.
struct Secret {
    std::string text;
    bool is_unique = false;   // only its copies have this text, so a check can search for it
    std::string column = {};  // the id of the one that had it last; empty for a reason
    std::optional<int> lost_day = {};
    std::optional<int> erased_day = {};
    bool is_reprieved = false;  // another organisation has erased it, so it stays a further week
};

/// Nodes may or may not have deleted a value that is fading.
enum class Fate : std::uint8_t { kept, fading, gone };

struct Cell {
    std::string text = {};
    std::optional<std::size_t> secret = {};  // index in Model::secrets
    bool is_erased = false;
    std::string author = {};
    std::size_t sign_offs_declared = 0;  // when the author wrote it
    bool is_skipped = false;  // it was empty at a change of type, so the next write drops it
    bool is_moved = false;  // a handwritten action has taken its value, which counts as an erasure
    bool is_unclear = false;  // it was erased after a change of type had found it empty

    [[nodiscard]] bool is_gone() const { return is_erased || is_moved; }
    [[nodiscard]] std::string show() const { return is_erased ? "" : text; }
};

struct Signature {
    std::string signer;
    Values seen;  // `tool.serial` too
};

/// A record after one write.
struct Version {
    std::string key = {};
    std::string owner = {};
    bool exists = false;
    std::map<std::string, Cell> cells = {};            // by the id of their column
    std::map<std::string, Signature> signatures = {};  // by the name of their sign-off
    std::set<std::string> writers = {};                // of this version and all earlier ones
    Cell reason = {};
    int day = 0;
    std::int64_t height = 0;

    [[nodiscard]] Cell cell(const std::string& id) const;
};

/// Who changes which record, and why.
struct Act {
    std::string user;
    std::string organisation;
    std::string key;
    std::string reason = {};
};

struct Model {
    Register declared;
    std::map<std::string, std::vector<Version>> histories = {};  // by key, the oldest first
    std::map<int, Register> earlier_declarations = {};  // by the last day at whose end they held
    std::vector<Secret> secrets = {};
    Values serials = {{"T1", "1"}, {"T2", "2"}};  // of the tools
    int unique_numbers = 0;
    std::map<std::string, int> skipped_numbers = {};  // by organisation
    std::set<std::string> cleared = {};  // the ids of the columns that have had a cell taken away
    std::string exported_file = {};
    std::optional<std::size_t> saved_secret = {};  // in a filter of kPartialUser
    int today = 0;
    std::int64_t height = 0;  // the next version is in this block or just before it

    /// Returns the records that existed at the end of a day.
    [[nodiscard]] std::vector<Version> list_records(int day) const;
    /// Returns the last version, or an empty one.
    [[nodiscard]] Version find(const std::string& key) const;
    [[nodiscard]] std::string find_next_number(const std::string& organisation) const;
    /// Returns the running number that follows.
    int skip_numbers(const std::string& organisation, int count);
    /// Returns what a reader of the record and of its tool sees now.
    [[nodiscard]] Values show(const Version& record) const;
    [[nodiscard]] bool is_locked(const Version& record) const;
    [[nodiscard]] bool is_outdated(const Version& record) const;
    /// Returns the result of the present formula.
    [[nodiscard]] static std::string compute(const Version& record, const Column& column);
    [[nodiscard]] bool passes_check(const Column& column, const std::string& text) const;
    [[nodiscard]] bool passes_checks(const Version& record) const;
    [[nodiscard]] Fate fate_of(const Cell& cell) const;

    /// Returns digits for a private value or a reason, which nothing else in this life has.
    std::string make_unique_number();

    // These record what the product has accepted.

    /// Creates the record, or changes these values of it.
    void write(const Act& act, const Values& values);
    /// Takes a private value out of its cell by a correction.
    void empty_cell(const Act& act, const std::string& id);
    void remove(const Act& act);
    void sign(const Act& act, const std::string& sign_off);
    void unsign(const Act& act, const std::string& sign_off);
    void hand_over(const Act& act, const std::string& to);
    void move_value(const Act& act, const std::string& from, const std::string& to);
    void erase(const Act& act, const std::string& id);
    void wait(int days);
    void add_column(const Column& column);
    void rename_column(const std::string& id, const std::string& name);

  private:
    Cell make_cell(const Act& act, const std::string& text, bool is_private);
    void recompute(Version& record) const;
    void append(const Act& act, Version next);
};

}  // namespace lives
