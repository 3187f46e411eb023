// SPDX-License-Identifier: Apache-2.0
export * from "./actions.js";
export * from "./certificate_picture.js";
export * from "./certificate_status.js";
export * from "./certificates.js";
export {readChanges} from "./changes.js";
export * from "./check_certificate.js";
export {Client} from "./client.js";
export {createProof} from "./create_proof.js";
export {isSiteUrl, isTranscript, verifyCredential} from "./credential.js";
export {isSealed} from "./disclosures.js";
export {
  ApiError, ArgumentError, CertificateError, FunctionChangedError, IncompleteError, InputError, JotchainError,
  LostError, NetworkError, NewReadersError, NotFinalError, RefusedError, SignedOutError, UnconfirmedError,
  VerificationError, WrongOrganisationError, WrongPassphraseError,
} from "./errors.js";
export {watchEvents} from "./events.js";
export {fileDetails, fileLimits, isFile} from "./file_values.js";
export {downloadFile, uploadFile} from "./files.js";
export {
  listJoinRequests, readJoinRequest, readOrganisationRequest, requestToJoin,
} from "./join_requests.js";
export * from "./notarise.js";
export {extractFile, hashFile, isNotaryProof, verifyNotaryProof} from "./notary_proof.js";
export {listCreatedKeys} from "./outcome.js";
export {prepareUpdate, updateRecord} from "./partial_update.js";
export {PrivateValue} from "./private_value.js";
export {createRecordCertificate} from "./record_certificates.js";
export {verifyRecordCredential} from "./record_credential.js";
export {unwrapToken} from "./saved_text.js";
export {Sealer, privateSchema} from "./schema.js";
export * from "./sign_on.js";
export {TerminalSigner} from "./terminal_signer.js";
export {readSelfSignedToken, readToken} from "./tokens.js";
export {verifyProof} from "./verify_proof.js";
export {verifyStatement} from "./verify_statement.js";
export {checkVouchers} from "./vouchers.js";
export {Wallet} from "./wallet.js";
export {copyWalletFile, createWallet, importWallet, openWallet} from "./wallet_file.js";
