// SPDX-License-Identifier: Apache-2.0
#include "client/private_values.hpp"

#include <algorithm>

#include "api/request.hpp"
#include "base/loose_json.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/sign_in.hpp"

namespace client {

using base::Json;
using registers::Cause;
using registers::Missing;

Json mark_digests(const Json& value, Cause cause) {
    return contract::reveal(value,
                            [cause](const std::string&) { return Missing{cause}.to_marker(); });
}

std::string try_private_request(const std::string& collection,
                                const std::function<void()>& request) {
    const auto heading = "The private values in " + collection + " are not shown. ";
    try {
        request();
        return {};
    } catch (const RefusedError& why) {
        return heading + why.what();
    } catch (const UsageError& why) {
        return heading + "They need a wallet with the role reads_" + collection + ". " + why.what();
    }
}

PrivateValues PrivateValues::request(const Node& node, const std::string& collection,
                                     const std::string& key, std::optional<std::int64_t> height,
                                     jose::Signer* wallet) {
    auto path = "/v1/private/" + base::percent_encode(collection) + '/' + base::percent_encode(key);
    if (height) path += "?at=" + std::to_string(*height);
    return from_answer(node.get_signed_in(path, wallet));
}

PrivateValues PrivateValues::from_answer(const Json& answer) {
    PrivateValues values;
    for (const auto& [digest, item] : members_of(member_of(answer, "private"))) {
        if (item.find("organisations") != nullptr)
            values.readers_[digest] = texts_of(item, "organisations");
        if (auto missing = Missing::from_item(item)) {
            MissingValue value{digest, std::move(*missing)};
            values.missing_.try_add(value);
            continue;
        }
        values.add_checked(digest, text_of(item, "disclosure"));
    }
    const auto& compact =
        base::loose::items_or_none(base::loose::member_or_null(answer, "disclosures"));
    values.disclosures_.reserve(values.disclosures_.entries().size() + compact.size());
    for (const Json& item : compact) {
        const auto text = item.string() != nullptr ? *item.string() : std::string_view{};
        values.add_checked(text.substr(0, text.find('~')), text.substr(text.find('~') + 1));
    }
    return values;
}

void PrivateValues::add_checked(std::string_view digest, std::string_view text) {
    auto disclosure = contract::parse_disclosure(text);
    if (!disclosure || disclosure->digest != digest)
        throw RefusedError{"The node sent a private value that does not match its digest."};
    disclosures_.try_add(*disclosure);
}

const contract::Disclosure* PrivateValues::find(const std::string& digest) const {
    return disclosures_.find(digest);
}

registers::Cell PrivateValues::open(const std::string& digest) const {
    if (const auto* disclosure = find(digest)) return disclosure->value;
    const auto* found = missing_.find(digest);
    return std::unexpected{found == nullptr ? Missing{Cause::withheld} : found->missing};
}

Json PrivateValues::reveal(const Json& value) const {
    return contract::reveal(value, [this](const std::string& digest) {
        return registers::write_marked_cell(open(digest));
    });
}

std::optional<std::vector<std::string>> PrivateValues::find_readers(const Json& stored) const {
    std::optional<std::vector<std::string>> common;
    if (readers_.empty()) return common;
    const auto text = base::write_json(stored);
    for (const auto& digest : contract::find_digests(text)) {
        const auto found = readers_.find(std::string{digest});
        if (found == readers_.end()) continue;
        if (!common) common = found->second;
        std::erase_if(*common,
                      [&](const auto& id) { return std::ranges::count(found->second, id) == 0; });
    }
    return common;
}

bool PrivateValues::has_missing(Cause cause) const {
    return std::ranges::any_of(missing_.entries(), [cause](const MissingValue& value) {
        return value.missing.cause == cause;
    });
}

bool PrivateValues::has_undelivered() const { return has_missing(Cause::not_delivered); }

bool PrivateValues::has_withheld() const { return has_missing(Cause::withheld); }

}  // namespace client
