// SPDX-License-Identifier: Apache-2.0
// The table whose list, view or record the user has left for a page that is about one table.
import {route} from "./router";
import {walletId} from "./session";

export const lastTable = {name: ""};
route.subscribe(
  ([page]) => !["import", "design", "rights"].includes(page) && (lastTable.name = ""),
);
walletId.subscribe(() => (lastTable.name = ""));
