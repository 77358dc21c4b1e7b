import shutil, time, pathlib, subprocess
import test_manifests_kubernetes as m
from test_manifests_kubernetes import PGO, SIDECAR, certificates, psql, wait_until
class T(m.Manifests):
    def test_once(self):
        authority = certificates.Authority(self.workspace, "operator")
        self.make_secret("apps", "batman-cluster-cert", {"ca.crt": certificates.Authority(self.workspace, "wrong").certificate.read_text()})
        settings = {"labels": {f"{PGO}/cluster": "batman"}, "scope_label": f"{PGO}/patroni", "use_endpoints": True}
        cluster = self.start(self.make_cluster("batman-ha", ["batman-a-0", "batman-b-0"], settings, authority))
        router = self.start(self.apply(SIDECAR))
        router.wait_until_ready()
        t=time.time(); self.check_routes(cluster); print("wrong CA: routes after", time.time()-t)
        (router.root/"ca").write_text(authority.certificate.read_text())
        router.spec["env"] += [{"name":"PGPASSWORD","value":"super-pass"},{"name":"PGUSER","value":"postgres"}]
        for step in 0,1:
            for flag in "--sql","--test-write":
                d=router.run("patctl","status","batman-ha","-n","apps","--cacert","/ca",flag,"-f","pretty"); print(step, flag, d.returncode, d.stdout, d.stderr)
            lib=pathlib.Path("/usr/lib/x86_64-linux-gnu/libpq.so.5"); router._install(lib); shutil.copy(lib, router._directory("/lib/x86_64-linux-gnu"))
        time.sleep(3)
        self.kubernetes.stop_server(); router.restart(); time.sleep(12)
        print(router.probe("readinessProbe"), router.run("patroni-router","status","--control","/tmp/control").stdout); print(router.log.read_text())
        self.kubernetes.again()
