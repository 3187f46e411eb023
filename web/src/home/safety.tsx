// SPDX-License-Identifier: Apache-2.0
// What admins and managers must know about the loss of a node.  The first page does not load it.
import type {VNode} from "preact";
import {Backups} from "../network/backups";
import {AfterRestore} from "./after_restore";
import {Survival} from "./survival";

export const Safety = (): VNode => (
  <>
    <AfterRestore />
    <Backups isQuiet />
    <Survival />
  </>
);
