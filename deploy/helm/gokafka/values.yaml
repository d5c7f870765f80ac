# docs/operations/kubernetes.md explains these values.

# The number of brokers. Before you lower it, remove the last brokers from the cluster.
replicas: 3

image:
  # No registry has the image. Load it onto the nodes, or push it to your own registry and name that here.
  repository: gokafka
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Broker settings, such as "retention-time: 3d". They override the chart's own. See docs/reference/configuration.md.
config: {}

# Topics, queues, users, ACLs and quotas. A Job applies them after each install and upgrade. See docs/operations/apply.md.
apply:
  # The file's text: --set-file apply.file=shop.yaml, or a block after "file: |". Helm would read a topic 007 as the number 7.
  file: ""
  # Such as [--prune].
  flags: []
  # With TLS: a Secret whose key "client.properties" has an administrator's login. The brokers' CA is /tls/ca.crt.
  loginSecretName: ""
  # A Secret with a password under each key. The file names a key as "password-file: /secrets/KEY".
  passwordsSecretName: ""

storage:
  # To change the size later, see "Full volumes" in docs/incidents/kubernetes.md.
  size: 10Gi
  # Default: the cluster's default class.
  className: ""

# The heap follows the memory limit. A CPU limit makes brokers freeze, so there is none.
resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    memory: 1Gi

racks:
  # Where broker-rack comes from:
  #   pod    the pod's label; Kubernetes 1.35 and newer copy the zone there. Without the label a broker has no rack
  #   node   the node's label, read by an init container with a ClusterRole
  #   none   nowhere
  source: pod
  label: topology.kubernetes.io/zone
  # For "node": any image with sh, curl and sed.
  image: docker.io/curlimages/curl:8.11.1

tls:
  # A secret with tls.crt, tls.key and ca.crt. With it, all ports need TLS and a login (security=required).
  secretName: ""
  # A secret with the file "users" of "gokafka secure init". Needed with secretName.
  usersSecretName: ""
  # A cert-manager issuer, such as {name: gokafka-ca, kind: Issuer}. The chart then orders the certificate.
  issuerRef: {}

# The schema registry's REST API, at port 8081 of the Service. Commands and the console use the registry without it.
schemaRegistry:
  enabled: true

# Backups in S3. For a folder, mount a shared volume by extraVolumes. See docs/operations/backups.md.
backups:
  # Such as s3://bucket/prod. Empty for no backups.
  store: ""
  interval: 1h
  retention: 14d
  s3:
    # The server, unless it is Amazon's.
    endpoint: ""
    region: us-east-1
    # A Secret whose key "credentials" has the lines aws_access_key_id=... and aws_secret_access_key=...
    credentialsSecretName: ""
    # Another source of the key: web-identity (IRSA), container (EKS Pod Identity), instance, environment or none.
    credentials: ""
    # The ARN of a role that is assumed with that key, and the role's external id.
    assumeRole: ""
    externalId: ""
    stsEndpoint: ""
    # aes256 or kms, for a bucket whose policy demands encryption. kmsKey implies kms.
    encryption: ""
    kmsKey: ""
    # Such as http://proxy:3128, and a Secret whose key "login" has USER:PASSWORD.
    proxy: ""
    proxyLoginSecretName: ""
    # A Secret whose key "ca.crt" has the authority of the server's certificate.
    caSecretName: ""

# The pods' service account, for a role in S3. See docs/operations/object-stores.md.
serviceAccount:
  # With false, "name" names an account that exists. Without a name, annotations and racks.source=node create an account too.
  create: false
  # Default: the name of the StatefulSet.
  name: ""
  # Such as {eks.amazonaws.com/role-arn: "arn:aws:iam::111122223333:role/gokafka"}.
  annotations: {}

# A Service for each broker, for clients outside of Kubernetes.
external:
  enabled: false
  # NodePort or LoadBalancer.
  type: NodePort
  # NodePort: a broker's port is this number followed by the pod's index, so there can be ten brokers.
  nodePortPrefix: 3109
  # NodePort: the host that clients are told. Default: the IP address of the pod's node.
  host: ""
  # LoadBalancer: clients are told POD.DOMAIN:9094.
  domain: ""
  loadBalancerSourceRanges: []
  annotations: {}
  # Without TLS, whoever reaches these ports can read, write and delete everything.
  allowPlaintext: false

# The chart refuses an update that has an unknown setting, drops a member of the cluster, or would stop a second broker.
checks:
  enabled: true
  # The code that a refusal prints. The code lets only that update pass.
  override: ""
  # Settings that this chart does not know, such as those of your own plugin.
  extraSettings: []
  # For the pod of the Job that asks the brokers.
  podLabels: {}
  podAnnotations: {}

# Default: a rolling update. Also {type: OnDelete}, or {rollingUpdate: {partition: 2}} to update only the pods from 2 on.
updateStrategy: {}

# Closes the Raft port to all pods but the brokers. Both lists have peers as in a NetworkPolicy's "from".
networkPolicy:
  enabled: false
  # Who reaches the client ports and the schema registry. Default: the pods of the namespace.
  clients: []
  # Who reaches the console and the metrics. Default: the pods of the namespace.
  http: []

podDisruptionBudget:
  enabled: true

# For the Prometheus Operator.
serviceMonitor:
  enabled: false
  interval: 30s
  # Series for each partition, which the usual alerts for kafka_exporter need.
  partitions: true
  labels: {}
  # With TLS: a secret with the username and the password of a user who may describe the cluster.
  loginSecretName: ""

clusterDomain: cluster.local
terminationGracePeriodSeconds: 60

# On OpenShift, set runAsUser, runAsGroup and fsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65534
  runAsGroup: 65534
  fsGroup: 65534
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

# Default: spread over zones and nodes where that is possible.
topologySpreadConstraints: []
affinity: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""
podLabels: {}
podAnnotations: {}
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
