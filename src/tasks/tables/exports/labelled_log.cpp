// SPDX-License-Identifier: Apache-2.0
#include "tables/exports/labelled_log.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <functional>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/invisible.hpp"
#include "base/loose_json.hpp"
#include "client/organisations/party_names.hpp"
#include "contract/contract.hpp"
#include "contract/formats.hpp"
#include "registers/action_description.hpp"
#include "registers/cell.hpp"
#include "registers/cell_text.hpp"
#include "registers/labels.hpp"
#include "tables/exports/request_checks.hpp"
#include "tables/exports/titles.hpp"
#include "tables/record_comparison.hpp"
#include "text/local_formats.hpp"
#include "zones/zones.hpp"

namespace tables {

namespace loose = base::loose;
using base::Json;

namespace {

/// Each row repeats its words.
bool is_glossary(const Json& value) {
    constexpr std::size_t kWordBytesMax = 1'000;
    return value.members() != nullptr &&
           std::ranges::all_of(*value.members(), [](const base::JsonMember& word) {
               return word.value.string() != nullptr &&
                      word.value.string()->size() <= kWordBytesMax;
           });
}

TextMap read_glossary(const Json& wording, const char* name) {
    TextMap words;
    for (const auto& [key, word] : loose::members_or_none(wording, name))
        words[key] = *word.string();
    return words;
}

/// Replaces the first `{}` by the first value, and so on.
std::string fill_blanks(std::string sentence, const std::vector<std::string>& values) {
    std::size_t position = 0;
    for (const auto& value : values) {
        position = sentence.find("{}", position);
        if (position == std::string::npos) break;
        sentence.replace(position, 2, value);
        position += value.size();
    }
    return sentence;
}

/// Returns one side of a change as an object whose members have their present names.
Json read_logged_side(const Json& change, const char* side, const registers::Table& description) {
    const Json* record = change.find(side);
    if (record == nullptr) return Json::object();
    if (!has_own_members(*record)) return Json::object({{"value", *record}});
    auto renamed = Json::object();
    for (const auto& [name, value] : *record->members())
        renamed.set(description.lineage.current_name(name), value);
    return renamed;
}

const Json& find_last_version(const Json& change) {
    return loose::member_or_null(change, change.find("after") != nullptr ? "after" : "before");
}

/// Returns the present names of the members that the change lists, in the order of the source.
std::vector<std::string> list_logged_members(const Json& change,
                                             const registers::Table& description) {
    std::set<std::string> present;
    for (const auto& name :
         loose::list_texts(change, change.find("erased") != nullptr ? "erased" : "changed"))
        present.insert(name.empty() ? "value" : description.lineage.current_name(name));
    if (const Json& last = find_last_version(change); !last.is_null() && !has_own_members(last))
        present.insert("value");
    std::vector<std::string> names{present.begin(), present.end()};
    std::ranges::stable_sort(
        names, {}, [&](const std::string& name) { return rank_column(description, name); });
    return names;
}

/// Whether only a new version of the contract has renamed, added or removed the member.  Two values
/// that the caller cannot read look the same, but may differ.
bool is_changed_by_contract(const LogEntry::Member& member, const registers::Table& description) {
    const auto& [name, before, after] = member;
    if (before == after) return !registers::has_missing_part(after);
    if (description.lineage.is_removed(name)) return after.is_null();
    return before.is_null() && description.lineage.defaults.contains(name) &&
           description.lineage.defaults.at(name) == after;
}

class LabelledWording final : public LogWording {
  public:
    LabelledWording(const client::Node& node, const Json& wording)
        : words_{read_glossary(wording, "words")},
          labels_{read_glossary(wording, "labels")},
          formats_{read_glossary(wording, "formats")},
          local_{loose::text_or_empty(wording, "language") == "de" ? "de" : "en_GB"},
          own_zone_{zones::find(loose::text_or_empty(wording, "time_zone"))},
          parties_{node},
          reader_{node,
                  {.language = loose::text_or_empty(wording, "language"),
                   .title_members = read_glossary(wording, "titles"),
                   .spell = std::bind_front(&LabelledWording::spell, this)}} {}

    [[nodiscard]] bool has_titles() const override { return true; }

    [[nodiscard]] std::string name_column(const std::string& name) const override {
        return word("column", name);
    }

    void prepare(const Json::Array& changes) override {
        std::map<std::string, std::vector<client::ListedRecord>> versions;  // by collection
        std::map<std::string, std::set<std::string>> referred;
        for (const Json& change : changes) {
            const auto collection = loose::text_or_empty(change, "collection");
            const auto& description = reader_.describe(collection).description();
            versions[collection].push_back(
                {loose::text_or_empty(change, "id"),
                 {},
                 registers::Row{description.lineage.current_form(find_last_version(change))}});
            for (const char* side : {"before", "after"}) {
                const auto record = read_logged_side(change, side, description);
                for (const auto& [name, value] : *record.members())
                    if (const auto target = type_of(collection, name).target;
                        !target.empty() && value.string() != nullptr)
                        referred[target].insert(*value.string());
            }
        }
        changed_titles_.clear();
        for (const auto& [collection, records] : versions)
            changed_titles_.merge(reader_.make_titles(collection, records));
        for (const auto& [target, keys] : referred)
            referred_titles_[target] = reader_.read(target, keys);
    }

