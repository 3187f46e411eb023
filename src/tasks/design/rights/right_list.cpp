// SPDX-License-Identifier: Apache-2.0
#include "design/rights/right_list.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <string_view>

#include "base/json.hpp"
#include "design/member_uses.hpp"

namespace design {

namespace {

/// Reads one statement, which the parser has accepted.
class RightReader {
  public:
    RightReader(const EditedCollection& edited, TokenRange item)
        : edited_{edited}, text_{edited.text()}, item_{item}, next_{item.first} {}

    RightList read() {
        if (find_member_name(text_, item_) != 0 ||
            !is_one_of({"create", "update", "delete", "erase", "recompute", "read", "step"}))
            return {};
        WrittenRight right{.statement = item_.first};
        auto verbs = take_list();
        if (accept({"with", "any"})) verbs = {kCreateAnyVerb};
        if (!is_one_of({";", "by", "for", "with", "if"}) || is_at_member_list())
            for (const auto& name : take_list()) right.columns.push_back(find_present_name(name));
        const auto states = accept({"from"}) ? take_list() : std::vector<std::string>(1);
        if (accept({"to"})) right.to = take();
        if (accept({"by"})) right.roles = take_list();
        read_options(right);
        RightList rights;
        for (const auto& verb : verbs)
            for (const auto& state : states) {
                right.verb = verb;
                right.from = state;
                rights.push_back(right);
            }
        return rights;
    }

  private:
    void read_options(WrittenRight& right) {
        while (next_ < item_.last && !accept({"if"})) {
            const auto word = take();
            if (word == "owner") right.is_for_any_owner = true;
            if (word == "key") right.needs_own_key = true;
            if (word == "reason") right.needs_reason = true;
            if (word == "history") right.is_without_history = true;
            if (word == "label") right.label = take();
        }
        if (next_ < item_.last) right.condition = text_.spell({next_, item_.last - 1});
        for (; next_ < item_.last; ++next_)
            if (begins_row_search(text_, next_))
                next_ = text_.find_partner(next_);
            else if (const auto* member = find_rules(text_.at(next_).text);
                     member != nullptr && text_.at(next_).kind == lang::Token::Kind::name &&
                     !text_.is(next_ - 1, "."))
                right.tested.push_back(member->name);
    }

    [[nodiscard]] const lang::MemberRules* find_rules(const std::string& name) const {
        for (const auto& member : edited_.declared().members)
            if (member.name == name || std::ranges::contains(member.former_names, name))
                return &member;
        return nullptr;
    }

    [[nodiscard]] std::string find_present_name(const std::string& name) const {
        const auto* member = find_rules(name);
        return member != nullptr ? member->name : name;
    }

    /// A member can have the name of a keyword.
    [[nodiscard]] bool is_at_member_list() const {
        return find_rules(text_.at(next_).text) != nullptr &&
               (text_.is(next_ + 1, ",") || text_.is(next_ + 1, "by") ||
                text_.is(item_.first, "step"));
    }

    [[nodiscard]] bool is_one_of(std::initializer_list<std::string_view> words) const {
        return std::ranges::any_of(words, [this](auto word) { return text_.is(next_, word); });
    }

    bool accept(std::initializer_list<std::string_view> words) {
        auto index = next_;
        for (const auto word : words)
            if (!text_.is(index++, word)) return false;
        next_ = index;
        return true;
    }

    std::string take() { return text_.at(next_++).text; }

    std::vector<std::string> take_list() {
        std::vector words{take()};
        while (accept({","})) words.push_back(take());
        return words;
    }

    const EditedCollection& edited_;
    const SourceText& text_;
    TokenRange item_;
    std::size_t next_;
};

/// Writes a statement up to its condition.  The rights differ only in their verbs, or in `from`.
std::string write_right_head(const RightList& rights) {
    const auto& right = rights.front();
    const bool is_step = right.verb == "step";
    std::vector<std::string> words;
    for (const auto& one : rights) words.push_back(is_step ? base::quote_json(one.from) : one.verb);
    const auto listed = fmt::format("{}", fmt::join(words, ", "));
    auto text = is_step ? right.verb : listed;
    if (right.verb == kCreateAnyVerb) text = "create with any";
    if (!right.columns.empty()) text += fmt::format(" {}", fmt::join(right.columns, ", "));
    if (is_step) text += fmt::format(" from {} to {}", listed, base::quote_json(right.to));
    if (!right.roles.empty()) text += fmt::format(" by {}", fmt::join(right.roles, ", "));
    if (right.is_for_any_owner) text += " for any owner";
    if (right.needs_own_key) text += " with own key";
    if (right.needs_reason && listed != "create") text += " with reason";
    if (right.is_without_history) text += " without history";
    if (!right.label.empty()) text += " label " + base::quote_json(right.label);
    return text;
}

std::string write_right_statement(const RightList& rights) {
    const auto& condition = rights.front().condition;
    return write_right_head(rights) + (condition.empty() ? "" : " if " + condition) + ';';
}

/// Returns the statements that take the place of one.
std::vector<RightList> group_rights(const RightList& rights, std::size_t statement) {
    std::vector<RightList> groups;
    for (const auto& right : rights) {
        if (right.statement != statement) continue;
        const auto group = std::ranges::find_if(groups, [&](const RightList& others) {
            auto other = others.front();
            other.verb = right.verb;
            other.from = right.from;
            return statement != 0 && other == right;
        });
        (group != groups.end() ? *group : groups.emplace_back()).push_back(right);
    }
    return groups;
}

}  // namespace

RightList read_right_list(const EditedCollection& edited) {
    RightList rights;
    for (const auto item : edited.list_items())
        for (const auto& right : RightReader{edited, item}.read()) rights.push_back(right);
    return rights;
}

void write_right_list(EditedCollection& edited, const RightList& rights) {
    auto& text = edited.text();
    auto last = edited.list_items().back();
    for (const auto item : edited.list_items()) {
        const auto old = RightReader{edited, item}.read();
        if (old.empty()) continue;
        last = item;
        const auto groups = group_rights(rights, item.first);
        if (groups.empty()) {
            text.remove(item);
        } else if (groups.front() != old) {
            // The condition stays in place, because the same edit can rename a member in it.
            const auto end = old.front().condition.empty() ? item.last : text.find(item, "if");
            text.replace({item.first, end - 1}, write_right_head(groups.front()));
        }
        for (std::size_t index = 1; index < groups.size(); ++index)
            text.add_after(item, write_right_statement(groups[index]));
    }
    // An addition directly after a removed statement on the same line would be removed with it.
    if (group_rights(rights, last.first).empty()) last = edited.list_members().back();
    for (const auto& group : group_rights(rights, 0))
        text.add_after(last, write_right_statement(group));
}

}  // namespace design
