# SPDX-License-Identifier: Apache-2.0
"""A client for the HTTP API of a jotchain node, and a verifier of its proofs."""
from .client import Client
from .disclosures import is_sealed
from .errors import (ApiError, ArgumentError, CertificateError, IncompleteError, InputError, JotchainError, LostError,
                     NetworkError, NewReadersError,
                     RefusedError, SignedOutError, UnconfirmedError, VerificationError, WrongOrganisationError,
                     WrongPassphraseError)
from .files import file_details
from .outcome import list_created_keys
from .proofs import verify_proof
from .wallet import Wallet
