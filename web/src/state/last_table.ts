// SPDX-License-Identifier: Apache-2.0
// The table whose list, view or record the user has left for the page Import.
import {route} from "./router";
import {walletId} from "./session";

export const lastTable = {name: ""};
route.subscribe(([page]) => page !== "import" && (lastTable.name = ""));
walletId.subscribe(() => (lastTable.name = ""));
