# An application with patroni-router as its sidecar, for a cluster of CrunchyData's PGO. See docs/guides/kubernetes.md, also for other operators.
# Before use, replace the names `batman` (cluster), `shop` (application) and `apps` (namespace), and both images. Needs Kubernetes 1.29.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: shop
  namespace: apps
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: shop-router
  namespace: apps # of the cluster
rules:
  - apiGroups: [""]
    resources: [pods, configmaps, endpoints]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: shop-router
  namespace: apps # of the cluster
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: shop-router
subjects:
  - kind: ServiceAccount
    name: shop
    namespace: apps
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-router
  namespace: apps
data:
  patroni-router.yml: |
    clusters:
      batman: # The application connects to 127.0.0.1, on port 5000 for the primary, and 5001 for a replica.
        scope: batman-ha
        kubernetes:
          namespace: apps # of the cluster
          labels: {postgres-operator.crunchydata.com/cluster: batman}
          scope_label: postgres-operator.crunchydata.com/patroni
          use_endpoints: true
        ctl: {cacert: /etc/operator-ca/ca.crt} # for Patroni's REST API
    status_listen: "0.0.0.0:8012"
    control: /tmp/control
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  namespace: apps
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      serviceAccountName: shop
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: patroni-router
          image: patctl # built from the Dockerfile; add your registry
          restartPolicy: Always # a sidecar: it starts before the application, and stops after it
          command: [patroni-router, -c, /etc/patroni-router/patroni-router.yml]
          env: # With its cache of the members, a restarted container works while the API server is down.
            - {name: XDG_CACHE_HOME, value: /tmp}
          ports:
            - {name: router-status, containerPort: 8012}
          startupProbe: # The application starts when the router is listening.
            httpGet: {path: /live, port: router-status}
            periodSeconds: 1
            failureThreshold: 30
          livenessProbe:
            httpGet: {path: /live, port: router-status}
          readinessProbe:
            httpGet: {path: /ready, port: router-status}
            timeoutSeconds: 3
          resources:
            requests: {cpu: 50m, memory: 32Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: router-settings, mountPath: /etc/patroni-router, readOnly: true}
            - {name: operator-ca, mountPath: /etc/operator-ca, readOnly: true}
            - {name: router-tmp, mountPath: /tmp}
      containers:
        - name: shop
          image: shop # your application
          env:
            - {name: PGHOST, value: 127.0.0.1}
            - {name: PGPORT, value: "5000"}
            - {name: PGSSLMODE, value: require}
            - {name: PGDATABASE, value: shop}
            - {name: PGUSER, value: shop}
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef: {name: batman-pguser-shop, key: password}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
      volumes:
        - name: router-settings
          configMap: {name: shop-router}
        - name: operator-ca # The Secret also has a private key, which `items` leaves out.
          secret: {secretName: batman-cluster-cert, optional: true, items: [{key: ca.crt, path: ca.crt}]}
        - name: router-tmp
          emptyDir: {}