    LogEntry describe(const Json& change) override {
        auto actions = client::list_action_names(change);
        for (auto& name : actions) name = label(name);
        auto [subject, title] = name_subject(change);
        LogEntry entry{.collection = std::move(subject),
                       .title = std::move(title),
                       .kind = word("change", client::name_kind_of_change(change)),
                       .members = describe_members(change),
                       .person = name_author(change),
                       .organisation =
                           name_organisation(loose::text_or_empty(change, "organisation")),
                       .actions = local_.write_list(actions),
                       .approvals = describe_approvals(change)};
        for (const auto& reason : client::list_reasons(change))
            if (auto written = write_part(reason); !written.empty())
                entry.reasons.push_back(std::move(written));
        return entry;
    }

  private:
    [[nodiscard]] std::string sentence(const std::string& name,
                                       const std::string& otherwise) const {
        const auto found = words_.find(name);
        return found == words_.end() ? otherwise : found->second;
    }

    [[nodiscard]] std::string word(const std::string& topic, const std::string& name) const {
        return sentence(topic + '.' + name, name);
    }

    [[nodiscard]] std::string label(const std::string& name) const {
        return labels_.contains(name) ? labels_.at(name) : registers::write_in_words(name);
    }

    [[nodiscard]] std::string label(const std::string& collection,
                                    const std::string& member) const {
        const auto found = labels_.find(collection + '.' + member);
        return found == labels_.end() ? label(member) : found->second;
    }

    registers::ColumnType type_of(const std::string& collection, const std::string& member) {
        const auto found = formats_.find(collection + '.' + member);
        if (found == formats_.end())
            return reader_.describe(collection).description().type_of(member);
        return registers::read_column_type(
            Json::object({{"format", found->second}, {"type", "string"}}));
    }

    std::string name_organisation(const std::string& id) {
        return id.empty() ? id : parties_.show(contract::Format::Kind::organisation, id);
    }

    [[nodiscard]] std::string name_author(const Json& author) const {
        auto name = loose::text_or_empty(author, "name");
        if (author.find("held") == nullptr) return name;
        return fill_blanks(sentence("person.held", "{} (signed by the organisation's node)"),
                           {name});
    }

    [[nodiscard]] std::string describe_approvals(const Json& change) const {
        const Json* proposer = change.find("proposer");
        if (proposer == nullptr) return {};
        std::vector<std::string> admins;
        for (const Json& admin : loose::items_or_none(loose::member_or_null(change, "approvals")))
            admins.push_back(name_author(admin));
        return base::escape_invisible(
            fill_blanks(sentence("person.approved", "proposed by {}, approved by {}"),
                        {name_author(*proposer), local_.write_list(admins)}));
    }

    /// Returns the collection or the kind of the record, and its title.
    std::pair<std::string, std::string> name_subject(const Json& change) {
        const auto collection = loose::text_or_empty(change, "collection");
        const auto key = loose::text_or_empty(change, "key");
        if (!contract::is_protocol_collection(collection)) {
            const auto title = changed_titles_.find(loose::text_or_empty(change, "id"));
            return {label(collection), title == changed_titles_.end() ? key : title->second};
        }
        const auto name = key.contains('.') ? key.substr(key.find('.') + 1) : key;
        if (collection == "wallets")
            return {word("subject", "wallet"),
                    loose::text_or_empty(find_last_version(change), "name")};
        if (collection == "epochs") return {word("subject", "contract"), name};
        if (collection == "functions") return {word("subject", "function"), name};
        if (key.starts_with("organisation."))
            return {word("subject", "organisation"), name_organisation(name)};
        if (key == "organisations") return {"", word("subject", key)};
        return {word("subject", "role"), name};
    }

    std::vector<LogEntry::Member> describe_members(const Json& change) {
        const auto collection = loose::text_or_empty(change, "collection");
        const auto& description = reader_.describe(collection).description();
        const auto before = read_logged_side(change, "before", description);
        const auto after = read_logged_side(change, "after", description);
        const bool is_update = change.find("before") != nullptr && change.find("after") != nullptr;
        const auto converted = loose::list_texts(change, "converted");
        std::vector<LogEntry::Member> members;
        for (const auto& name : list_logged_members(change, description)) {
            const LogEntry::Member stored{name, loose::member_or_null(before, name),
                                          loose::member_or_null(after, name)};
            if (is_bookkeeping(change, stored) ||
                (is_update && !std::ranges::contains(converted, name) &&
                 is_changed_by_contract(stored, description)))
                continue;
            members.push_back({label(collection, name),
                               write_value(collection, name, stored.before),
                               write_value(collection, name, stored.after)});
        }
        return members;
    }

