// Node.js loads this before the OpenID provider, to give it the port and the clock of a recording.  The key of each
// person follows from the address of the provider, so that must never change.
const {Server} = require("node:http");

const PORT = 18055;  // no other test uses it
const {listen} = Server.prototype;
Server.prototype.listen = function (_, ...others) {
  return listen.call(this, PORT, ...others);
};

const {now} = Date;
Date.now = () => now() + 1000 * Number(process.env.CLOCK_AHEAD);
