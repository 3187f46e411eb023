"""With Chromium's virtual authenticator, clerks sign in with one touch.  The browser keeps nothing that opens without
the passkey.  Where no passkey works, the page says why, and can remember the locked file."""
# Threat: kept-wallet
import json

from browser.devtools import Browser
from browser.office import ANNA, IVO, PASSPHRASE, Page, create_office
from browser.passkeys import RESOLVE, add_authenticator, make_certificate, start_trusting_browser, with_host_name
from harness import FOLDER, cache_passphrase_keys
from jotchain import Wallet, WrongPassphraseError
from libraries import fails

cache_passphrase_keys()

node = create_office("passkeys", *IVO.registration(IVO.roles))
node.start("--alone", "--api-rate", 0, *make_certificate())
named = with_host_name(node)
browser = start_trusting_browser()
page = Page(browser, named)


def kept():
    return json.loads(page.run("localStorage['passkey-wallets'] ?? '[]'"))


def ask_for_passkey(tab, person):
    tab.go("#sign-in")
    tab.click("Use a passkey")
    tab.sign_in(person)


def expect_fallback(tab, reason):
    tab.see(reason, "dialog")
    tab.check_accessibility("no_passkey")
    tab.click("Remember the locked file")
    tab.reload()
    tab.go("#sign-in")
    tab.fill("Passphrase", PASSPHRASE)
    tab.click("Sign in")
    tab.see(IVO.name, ".me")
    tab.sign_out()


old = add_authenticator(page, has_prf=False)
ask_for_passkey(page, IVO)
expect_fallback(page, "lack the extension")
assert not kept()
page.call("WebAuthn.removeVirtualAuthenticator", **old)

# The remembered file makes way for the passkey.  Its authenticator says nothing about `prf` before a sign-in.
device = add_authenticator(page, has_prf=True)
page.run("""{
  const create = navigator.credentials.create.bind(navigator.credentials);
  navigator.credentials.create = async (options) =>
    Object.assign(await create(options), {getClientExtensionResults: () => ({})});
}""")
page.go("#sign-in")
page.click("Use a passkey")
page.fill("Passphrase", PASSPHRASE)
page.click("Sign in")
page.see("Your passkey is ready.")
assert len(kept()) == 1 and not page.run("localStorage['wallet-file']")
page.sign_out()
ask_for_passkey(page, ANNA)
page.see("Your passkey is ready.")

page.reload()
page.go("#sign-in")
page.see(f"Continue as {ANNA.name}")
page.check_accessibility("passkeys")
clicks = page.clicks
page.click(f"Continue as {IVO.name}")
page.see(IVO.name, ".me")
assert page.clicks == clicks + 1
page.go("#records/students")
page.click("Register student")
page.fill("ID", "S1")
page.fill("Name", "Pilar Ivanova")
page.fill("Department", "Law")
page.click("Save")
page.see("Pilar Ivanova", "tbody")
assert node.get("/v1/changes?collection=students")["changes"][0]["wallet"] == IVO.id

stored = page.run("JSON.stringify([{...localStorage}, {...sessionStorage}])")
assert PASSPHRASE not in stored and IVO.wallet_file.read_text().split(".")[3] not in stored
(FOLDER / "kept.jwe").write_text(kept()[0]["file"])
fails(WrongPassphraseError, Wallet.open, FOLDER / "kept.jwe", PASSPHRASE)
sent = json.dumps([event["params"] for event in browser.events if event["method"] == "Network.requestWillBeSent"])
assert "login" in sent and kept()[0]["credential"] not in sent and kept()[0]["file"].split(".")[3] not in sent

# A passkey does not outlive a revocation, and opens nothing without its user.
page.sign_out()
page.go("#sign-in")
ANNA.submit(node, {"action": "revoke_wallet", "wallet": IVO.id})
page.click(f"Continue as {IVO.name}")
page.see("Your wallet was revoked")
page.call("WebAuthn.setUserVerified", **device, isUserVerified=False)
page.click(f"Continue as {ANNA.name}")
page.see("The passkey has not unlocked the wallet.")
page.sign_in(ANNA)
page.go("#settings")
page.see("Wallets with a passkey")
page.check_accessibility("passkey_settings")
page.click("Remove from this browser", IVO.name)
assert [one["name"] for one in kept()] == [ANNA.name]
ANNA.submit(node, {"action": "restore_wallet", "wallet": IVO.id})

numeric = Page(browser, node, "#sign-in")
numeric.see("this page has an IP address")
numeric.see("This is my own computer")
numeric.see_no("Use a passkey")

# The user clicks through the warning about the certificate.
warned = Page(Browser(RESOLVE), node)
warned.open(named.api)
warned.wait("the warning", "!!document.querySelector('#proceed-link')")
warned.run("document.querySelector('#proceed-link').click()")
warned.wait("the application", "!!document.querySelector('main')")
ask_for_passkey(warned, IVO)
expect_fallback(warned, "does not trust this page’s certificate")
