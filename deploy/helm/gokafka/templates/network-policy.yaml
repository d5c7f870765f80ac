{{- $policy := .Values.networkPolicy | default dict }}
{{- $protectsRaft := ne (toString $policy.protectRaft) "false" }}
{{- if and $protectsRaft (not $policy.enabled) }}
{{- /* Policies add up, so allowing the other ports would undo the restrictions of another policy for the brokers. */}}
{{- range (lookup "networking.k8s.io/v1" "NetworkPolicy" .Release.Namespace "").items }}
{{- if include "gokafka.isForeignPolicy" (list $ .) }}{{ $protectsRaft = false }}{{ end }}
{{- end }}
{{- end }}
{{- if or $policy.enabled $protectsRaft }}
{{- $namespace := list (dict "podSelector" dict) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "gokafka.name" . }}
  labels:
    {{- include "gokafka.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "gokafka.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "gokafka.selector" . | nindent 14 }}
    {{- if $policy.enabled }}
    {{- range $job, $port := dict "apply" 9092 "check" 8080 }}
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: gokafka-{{ $job }}
              app.kubernetes.io/instance: {{ $.Release.Name | quote }}
      ports: [{port: {{ $port }}}]
    {{- end }}
    - from:
        {{- .Values.networkPolicy.clients | default $namespace | toYaml | nindent 8 }}
      ports: [{port: 9092}, {port: 29092}, {port: 8081}, {port: 8082}]
    - from:
        {{- .Values.networkPolicy.http | default $namespace | toYaml | nindent 8 }}
      ports: [{port: 8080}]
    {{- if .Values.external.enabled }}
    - ports: [{port: 9094}]
    {{- end }}
    {{- else }}
    # Everything except the Raft port. The brokers' own ports are listed too, because some network plugins ignore endPort.
    - ports:
        - {port: 1, endPort: 19091}
        - {port: 19093, endPort: 65535}
        {{- range list 8080 8081 8082 9092 9094 29092 }}
        - {port: {{ . }}}
        {{- end }}
    {{- end }}
{{- end }}
