"""A certificate authority with server and client certificates, created with openssl."""

import ssl
import subprocess

from . import parts

CA_KEY_USAGE = "keyUsage=critical,keyCertSign,cRLSign"  # Python refuses a CA without this extension.


class Authority:
    """Creates ca.crt in `folder`, and NAME.crt and NAME.key for each `issue`."""

    def __init__(self, workspace, name="ca"):
        self.workspace = workspace
        self.folder = workspace.folder(f"{name}-certificates")
        workspace.give(self.folder, 0o755)
        self.certificate = self.folder / "ca.crt"
        self._key = self.folder / "ca.key"
        self._openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2",
                      "-addext", CA_KEY_USAGE, "-subj", f"/CN={name}", "-keyout", self._key, "-out", self.certificate)

    def issue(self, name, days=2, address="127.0.0.1", host=None):
        """Returns the files (certificate, key) for a server or a client. The certificate has expired if `days` is negative.

        With `host`, it is valid for that name instead of the address."""
        certificate, key = self.folder / f"{name}.crt", self.folder / f"{name}.key"
        request, extensions = self.folder / f"{name}.csr", self.folder / f"{name}.ext"
        self._openssl("req", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                      "-subj", f"/CN={name}", "-keyout", key, "-out", request)
        subject = f"DNS:{host}" if host else f"IP:{address}"
        extensions.write_text(f"subjectAltName={subject}\nextendedKeyUsage=serverAuth,clientAuth\n")
        self._openssl("x509", "-req", "-days", days, "-in", request, "-CA", self.certificate, "-CAkey", self._key,
                      "-CAcreateserial", "-extfile", extensions, "-out", certificate)
        self.workspace.give(certificate, 0o644)
        self.workspace.give(key, 0o600)
        return certificate, key

    def context(self, certificate=None, key=None):
        """Returns the SSL context for clients of these servers."""
        context = ssl.create_default_context(cafile=self.certificate)
        if certificate:
            context.load_cert_chain(certificate, key)
        return context

    @staticmethod
    def _openssl(*arguments):
        command = [parts.program("openssl"), *map(str, arguments)]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        if done.returncode:
            raise RuntimeError(f"{' '.join(command)}: {done.stderr}")
