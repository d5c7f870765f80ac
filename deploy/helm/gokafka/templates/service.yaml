apiVersion: v1
kind: Service
metadata:
  name: {{ include "gokafka.name" . }}
  labels:
    {{- include "gokafka.labels" . | nindent 4 }}
    app.kubernetes.io/component: brokers
spec:
  clusterIP: None
  # Brokers must discover each other to become ready, and a broker that is catching up still serves clients.
  publishNotReadyAddresses: true
  selector:
    {{- include "gokafka.selector" . | nindent 4 }}
  ports:
    - {name: clients, port: 9092, appProtocol: tcp}
    - {name: raft, port: 19092, appProtocol: tcp}
    - {name: http, port: 8080}
    {{- if (.Values.schemaRegistry).enabled }}
    - {name: registry, port: 8081}
    {{- end }}
    {{- if (.Values.restApi).enabled }}
    - {name: rest, port: 8082}
    {{- end }}
    {{- if .Values.tls.secretName }}
    - {name: kafka-tls, port: 29092, appProtocol: tcp}
    {{- end }}
