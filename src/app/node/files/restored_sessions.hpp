// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "store/data_dir.hpp"

namespace node {

/// Ends all sessions, confirmations of API keys and published views if `restored.json` is new,
/// because the disk does not know which of them have ended.  It also pauses webhooks and mail.
/// Call it before anything reads them.
///
/// A node that does not vote keeps that file.  So `restored.seen` has the time of its last change.
void end_restored_sessions(const store::DataDir& dir, const std::string& home);
/// Call it when the node itself has changed `restored.json`, which is no new restore.
void note_restore_mark(const store::DataDir& dir, const std::string& home);

}  // namespace node
