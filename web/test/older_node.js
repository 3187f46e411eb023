// SPDX-License-Identifier: Apache-2.0
// Browsers have these methods of arrays, but the Node.js of Debian 12 lacks them.
const IN_PLACE = {toReversed: "reverse", toSorted: "sort"};

for (const [name, inPlace] of Object.entries(IN_PLACE))
  if (!(name in Array.prototype))
    Reflect.defineProperty(Array.prototype, name, {
      value(...values) {
        return [...this][inPlace](...values);
      },
    });

// It lacks these too.  A test that needs one must also fail with a later Node.js.
delete Array.prototype.toSpliced;
delete Array.prototype.with;
delete Map.groupBy;
