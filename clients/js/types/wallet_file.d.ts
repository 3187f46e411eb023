import { Wallet } from "./wallet.js";
export declare const WALLET_BYTES_MAX = 65536;
/** Returns a wallet for a private key that is not encrypted. @param {JsonWebKey} privateKey */
export declare function importWallet(privateKey: JsonWebKey): Promise<Wallet>;
/** @param {string | Uint8Array} saved the content of a wallet file @param {string} passphrase */
export declare function openWallet(saved: string | Uint8Array, passphrase: string): Promise<Wallet>;
/** Returns the content of a file with the same key and another passphrase.
 * @param {string | Uint8Array} saved @param {string} passphrase @param {string} newPassphrase */
export declare function copyWalletFile(saved: string | Uint8Array, passphrase: string, newPassphrase: string): Promise<string>;
/** Returns a new wallet and the content of its file, which is the only copy of the key.
 * Every network accepts the default size.  `key_bits_max` of `client.welcome()` has the largest.
 * @param {string} passphrase @param {{bits?: number}} [options] */
export declare function createWallet(passphrase: string, { bits }?: {
    bits?: number;
}): Promise<{
    wallet: Wallet;
    file: string;
}>;
