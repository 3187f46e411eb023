// SPDX-License-Identifier: Apache-2.0
// Verifies requests with the library of Standard Webhooks.  Prints each event, or why it is refused.
const {Webhook} = require("standardwebhooks");

const {secret, requests} = JSON.parse(require("node:fs").readFileSync(0, "utf8"));
console.log(JSON.stringify(requests.map(({body, headers}) => {
  try {
    return new Webhook(secret).verify(body, headers);
  } catch (error) {
    return error.message;
  }
})));
