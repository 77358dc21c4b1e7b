# Read-only web console for the Patroni clusters in all namespaces. See docs/operations/kubernetes.md.
apiVersion: v1
kind: Namespace
metadata:
  name: patctl
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: patctl-serve
  namespace: patctl
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: patctl-serve
rules:
  - apiGroups: [""]
    resources: [pods, configmaps, endpoints]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: patctl-serve
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: patctl-serve
subjects:
  - kind: ServiceAccount
    name: patctl-serve
    namespace: patctl
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: patctl-history
  namespace: patctl
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: patctl-serve
  namespace: patctl
spec:
  replicas: 1
  strategy:
    type: Recreate # Only one process can write the history file.
  selector:
    matchLabels: {app: patctl-serve}
  template:
    metadata:
      labels: {app: patctl-serve}
    spec:
      serviceAccountName: patctl-serve
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: patctl
          image: patctl # built from the Dockerfile; add your registry
          args: [serve, "kubernetes:///*", --listen, "0.0.0.0:8010", --tokens, /etc/patctl/tokens, --history, /history/history.db]
          ports:
            - {name: http, containerPort: 8010}
          # Without a token. The console is also ready while the API server does not respond: its pages show that.
          livenessProbe:
            httpGet: {path: /healthz, port: http}
          readinessProbe:
            httpGet: {path: /healthz, port: http}
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tokens, mountPath: /etc/patctl, readOnly: true}
            - {name: history, mountPath: /history}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tokens
          secret: {secretName: patctl-tokens}
        - name: history
          persistentVolumeClaim: {claimName: patctl-history}
        - name: tmp
          emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  name: patctl-serve
  namespace: patctl
spec:
  selector: {app: patctl-serve}
  ports:
    - {name: http, port: 8010, targetPort: http}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: patctl-serve
  namespace: patctl
spec:
  podSelector:
    matchLabels: {app: patctl-serve}
  policyTypes: [Ingress]
  ingress:
    - from: # `kubectl port-forward` always works. Label the namespaces of your Ingress controller and of Prometheus.
        - namespaceSelector:
            matchLabels: {patctl-access: "true"}
      ports:
        - {port: http}
