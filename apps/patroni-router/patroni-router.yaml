# patroni-router for one cluster, as a Service of its own. See docs/operations/kubernetes.md for when to use it. Before use, replace the names
# `demo` (cluster) and `apps` (namespace), and the image. The settings are for Zalando's operator; patroni-router-sidecar.yaml has those for PGO.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: patroni-router
  namespace: apps
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: patroni-router
  namespace: apps
rules:
  - apiGroups: [""]
    resources: [pods, configmaps, endpoints]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: patroni-router
  namespace: apps
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: patroni-router
subjects:
  - kind: ServiceAccount
    name: patroni-router
    namespace: apps
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: patroni-router
  namespace: apps
data:
  patroni-router.yml: |
    clusters:
      demo:
        kubernetes:
          namespace: apps
          labels: {application: spilo} # Zalando's operator 2.0
          use_endpoints: false # as in Patroni's configuration: true for PGO, and by default before Zalando's 2.0
        # ctl: {cacert: /etc/operator-ca/ca.crt} # if Patroni's REST API uses HTTPS, as with PGO
        ports:
          primary: {listen: "0.0.0.0:5000", role: primary}
          replica: {listen: "0.0.0.0:5001", role: replica}
    status_listen: "0.0.0.0:8012"
    control: /tmp/control
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: patroni-router
  namespace: apps
spec:
  replicas: 2
  selector:
    matchLabels: {app: patroni-router}
  template:
    metadata:
      labels: {app: patroni-router}
    spec:
      serviceAccountName: patroni-router
      terminationGracePeriodSeconds: 20 # sessions have 10 s to end
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: patroni-router
          image: patctl # built from the Dockerfile; add your registry
          command: [patroni-router, -c, /etc/patroni-router/patroni-router.yml]
          env: # With its cache of the members, a restarted container works while the API server is down.
            - {name: XDG_CACHE_HOME, value: /tmp}
          ports:
            - {name: primary, containerPort: 5000}
            - {name: replica, containerPort: 5001}
            - {name: status, containerPort: 8012}
          livenessProbe:
            httpGet: {path: /live, port: status}
          lifecycle: # until Kubernetes routes no new connection to this pod
            preStop: {exec: {command: [sleep, "5"]}}
          readinessProbe: # not /ready/primary, because clients wait in the router while there is no primary
            httpGet: {path: /ready, port: status}
            timeoutSeconds: 3
          resources:
            requests: {cpu: 50m, memory: 32Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: settings, mountPath: /etc/patroni-router, readOnly: true}
            - {name: operator-ca, mountPath: /etc/operator-ca, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: settings
          configMap: {name: patroni-router}
        - name: operator-ca # PGO's name. The Secret also has a private key, which `items` leaves out.
          secret: {secretName: demo-cluster-cert, optional: true, items: [{key: ca.crt, path: ca.crt}]}
        - name: tmp
          emptyDir: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: patroni-router
  namespace: apps
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: patroni-router}
---
apiVersion: v1
kind: Service
metadata:
  name: demo-router
  namespace: apps
spec:
  selector: {app: patroni-router}
  ports:
    - {name: primary, port: 5432, targetPort: primary}
    - {name: replica, port: 5433, targetPort: replica}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: patroni-router
  namespace: apps
spec:
  podSelector:
    matchLabels: {app: patroni-router}
  policyTypes: [Ingress]
  ingress:
    - from: # applications in this namespace; the status port stays closed to them
        - podSelector: {}
      ports:
        - {port: primary}
        - {port: replica}
    - from: # Label the namespace of Prometheus, which reads /metrics.
        - namespaceSelector:
            matchLabels: {patctl-access: "true"}
      ports:
        - {port: status}