    /// Whether the member only counts the changes, or repeats what other columns say.
    bool is_bookkeeping(const Json& change, const LogEntry::Member& member) {
        const auto collection = loose::text_or_empty(change, "collection");
        const auto& name = member.name;
        if (contract::is_protocol_collection(collection))
            return name == "token" || name == "height";
        if (reader_.describe(collection).description().is_declared)
            return name == registers::kRevisionArgument;
        return (name == "by" || name.ends_with("_by")) &&
               member.after == loose::member_or_null(change, "wallet");
    }

    std::string write_value(const std::string& collection, const std::string& member,
                            const Json& value) {
        // The reader does not mark the `[]` of a private member that has been replaced.
        if (registers::is_removed_value(value, type_of(collection, member))) return {};
        if (value.string() == nullptr)
            return value.boolean() != nullptr ? spell({}, value, {}) : write_parts(member, value);
        // The log has hashes in place of these members of the protocol.  Their beginning is enough.
        static const std::set<std::string> kHashed{"collections", "description", "jwk", "source"};
        const auto& stored = *value.string();
        if (contract::is_protocol_collection(collection) && kHashed.contains(member))
            return fmt::format("{:.8}…", stored);
        const auto type = type_of(collection, member);
        if (!type.target.empty()) return find_or_keep(referred_titles_[type.target], stored);
        if (!type.choices.empty()) return reader_.describe(collection).label_choice(member, stored);
        return spell(type, value, reader_.describe(collection).time_zone());
    }

    /// Writes a text, a number or a truth value.  An old version may lack the present type.
    std::string spell(const registers::ColumnType& type, const Json& value,
                      const std::string& time_zone) {
        auto stored = write_cell(value);
        if (value.boolean() != nullptr) return word("value", stored);
        if (type.is(registers::kOrganisationType) || type.is(registers::kWalletType))
            return parties_.show(type.kind->format.value(), stored);
        if (type.is(registers::kDecimalType) && contract::parse_decimal(stored, type.decimals))
            return local_.write_decimal(stored);
        if (const auto days = contract::parse_date(stored); days && type.is(registers::kDateType))
            return local_.write_date(*days);
        if (const auto seconds = contract::parse_instant(stored);
            seconds && type.is(registers::kInstantType))
            return local_.write_time(*seconds, choose_zone(time_zone));
        return stored;
    }

    /// Without a known zone, it returns that of the user.
    [[nodiscard]] text::TimeZone choose_zone(const std::string& time_zone) const {
        const auto zone = zones::find(time_zone);
        return zone ? zone : own_zone_;
    }

    /// An object becomes `address.street: Elm Row, address.town: Ostervik`.
    std::string write_parts(const std::string& path, const Json& value, bool is_inner = false) {
        const auto part = registers::find_files_cell(value).value_or(value);
        if (!has_own_members(part)) return (is_inner ? path + ": " : "") + write_part(part);
        std::vector<std::string> parts;
        for (const auto& [name, inner] : *part.members())
            parts.push_back(write_parts(fmt::format("{}.{}", path, name), inner, true));
        return fmt::format("{}", fmt::join(parts, ", "));
    }

    std::string write_part(const Json& value) {
        const auto missing = registers::Missing::from_marker(value);
        if (value.is_null() || (missing && missing->cause == registers::Cause::erased)) return {};
        if (missing) return '(' + explain_missing(*missing) + ')';
        return write_cell(registers::describe_markers(value));
    }

    std::string explain_missing(const registers::Missing& missing) {
        if (missing.cause == registers::Cause::not_delivered)
            return fill_blanks(sentence("value.not_delivered", "not delivered by {}"),
                               {missing.by});
        if (missing.organisations.empty()) return word("value", missing.describe());
        auto names = missing.organisations;
        for (auto& name : names) name = name_organisation(name);
        return fill_blanks(sentence("value.not_for_you", "only for {}"),
                           {local_.write_list(names)});
    }

    TextMap words_;
    TextMap labels_;
    TextMap formats_;
    text::LocalFormats local_;
    text::TimeZone own_zone_;
    client::PartyNames parties_;
    TitleReader reader_;
    TextMap changed_titles_;                          // by the id of a change
    std::map<std::string, TextMap> referred_titles_;  // by collection and key
};

}  // namespace

std::unique_ptr<LogWording> make_labelled_wording(const client::Node& node, const Json& wording) {
    request_checks::check_members(wording, "LogWording",
                                  {{"formats", is_glossary},
                                   {"labels", is_glossary},
                                   {"language", request_checks::is_text},
                                   {"time_zone", request_checks::is_text},
                                   {"titles", is_glossary},
                                   {"words", is_glossary}});
    return std::make_unique<LabelledWording>(node, wording);
}

}  // namespace tables
