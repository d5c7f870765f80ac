# Values for the chart: TLS from cert-manager, logins, a load balancer for each broker, Prometheus, and racks on a
# Kubernetes before 1.35. docs/operations/kubernetes.md says how to make the secrets.
tls:
  secretName: gokafka-tls
  usersSecretName: gokafka-users
  issuerRef: {name: gokafka-ca, kind: Issuer}
external:
  enabled: true
  type: LoadBalancer
  domain: kafka.example.org
serviceMonitor:
  enabled: true
  loginSecretName: gokafka-prometheus
racks:
  source: node
