"""What the tests of the libraries in clients/ have in common."""
import re
import subprocess

from harness import CLIENTS, ENV, FOLDER, create_network


def run(*command, **variables):
    result = subprocess.run(command, env=ENV | variables, timeout=1200, capture_output=True, text=True)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def fails(error_type, function, *arguments, **options):
    """Returns the error that the call must raise."""
    try:
        result = function(*arguments, **options)
    except error_type as error:
        return error
    raise AssertionError(f"{result} instead of {error_type}")


def start_node(second_admin):
    """Returns a node that also speaks TLS, with a self-signed certificate."""
    certificate, key = FOLDER / "api.crt", FOLDER / "api.pem"
    run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
        "-subj", "/CN=test", "-keyout", key, "-out", certificate)
    node, = create_network("clients", 1, "--interval", 1, *second_admin.registration("admin,reads_students"))
    return node.start("--alone", "--tls-cert", certificate, "--tls-key", key)


def check_readme(library, node, interpreter, file, **variables):
    """Runs the example, which registers the student S001, and compares its output with that in the README."""
    example, output = re.findall(r"```\w+\n(.*?)```", (CLIENTS / library / "README.md").read_text(), re.S)
    (FOLDER / file).write_text(example)
    printed = run(interpreter, FOLDER / file, node.api, node.home / "wallet.jwe", node.network, **variables)
    assert printed == output, printed
