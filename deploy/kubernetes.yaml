# Three gokafka brokers, for any namespace: kubectl apply -f THIS_FILE
# Rendered from the Helm chart with its default values. See docs/operations/kubernetes.md.
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: gokafka
  labels:
    app.kubernetes.io/name: gokafka
    app.kubernetes.io/instance: "gokafka"
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: gokafka
      app.kubernetes.io/instance: "gokafka"
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: gokafka
              app.kubernetes.io/instance: "gokafka"
    # Everything except the Raft port. The brokers' own ports are listed too, because some network plugins ignore endPort.
    - ports:
        - {port: 1, endPort: 19091}
        - {port: 19093, endPort: 65535}
        - {port: 8080}
        - {port: 8081}
        - {port: 8082}
        - {port: 9092}
        - {port: 9094}
        - {port: 29092}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gokafka
  labels:
    app.kubernetes.io/name: gokafka
    app.kubernetes.io/instance: "gokafka"
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
spec:
  # Any two brokers may form the majority for a three-replica partition.
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: gokafka
      app.kubernetes.io/instance: "gokafka"
---
apiVersion: v1
kind: Service
metadata:
  name: gokafka-0
  labels:
    app.kubernetes.io/name: gokafka
    app.kubernetes.io/instance: "gokafka"
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/component: broker
spec:
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: gokafka
    app.kubernetes.io/instance: "gokafka"
    statefulset.kubernetes.io/pod-name: gokafka-0
  ports:
    - {name: clients, port: 9092, appProtocol: tcp}
---
apiVersion: v1
kind: Service
metadata:
  name: gokafka-1
  labels:
    app.kubernetes.io/name: gokafka
    app.kubernetes.io/instance: "gokafka"
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/component: broker
spec:
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: gokafka
    app.kubernetes.io/instance: "gokafka"
    statefulset.kubernetes.io/pod-name: gokafka-1
  ports:
    - {name: clients, port: 9092, appProtocol: tcp}
---
apiVersion: v1
kind: Service
metadata:
  name: gokafka-2
  labels:
    app.kubernetes.io/name: gokafka
    app.kubernetes.io/instance: "gokafka"
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/component: broker
spec:
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: gokafka
    app.kubernetes.io/instance: "gokafka"
    statefulset.kubernetes.io/pod-name: gokafka-2
  ports:
    - {name: clients, port: 9092, appProtocol: tcp}
