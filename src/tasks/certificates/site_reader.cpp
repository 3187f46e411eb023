// SPDX-License-Identifier: Apache-2.0
#include "certificates/site_reader.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/loose_json.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/private_values.hpp"

namespace certificates {

using namespace client;
using base::Json;

void SiteReader::read(const std::string& collection, const RecordSelection& selection,
                      const std::function<void(ListedRecord)>& visit, Values values) const {
    if (request_record_count(node, collection) == 0) return;
    auto listed = std::make_shared<registers::Table>(*request_collection(node, collection));
    // A condition can name an optional column that no record has had yet.
    for (const auto& condition : selection.conditions)
        if (!listed->find(condition.column)) listed->columns.push_back({condition.column});
    RecordReader reader{node, listed, wallet};
    if (values == Values::only_public) reader.skip_private_values();
    bool has_private = listed->has_private();
    const auto require_access = [&] {
        if (values == Values::all && has_private && !reader.can_read_private())
            throw RefusedError{reader.note()};
    };
    require_access();
    reader.read(selection, [&](ListedRecord record) {
        has_private = has_private || has_digests(record.stored);
        visit(std::move(record));
    });
    require_access();  // The reader continues without private values if it loses the access.
}

bool lacks_private_value(const Json& certificate) {
    const auto is_missing = [](const Json& value) {
        const auto missing = registers::Missing::from_marker(value);
        return missing && missing->cause != registers::Cause::erased;
    };
    const auto& parts = base::loose::member_or_null(certificate, "credential");
    return std::ranges::any_of(base::loose::items_or_none(parts), is_missing) ||
           std::ranges::any_of(members_of(certificate), is_missing, &base::JsonMember::value);
}

}  // namespace certificates
