// SPDX-License-Identifier: Apache-2.0
// The labels of a collection, and the titles by which people know its records.
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "client/records.hpp"
#include "registers/register.hpp"

namespace tables {

using TextMap = std::map<std::string, std::string>;

/// Returns the key itself if the map lacks it.
std::string find_or_keep(const TextMap& texts, const std::string& key);

/// What the contract of a collection says about it in one language.
class LabelledCollection {
  public:
    LabelledCollection(const registers::Register& contract, const std::string& name,
                       std::string language);

    [[nodiscard]] const registers::Table& description() const { return description_; }
    /// It is empty unless the contract names one.
    [[nodiscard]] const std::string& time_zone() const { return time_zone_; }
    /// A member without a label has its name in words.
    [[nodiscard]] std::string label(const std::string& path) const;
    [[nodiscard]] std::string label_choice(const std::string& path,
                                           const std::string& choice) const;
    /// These two leave out the labels that the import could mistake for others.
    [[nodiscard]] TextMap label_members() const;
    [[nodiscard]] TextMap label_choices(const std::string& path) const;
    /// Returns the title, such as `{maker} {serial}`, and the one for those who cannot read it.
    [[nodiscard]] std::vector<std::string> list_title_patterns() const;
    [[nodiscard]] std::vector<std::string> list_members_in(const std::string& pattern) const;

  private:
    registers::Table description_;  // with its derived columns
    std::string language_;
    std::string time_zone_;
};

/// Reads titles as web/src/registers/titles.ts does.  It throws as the requests of its node do.
class TitleReader {
  public:
    struct Settings {
        std::string language;
        std::optional<std::int64_t> at = {};  // the block after which records are read
        /// For a collection that is not declared.  The default is `name` or `title`.
        TextMap title_members = {};
        /// Without it, dates and decimals keep their stored form.
        std::function<std::string(const registers::ColumnType&, const base::Json&,
                                  const std::string& time_zone)>
            spell = {};
    };
    TitleReader(client::Node node, Settings settings);

    /// The result is valid as long as the reader.
    const LabelledCollection& describe(const std::string& collection);
    /// These two return the titles by key, for those records that exist and have one.
    TextMap read(const std::string& collection, const std::set<std::string>& keys, int depth = 0);
    TextMap make_titles(const std::string& collection,
                        const std::vector<client::ListedRecord>& records, int depth = 0);
    [[nodiscard]] bool has_private_values() const { return has_private_values_; }

  private:
    TextMap guess_titles(const std::string& collection,
                         const std::vector<client::ListedRecord>& records);

    client::Node node_;
    Settings settings_;
    registers::Registers contracts_;
    std::vector<registers::SharedTable> listed_;
    std::map<std::string, LabelledCollection> described_;
    bool has_private_values_ = false;
};

}  // namespace tables
