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
    app.kubernetes.io/version: "0.1.0-SNAPSHOT"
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
    app.kubernetes.io/version: "0.1.0-SNAPSHOT"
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
  name: gokafka
  labels:
    app.kubernetes.io/name: gokafka
    app.kubernetes.io/instance: "gokafka"
    app.kubernetes.io/version: "0.1.0-SNAPSHOT"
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
    app.kubernetes.io/version: "0.1.0-SNAPSHOT"
spec:
  serviceName: gokafka
  replicas: 3
  # A broker is not ready without a majority, so the pods must start together. Updates still roll one pod at a time.
  podManagementPolicy: Parallel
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
        gokafka/template: "e578b641"
        app.kubernetes.io/name: gokafka
        app.kubernetes.io/instance: "gokafka"
        app.kubernetes.io/version: "0.1.0-SNAPSHOT"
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
          image: "gokafka:0.1.0-SNAPSHOT"
          imagePullPolicy: IfNotPresent
          args:
            - server
            - --config=/opt/gokafka/conf/gokafka.properties
            - "--set=broker-rack=$(RACK)"
            - "--set=data-dir=/var/lib/gokafka/data"
            - "--set=grpc-addr=0.0.0.0:9092"
            - "--set=grpc-advertised-addr=$(POD_NAME).gokafka.$(POD_NAMESPACE).svc.cluster.local:9092"
            - "--set=http-addr=0.0.0.0:8080"
            - "--set=http-advertised-addr=$(POD_NAME).gokafka.$(POD_NAMESPACE).svc.cluster.local:8080"
            - "--set=id=$(POD_NAME)"
            - "--set=join-addr=gokafka-0.gokafka.$(POD_NAMESPACE).svc.cluster.local:9092,gokafka-1.gokafka.$(POD_NAMESPACE).svc.cluster.local:9092,gokafka-2.gokafka.$(POD_NAMESPACE).svc.cluster.local:9092"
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