---
apiVersion: v1
kind: Service
metadata:
  name: gokafka
  labels:
    app.kubernetes.io/name: gokafka
    app.kubernetes.io/instance: "gokafka"
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/component: brokers
spec:
  clusterIP: None
  # Brokers must discover each other to become ready, and a broker that is catching up still serves clients.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: gokafka
    app.kubernetes.io/instance: "gokafka"
  ports:
    - {name: clients, port: 9092, appProtocol: tcp}
    - {name: raft, port: 19092, appProtocol: tcp}
    - {name: http, port: 8080}
    - {name: registry, port: 8081}
    - {name: rest, port: 8082}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gokafka
  labels:
    app.kubernetes.io/name: gokafka
    app.kubernetes.io/instance: "gokafka"
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
spec:
  serviceName: gokafka
  replicas: 3
  # A broker is not ready without a majority, so the pods must start together. Updates still roll one pod at a time.
  podManagementPolicy: Parallel
  # A restarted broker takes its own partitions back and warms up before the next one hands over.
  minReadySeconds: 15
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {partition: 0}
  selector:
    matchLabels:
      app.kubernetes.io/name: gokafka
      app.kubernetes.io/instance: "gokafka"
  template:
    metadata:
      labels:
        gokafka/template: "0f0095c5"
        app.kubernetes.io/name: gokafka
        app.kubernetes.io/instance: "gokafka"
        app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 65534
        runAsNonRoot: true
        runAsUser: 65534
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: gokafka
          image: "gokafka:0.9.0-SNAPSHOT"
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - |
              #!/bin/sh
              # Starts the broker once clients can reach it as SERVICE_NAME. Otherwise it would lead partitions that nobody can use.
              # CERTIFICATE is the file that it presents to clients, if any. Uses only BusyBox, so any version of the image works.
              trap 'exit 0' TERM
              
              hex() {
                busybox od -An -v -tx1 | tr -d '\n'
              }
              
              # In DER, a name follows its length.
              covers() { # NAME
                der=$(sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p; /END CERTIFICATE/q' "$CERTIFICATE" | grep -v CERTIFICATE | busybox base64 -d | hex)
                for name in "$1" "*.${1#*.}"; do
                  case $der in *"$(printf ' %02x' ${#name})$(printf %s "$name" | hex)"*) return 0 ;; esac
                done
                return 1
              }
              
              # Keystores cannot be read here, so only PEM files are checked. A separate certificate that does not cover the pod's name either,
              # such as a public one, serves only clients outside Kubernetes.
              is_certified() {
                grep -qs 'BEGIN CERTIFICATE' "$CERTIFICATE" || return 0
                pod=${SERVICE_NAME%%.*}
                covers "$SERVICE_NAME" || { [ "$CERTIFICATE" != /tls/tls.crt ] && ! covers "$pod.${pod%-*}.${SERVICE_NAME#*.}"; }
              }
              
              find_problem() {
                if ! nslookup "$SERVICE_NAME." 2>/dev/null | grep -q '^Name:'; then
                  echo "DNS has no address for $SERVICE_NAME. Check that cluster DNS works and that the Service ${SERVICE_NAME%%.*} exists." \
                    "Each broker needs its own Service, which 'kubectl scale' does not create: set the chart's replicas instead."
                elif ! is_certified; then
                  echo "$CERTIFICATE does not cover $SERVICE_NAME. Add that name to the certificate and keep its other names," \
                    "or set advertise=pod. A renewed Secret takes a minute or two to reach this pod."
                fi
              }
              
              logged=
              while problem=$(find_problem) && [ -n "$problem" ]; do
                [ "$problem" = "$logged" ] || echo "Waiting to start: $problem"
                logged=$problem
                sleep 1
              done
              exec gokafka "$@"
            - start.sh
          args:
            - server
            - --config=/opt/gokafka/conf/gokafka.properties
            - "--set=broker-rack=$(RACK)"
            - "--set=data-dir=/var/lib/gokafka/data"
            - "--set=grpc-addr=0.0.0.0:9092"
            - "--set=grpc-advertised-addr=$(POD_NAME).$(POD_NAMESPACE).svc.cluster.local:9092"
            - "--set=http-addr=0.0.0.0:8080"
            - "--set=http-advertised-addr=$(POD_NAME).gokafka.$(POD_NAMESPACE).svc.cluster.local:8080"
            - "--set=id=$(POD_NAME)"
            - "--set=join-addr=gokafka-0.$(POD_NAMESPACE).svc.cluster.local:9092,gokafka-1.$(POD_NAMESPACE).svc.cluster.local:9092,gokafka-2.$(POD_NAMESPACE).svc.cluster.local:9092"
            - "--set=raft-addr=0.0.0.0:19092"
            - "--set=raft-advertised-addr=$(POD_NAME).gokafka.$(POD_NAMESPACE).svc.cluster.local:19092"
            - "--set=registry-addr=0.0.0.0:8081"
            - "--set=rest-addr=0.0.0.0:8082"
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: RACK
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            - name: SERVICE_NAME
              value: $(POD_NAME).$(POD_NAMESPACE).svc.cluster.local
            # Kubernetes would restart a removed broker that exits.
            - name: IDLE_AFTER_REMOVAL
              value: "true"
            # For commands run with "kubectl exec".
            - name: GOKAFKA_BOOTSTRAP_SERVER
              value: $(POD_NAME).gokafka.$(POD_NAMESPACE).svc.cluster.local:9092
          ports:
            - {name: clients, containerPort: 9092}
            - {name: raft, containerPort: 19092}
            - {name: http, containerPort: 8080}
            - {name: registry, containerPort: 8081}
            - {name: rest, containerPort: 8082}
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health/live, port: http}
            timeoutSeconds: 5
            failureThreshold: 6
          # Updates and evictions wait for ready pods, so a pod is ready only once its replicas have caught up.
          readinessProbe:
            httpGet: {path: "/health/in-sync?tolerate=full-majority", port: http}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: data, mountPath: /var/lib/gokafka}
            - {name: tmp, mountPath: /tmp}
      volumes:
        # jcmd and jstack attach to the broker through /tmp.
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 16Mi}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: gokafka
              app.kubernetes.io/instance: "gokafka"
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: gokafka
                    app.kubernetes.io/instance: "gokafka"
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
