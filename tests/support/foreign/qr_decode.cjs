// Reads the QR code in a picture with jsQR.  `pixels` is RGBA in base64.
const {pixels, width, height} = JSON.parse(require("node:fs").readFileSync(0, "utf8"));
const code = require("jsqr")(new Uint8ClampedArray(Buffer.from(pixels, "base64")), width, height);
console.log(JSON.stringify(code?.data ?? null));
